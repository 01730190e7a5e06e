package dev.latchkey.reencryption.internal.jdbc;

import dev.latchkey.sql.internal.catalog.Syntax;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/** Makes the transactions of a borrowed connection wait only briefly for a lock. */
final class ShortLockWait {

  private final Connection connection;
  private final Syntax syntax;
  private @Nullable String restoration;

  ShortLockWait(Connection connection, Syntax syntax) {
    this.connection = connection;
    this.syntax = syntax;
  }

  void beginTransaction(boolean isBatch) throws SQLException {
    execute(syntax.shortLockWait());
    Syntax.LockTimeout setting = restoration == null ? syntax.lockTimeout(isBatch) : null;
    if (setting != null) {
      try (Statement statement = connection.createStatement();
          ResultSet value = statement.executeQuery(setting.query())) {
        value.next();
        restoration = setting.assignment() + value.getLong(1);
      }
      execute(setting.assignment() + setting.shortValue());
    }
  }

  /** Leaves the session as the application has configured it. */
  void restore() throws SQLException {
    execute(restoration);
  }

  private void execute(@Nullable String sql) throws SQLException {
    if (sql != null) {
      try (Statement statement = connection.createStatement()) {
        statement.execute(sql);
      }
    }
  }
}
