package dev.latchkey.sql.internal.dialect;

import static java.util.stream.Collectors.joining;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Asks a database so that a question that fails affects neither others nor the transaction. */
public final class Questions {

  @FunctionalInterface
  public interface Question<T> {
    @Nullable T ask() throws SQLException;
  }

  private final Connection connection;
  private final boolean needsSavepoints;
  private final Map<String, String> failures = new LinkedHashMap<>();

  public Questions(Connection connection) throws SQLException {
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
  public <T> Optional<T> ask(String subject, Question<T> question) throws SQLException {
    Savepoint before = needsSavepoints ? connection.setSavepoint() : null;
    T result = null;
    try {
      result = question.ask();
    } catch (SQLException ex) {
      failures.putIfAbsent(subject, String.valueOf(ex.getSQLState()));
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
  public String failures() {
    return failures.entrySet().stream()
        .map(each -> "%s (SQL state %s)".formatted(each.getKey(), each.getValue()))
        .collect(joining(", "));
  }

  /** Whether a question has failed with an SQL state of this class. */
  public boolean hasFailedWith(String stateClass) {
    return failures.values().stream().anyMatch(state -> state.startsWith(stateClass));
  }
}
