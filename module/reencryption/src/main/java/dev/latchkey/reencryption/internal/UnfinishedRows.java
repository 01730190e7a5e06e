package dev.latchkey.reencryption.internal;

/** Knows the rows that a run on any instance had to leave. They are listed in the status. */
@FunctionalInterface
public interface UnfinishedRows {

  /**
   * How many rows of a column have failed and are not known to be fixed, for all tenants together.
   * Reads the store only if this instance has not done so yet. The names are those that the {@code
   * JdbcColumn} has.
   */
  long in(String table, String column);
}
