package dev.latchkey.jdbc.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.ValueTooLargeException;
import dev.latchkey.internal.LostKeys;
import dev.latchkey.internal.problem.Outage;
import dev.latchkey.store.internal.SqlError;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientConnectionException;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Turns the errors of a database into ones that name the fix.
 *
 * @param schema the statements that create the table
 * @param neededFirstBy the beans for which keysets open before migrations have run, or null
 */
record DatabaseErrors(
    Dialect database, String table, String schema, @Nullable String neededFirstBy) {

  /** Lost connections, deadlocks, and servers that stop or have no resources left. */
  private static final Set<String> TRANSIENT = Set.of("08", "40", "53", "57", "58", "HY", "55");

  /** The URL of a database, which may contain a password. */
  private static final Pattern URL = Pattern.compile("(jdbc:\\w+):\\S*");

  private static final String USE_PRIMARY =
      "Connect the DataSource to the primary database, or set"
          + " latchkey.store.jdbc.datasource to a DataSource that is connected to the primary.";

  static boolean isMissing(SQLException ex) {
    return SqlError.NO_TABLE.matches(ex);
  }

  static boolean isDuplicate(SQLException ex) {
    return state(ex).startsWith("23");
  }

  /** Whether a snapshot is older than the row that its transaction changes. */
  boolean isConcurrentWrite(SQLException ex) {
    return switch (database) {
      case H2 -> state(ex).equals("40001");
      case MARIADB -> ex.getErrorCode() == 1020;
      case SQL_SERVER -> ex.getErrorCode() == 3960;
      case POSTGRESQL, ORACLE, MYSQL -> false;
    };
  }

  /** H2 answers a query with its general error while another session adds the table's key. */
  boolean mayBeConcurrentCreation(SQLException ex) {
    return database == Dialect.H2 && ex.getErrorCode() == 50000;
  }

  private boolean isTransient(SQLException ex) {
    return ex instanceof SQLTimeoutException
        || TRANSIENT.stream().anyMatch(state(ex)::startsWith)
        || (database == Dialect.SQL_SERVER && SqlError.TRANSIENT_IN_SQL_SERVER.matches(ex));
  }

  private static String state(SQLException ex) {
    return String.valueOf(ex.getSQLState());
  }

  LatchkeyException of(SQLException ex) {
    if (SqlError.NO_SCHEMA.matches(ex) && table.contains(".")) {
      return new LatchkeyException(
          "The schema of table %s does not exist in %s".formatted(table, database),
          "Create it as an operator, or correct latchkey.store.jdbc.table:\n\n    CREATE SCHEMA %s;"
              .formatted(table.substring(0, table.indexOf('.'))));
    }
    if (isMissing(ex) && neededFirstBy != null) {
      return new LatchkeyException(
          "Table %s does not exist in %s, and migrations run later, since they need a keyset: %s"
              .formatted(table, database, neededFirstBy),
          "A migration cannot create the table while one of these beans injects a keyset. Create it"
              + " by hand or in an earlier deployment, or in development set"
              + " latchkey.store.jdbc.initialize-schema=always:\n\n"
              + schema.indent(4));
    }
    if (isMissing(ex)) {
      return new LatchkeyException(
          "Table %s does not exist in %s".formatted(table, database),
          "Create it with Flyway, Liquibase or by hand, or in development set"
              + " latchkey.store.jdbc.initialize-schema=always:\n\n"
              + schema.indent(4));
    }
    if (SqlError.DENIED.matches(ex)) {
      return new LatchkeyException(
          "%s denies access to table %s, which may not even exist".formatted(database, table),
          "Create it if it is missing, and grant the application's user access:\n\n"
              + schema.indent(4)
              + JdbcPolicies.grant("SELECT, INSERT, UPDATE", table).indent(4));
    }
    if (SqlError.READ_ONLY.matches(ex)) {
      return new StoreUnavailableException(
          "%s accepts no writes to table %s: it is a replica, or read-only"
              .formatted(database, table),
          USE_PRIMARY);
    }
    if (database == Dialect.POSTGRESQL && SqlError.OTHER_SESSION.matches(ex)) {
      return new StoreUnavailableException(
          "PostgreSQL is behind a pooler that does not keep prepared statements (SQL state %s)"
              .formatted(state(ex)),
          "Add prepareThreshold=0 to the JDBC URL, or set max_prepared_statements in PgBouncer 1.21 or later.");
    }
    if (SqlError.TOO_LARGE.matches(ex)) {
      return tooLarge();
    }
    if (ex instanceof SQLTransientConnectionException
        || ex instanceof SQLNonTransientConnectionException
        || ex instanceof SQLRecoverableException
        || state(ex).startsWith("08")) {
      return unavailable(ex);
    }
    String code = "SQL state %s, error %s".formatted(state(ex), ex.getErrorCode());
    return isTransient(ex)
        ? unavailable(code, null)
        : new LatchkeyException(
            "%s refuses a statement on table %s: %s".formatted(database, table, code),
            "Compare the table with the one that Latchkey expects:\n\n" + schema.indent(4));
  }

  ValueTooLargeException tooLarge() {
    return new ValueTooLargeException(
        "%s refuses a document in table %s because of its size".formatted(database, table),
        "Store less data, or raise the limit: max_allowed_packet of MariaDB and MySQL, or"
            + " the size of the column 'document'.");
  }

  /** There is no connection. A pool hides the reason in a cause. */
  static StoreUnavailableException unavailable(SQLException ex) {
    String why =
        StreamSupport.stream(ex.spliterator(), false)
            .map(each -> String.valueOf(each.getMessage()).lines().findFirst().orElse(""))
            .distinct()
            .collect(Collectors.joining(": "));
    String shown = URL.matcher(why).replaceAll("$1:...");
    return unavailable(shown, shown.equals(why) ? ex : null);
  }

  /**
   * @param ex null if its message may contain a row or a password
   */
  private static StoreUnavailableException unavailable(String why, @Nullable SQLException ex) {
    return new StoreUnavailableException(
        Outage.unavailable("The database of the keysets", why).text(),
        "If it persists, check the database and the DataSource.",
        ex);
  }

  /** A replica may lag. */
  static LatchkeyException unprovedAbsence(String location) {
    return new StoreUnavailableException(
        "Only a replica or a read-only connection answers: no proof that %s never existed"
            .formatted(location),
        USE_PRIMARY);
  }

  /** Not "absent": Latchkey would create keysets again, and data encrypted with them be lost. */
  LatchkeyException withoutHeader() {
    return new LatchkeyException(
        "Table %s lost its rows, at least the one named 'latchkey'".formatted(table),
        """
        %s

        The table was truncated, or restored without its data. If a backup of the database has \
        its rows, restore them. Otherwise, insert the row, and write every keyset from the memory of a running \
        instance: its log then shows the command for "restore". If the table is new, and \
        only a part of its script ran, it is enough to insert the row:

            INSERT INTO %s (name, generation, created_at)
              VALUES ('latchkey', 0, CURRENT_TIMESTAMP);
        """
            .formatted(LostKeys.WARNING, table));
  }
}
