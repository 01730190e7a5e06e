package dev.latchkey.fields.internal.watch;

import dev.latchkey.fields.internal.schema.Verdict;
import java.sql.Connection;
import java.sql.SQLException;

/** A table of a running application, which can be judged on the connection of any tenant. */
interface WatchedTable {

  Verdict judge(Connection connection) throws SQLException;

  /** Whether the compiled classes show the command everything that the verdict depends on. */
  boolean isKnownToCommand();
}
