package dev.latchkey.fields.internal.rows;

/** Counts the rows that a search finds or misses, for one tenant or for several. */
public interface IndexCounts {

  /** Counts the values without a usable index, up to a limit. */
  long countUnindexed(RowGroups.Content content, long most);

  /** Counts the rows with a usable index, up to a limit. */
  long countIndexed(long most);
}
