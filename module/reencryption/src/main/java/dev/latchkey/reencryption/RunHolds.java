package dev.latchkey.reencryption;

import dev.latchkey.LatchkeyException;
import dev.latchkey.sql.internal.syntax.Filter;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Keeps one attempt of a run from the tables that it must leave as they are.
 *
 * @param <P> the rows of one column and tenant
 */
interface RunHolds<P> {

  /** The only rows that a pass may update, and why the run is then not complete. */
  record Left(Filter admitted, LatchkeyException reason) {}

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

  /** Returns whether the pass that a part leads must leave rows of its table, and which. */
  default Optional<Left> leftIn(P part, List<P> table) {
    return Optional.empty();
  }
}
