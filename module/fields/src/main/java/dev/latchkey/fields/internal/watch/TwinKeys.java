package dev.latchkey.fields.internal.watch;

import dev.latchkey.reencryption.internal.jdbc.RegisteredColumn;
import java.util.List;

/** A bean that checks whether both columns of a blind index have the same unique keys. */
public interface TwinKeys {

  /**
   * Reads the catalog of each tenant now, and lists the statements that help as problems.
   *
   * @param next the next column of an index
   * @return why a step of the rotation could admit duplicates, in sentences without the last full
   *     stop; empty if it cannot
   */
  List<String> obstacles(RegisteredColumn next);

  /** Checks a next column in the background from now on. The tenants must be available. */
  void watch(RegisteredColumn next);

  /**
   * Judges the tables that startup could not reach, and lists those that still fail as problems.
   *
   * @param columns the registered columns, which lead to the tenants of their tables
   */
  void judgeSkippedTables(List<RegisteredColumn> columns);
}
