package dev.latchkey.jdbc.internal;

import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.jdbc.datasource.init.ScriptException;
import org.springframework.jdbc.datasource.init.ScriptUtils;

/** Creates the table of the keysets, while other instances may do the same. */
record KeysetTable(Statements statements) {

  private static final Logger logger = LoggerFactory.getLogger(KeysetTable.class);

  private static final int HEADER_CHECKS = 30;
  private static final Duration HEADER_INTERVAL = Duration.ofMillis(100);

  private enum State {
    MISSING,
    UNFINISHED,
    COMPLETE
  }

  void initialize(DatabaseInitializationMode mode) {
    if (mode == DatabaseInitializationMode.NEVER || state() == State.COMPLETE) {
      return;
    }
    boolean embedded = EmbeddedDatabaseConnection.isEmbedded(statements.dataSource());
    if (!embedded && mode != DatabaseInitializationMode.ALWAYS) {
      return;
    }
    if (state() == State.MISSING) {
      createTable();
      if (!embedded) {
        logger.warn(
            "Created table {} in {}, and with it new keysets. If the table existed before,"
                + " the new keysets do not decrypt your data: restore the table, or correct the"
                + " schema",
            statements.table(),
            statements.dialect());
      }
    }
    awaitHeader();
  }

  boolean isMissing() {
    return state() == State.MISSING;
  }

  /**
   * H2 and Oracle show a table that another instance is creating before they show its header row.
   * If the row does not appear, the table was truncated or is unreadable, which the first read
   * reports.
   */
  private void awaitHeader() {
    for (int left = HEADER_CHECKS; left > 0 && state() != State.COMPLETE; left--) {
      LockSupport.parkNanos(HEADER_INTERVAL.toNanos());
    }
  }

  /** Another instance may do the same at the same time. */
  private void createTable() {
    try {
      statements.write(
          connection -> {
            ScriptUtils.executeSqlScript(
                connection,
                new ByteArrayResource(
                    statements
                        .dialect()
                        .schema(statements.table())
                        .getBytes(StandardCharsets.UTF_8)));
            return true;
          });
    } catch (ScriptException ex) {
      if (state() == State.MISSING) {
        throw ex.getCause() instanceof SQLException cause ? statements.errors().of(cause) : ex;
      }
    }
  }

  private State state() {
    return statements.read(
        connection -> {
          try (PreparedStatement select =
              statements.prepare(connection, "SELECT 1 FROM {table} WHERE name = 'latchkey'")) {
            return select.executeQuery().next() ? State.COMPLETE : State.UNFINISHED;
          } catch (SQLException ex) {
            if (DatabaseErrors.isMissing(ex)) {
              return State.MISSING;
            }
            if (statements.errors().mayBeConcurrentCreation(ex)) {
              return State.UNFINISHED;
            }
            throw ex;
          }
        });
  }
}
