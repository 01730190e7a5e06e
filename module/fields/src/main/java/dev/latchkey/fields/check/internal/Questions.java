package dev.latchkey.fields.check.internal;

import dev.latchkey.reencryption.internal.dialect.Dialects;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Asks a database so that a question that fails affects neither others nor the transaction. */
final class Questions {

  @FunctionalInterface
  interface Question<T> {
    @Nullable T ask() throws SQLException;
  }

  private final Connection connection;
  private final boolean needsSavepoints;
  private final Map<String, String> failures = new LinkedHashMap<>();

  Questions(Connection connection) throws SQLException {
    this.connection = connection;
    this.needsSavepoints =
        !connection.getAutoCommit() && Dialects.of(connection).failureAbortsTransaction();
  }

  /**
   * Returns nothing if the question fails.
   *
   * @param subject what the question is about, for messages
   * @throws SQLException if the connection cannot be used afterwards
   */
  <T> Optional<T> ask(String subject, Question<T> question) throws SQLException {
    Savepoint before = needsSavepoints ? connection.setSavepoint() : null;
    T result = null;
    try {
      result = question.ask();
    } catch (SQLException ex) {
      failures.putIfAbsent(subject, "%s (SQL state %s)".formatted(subject, ex.getSQLState()));
      if (before != null) {
        connection.rollback(before);
      }
    }
    if (before != null) {
      connection.releaseSavepoint(before);
    }
    return Optional.ofNullable(result);
  }

  /** What could not be read, for a message; empty if no question has failed. */
  String failures() {
    return String.join(", ", failures.values());
  }
}
