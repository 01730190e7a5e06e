package dev.latchkey.reencryption.internal.jdbc;

import dev.latchkey.key.rotation.internal.column.ColumnPair;
import dev.latchkey.key.rotation.internal.column.OnePassCount;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A bean that counts more than the references in a column, since it knows the column's format. */
public interface ColumnCounter {

  /** Counts a column from now on. Empty if its format is unknown. */
  Optional<OnePassCount> add(RegisteredColumn column);

  /** The index with a next column to which a column belongs. Sends no query. */
  Optional<ColumnPair> pairOf(RegisteredColumn column);

  /** Asks the database whether a column is an index that too many rows lack for a search. */
  boolean needsFilling(String name);

  /** Whether a unique index is known to lack rows of an index column. Sends no query. */
  boolean isUnguarded(String name);

  /**
   * Returns whether a column is an index whose encrypted rows a search misses, or in which a unique
   * constraint misses each row that is outdated. May ask the database.
   */
  boolean isAwaited(String name);

  /**
   * Returns how many rows the searches of a keyset's indexes miss, by the name of each index whose
   * values refuse plaintext. Empty while the searches of any of its indexes are refused, since an
   * operator fills those at the right time. Sends no query.
   */
  Map<String, Long> missedRows(String keyset);

  /**
   * Called when a run on any instance has ended.
   *
   * @param rewritten the data that it has visited, such as {@code rows of customer.iban}
   */
  void runEnded(Set<String> rewritten);
}
