package dev.latchkey.jdbc.internal;

import dev.latchkey.LatchkeyException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.springframework.boot.jdbc.DatabaseDriver;
import org.springframework.core.io.ClassPathResource;

/** What differs between databases. */
enum Dialect {
  POSTGRESQL("PostgreSQL", "now()", "clock_timestamp()", "pg_is_in_recovery()", "OCTET_LENGTH"),
  MARIADB(
      "MariaDB",
      "UTC_TIMESTAMP(6)",
      "UTC_TIMESTAMP(6)",
      "@@innodb_read_only OR @@read_only NOT IN ('0', 'OFF')",
      "OCTET_LENGTH"),
  H2("H2", "CURRENT_TIMESTAMP(6)", "CURRENT_TIMESTAMP(6)", "READONLY()", "OCTET_LENGTH"),
  MYSQL(
      "MySQL",
      "UTC_TIMESTAMP(6)",
      "UTC_TIMESTAMP(6)",
      "@@innodb_read_only OR @@read_only NOT IN ('0', 'OFF')",
      "OCTET_LENGTH"),
  ORACLE(
      "Oracle",
      "SYSTIMESTAMP",
      "SYSTIMESTAMP",
      "CASE SYS_CONTEXT('USERENV', 'DATABASE_ROLE') WHEN 'PRIMARY' THEN 0 ELSE 1 END",
      "DBMS_LOB.GETLENGTH"),
  SQL_SERVER(
      "Microsoft SQL Server",
      "SYSDATETIMEOFFSET()",
      "SYSDATETIMEOFFSET()",
      "CASE DATABASEPROPERTYEX(DB_NAME(), 'Updateability') WHEN 'READ_WRITE' THEN 0 ELSE 1 END",
      "DATALENGTH");

  private static final String TABLE = "latchkey_keysets";

  private final String productName;

  /** The time at which a statement began, before it saw any row. */
  final String readTime;

  /** The time at which a row is written. */
  final String writeTime;

  /**
   * Whether the server follows another one, or accepts no writes. Readers of Amazon Aurora only say
   * so in {@code innodb_read_only}.
   */
  final String readOnly;

  /** The function that returns the number of bytes in a column. */
  final String length;

  Dialect(String productName, String readTime, String writeTime, String readOnly, String length) {
    this.productName = productName;
    this.readTime = readTime;
    this.writeTime = writeTime;
    this.readOnly = readOnly;
    this.length = length;
  }

  /**
   * @throws LatchkeyException if the database is not supported
   */
  static Dialect of(String productName) {
    DatabaseDriver driver = DatabaseDriver.fromProductName(productName);
    return Arrays.stream(values())
        .filter(each -> each.driver() == driver)
        .findFirst()
        .orElseThrow(
            () ->
                new LatchkeyException(
                    "latchkey.store.type=jdbc does not support %s".formatted(productName),
                    "Use one of these databases: %s."
                        .formatted(
                            Arrays.stream(values())
                                .map(Dialect::toString)
                                .collect(Collectors.joining(", ")))));
  }

  private DatabaseDriver driver() {
    return DatabaseDriver.fromProductName(productName);
  }

  /**
   * Whether a write lowers the isolation level of its own transaction. At a higher level, these
   * databases reject concurrent writes of different rows, too. The others lock the row, or report a
   * {@link DatabaseErrors#isConcurrentWrite conflict}.
   */
  boolean isolatesOneTransaction() {
    return this == POSTGRESQL || this == ORACLE;
  }

  /** The statements that create the table. */
  String schema(String table) {
    try {
      return new ClassPathResource("dev/latchkey/jdbc/schema-%s.sql".formatted(driver().getId()))
          .getContentAsString(StandardCharsets.UTF_8)
          .replace(TABLE, table);
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  /** Reads a time to the microsecond, whatever the time zones of server and JVM are. */
  Instant instant(ResultSet row, int column) throws SQLException {
    return this == MARIADB || this == MYSQL
        ? row.getObject(column, LocalDateTime.class).toInstant(ZoneOffset.UTC)
        : row.getObject(column, OffsetDateTime.class).toInstant();
  }

  @Override
  public String toString() {
    return productName;
  }
}
