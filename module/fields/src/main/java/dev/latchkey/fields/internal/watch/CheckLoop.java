package dev.latchkey.fields.internal.watch;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import javax.sql.DataSource;

/** Checks columns on one connection, and skips the columns that cannot be read. */
final class CheckLoop {

  /** A check of one column. */
  interface Check<C> {
    void run(C column, Connection connection) throws SQLException;
  }

  private CheckLoop() {}

  /**
   * Runs a check for each column.
   *
   * @param skipped receives a message that names the unchecked columns, and the cause
   */
  static <C> void run(
      List<C> columns, DataSource database, Check<C> check, BiConsumer<String, Exception> skipped) {
    if (columns.isEmpty()) {
      return;
    }
    Connection obtained;
    try {
      obtained = Objects.requireNonNull(database.getConnection()); // a mock has none
    } catch (SQLException | RuntimeException ex) { // a routing data source may lack a default
      skipped.accept("Encrypted columns %s are not checked: no connection".formatted(columns), ex);
      return;
    }
    try (Connection connection = obtained) {
      for (C column : columns) {
        try {
          check.run(column, connection);
        } catch (SQLException | IllegalStateException ex) { // of a lazy proxy without a target
          skipped.accept(
              "Encrypted column %s is not checked: it cannot be read".formatted(column), ex);
        }
        if (!connection.getAutoCommit()) {
          connection.rollback(); // a database may accept nothing after an error
        }
      }
    } catch (SQLException | IllegalStateException ex) {
      skipped.accept("Encrypted columns %s are not checked".formatted(columns), ex);
    }
  }

  /** Names a failure without its message, which can contain values. */
  static String cause(Exception ex) {
    return ex instanceof SQLException sql
        ? "SQL state " + sql.getSQLState()
        : ex.getClass().getSimpleName();
  }
}
