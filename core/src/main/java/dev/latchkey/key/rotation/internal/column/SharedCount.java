package dev.latchkey.key.rotation.internal.column;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.rotation.KeyReferences;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** One count of several sources, in which the columns of a table share a statement. */
@FunctionalInterface
public interface SharedCount {

  /** Begins a count. Sends no query. */
  @FunctionalInterface
  interface Factory {

    /**
     * Prepares to count the references to some keys.
     *
     * @param stopsEarly whether the count may stop at the first row of a key
     */
    SharedCount begin(
        KeysetId keyset, List<KeyReferences> sources, List<Long> keys, boolean stopsEarly);
  }

  /**
   * A row that has a key.
   *
   * @param remains asks the database whether that row still has the key; false if that is unknown
   */
  record Row(KeyReferences source, BooleanSupplier remains) {}

  /** Counts as {@link KeyReferences#count} does, unless it {@linkplain #stoppedAt stops}. */
  long count(KeyReferences source, long key);

  /** The row at which the count has stopped. It may belong to any column of the counted table. */
  default Optional<Row> stoppedAt() {
    return Optional.empty();
  }
}
