package dev.latchkey.store.internal;

import java.sql.SQLException;
import java.util.List;

/** Errors of databases, by their SQL states, or by their codes where the state is a general one. */
public enum SqlError {
  NO_TABLE("42P01 3F000 42S02 42S03 42S04 90079 942 208"),

  NO_SCHEMA("3F000 90079 1049"),

  DENIED("42501 90096 1142 1143 1031 229"),

  READ_ONLY("25006 90097 1290 1836 3906"),

  /** The column is too small, or the server's limit for statements (MariaDB, MySQL) or rows. */
  TOO_LARGE("22001 54000 1153 1406 12899"),

  /** Failovers, throttling, and resource limits, if the database is Azure SQL or SQL Server. */
  TRANSIENT_IN_SQL_SERVER(
      "615 926 1204 1222 4060 4221 10928 10929 40197 40501 40613 49918 49919 49920"),

  /** A statement that was prepared in one session of PostgreSQL is used in another one. */
  OTHER_SESSION("26000 42P05");

  private final String codes;

  SqlError(String codes) {
    this.codes = codes;
  }

  public boolean matches(SQLException error) {
    List<String> all = List.of(codes.split(" "));
    return all.contains(String.valueOf(error.getSQLState()))
        || all.contains(String.valueOf(error.getErrorCode()));
  }
}
