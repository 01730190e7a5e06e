package dev.latchkey.reencryption;

import dev.latchkey.LatchkeyException;
import dev.latchkey.reencryption.internal.jdbc.StoredRow;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Keeps one attempt of a run from the tables that it must leave as they are.
 *
 * @param <P> the rows of one column and tenant
 */
interface RunHolds<P> {

  /** The rows that a pass leaves as they are, and why the run is then not complete. */
  record Left(Predicate<StoredRow<?>> rows, LatchkeyException reason) {}

  /** Holds no table back. */
  static <P> RunHolds<P> none() {
    return new RunHolds<>() {};
  }

  /**
   * Examines all tables before the first write.
   *
   * @param tables the parts of each table and tenant that the attempt has yet to visit
   * @param isUnderWay whether an earlier attempt has begun the work that includes a table
   * @throws LatchkeyException if the run must not write at all
   */
  default void examine(List<List<P>> tables, Predicate<List<P>> isUnderWay) {}

  /**
   * Admits a pass through a table.
   *
   * @throws LatchkeyException if the run must leave this table
   */
  default void require(List<P> table) {}

  /** Returns the rows of a part that the pass through its table must leave. */
  default Optional<Left> leftIn(P part, List<P> table) {
    return Optional.empty();
  }
}
