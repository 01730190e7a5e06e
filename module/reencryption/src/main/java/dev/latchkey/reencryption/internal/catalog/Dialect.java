package dev.latchkey.reencryption.internal.catalog;

import java.sql.Connection;
import java.sql.SQLException;

/** The databases whose SQL differs. */
public enum Dialect {
  POSTGRESQL,
  /** Also MariaDB. */
  MYSQL,
  H2,
  ORACLE,
  SQL_SERVER,
  STANDARD;

  public static Dialect of(Connection connection) throws SQLException {
    return switch (connection.getMetaData().getDatabaseProductName()) {
      case "PostgreSQL" -> POSTGRESQL;
      case "MySQL", "MariaDB" -> MYSQL;
      case "H2" -> H2;
      case "Oracle" -> ORACLE;
      case "Microsoft SQL Server" -> SQL_SERVER;
      default -> STANDARD;
    };
  }

  public String limit(int rows) {
    return this == MYSQL ? "limit " + rows : "offset 0 rows fetch next " + rows + " rows only";
  }

  /** Whether {@code (a, b) > (?, ?)} is valid and uses an index. */
  public boolean comparesRows() {
    return this == POSTGRESQL || this == H2;
  }

  /** Whether {@link #utf8} is available, and large objects can be compared. */
  public boolean comparesBytes() {
    return this == POSTGRESQL || this == MYSQL || this == H2;
  }

  /**
   * Whether an update can compare exactly what the driver has read. In some modes, H2 pads text
   * only on its way to the driver.
   */
  public boolean comparesInUpdates() {
    return this == POSTGRESQL || this == MYSQL;
  }

  /** The bytes of a text in UTF-8, to which no collation applies. */
  public String utf8(String text) {
    return switch (this) {
      case POSTGRESQL -> "convert_to(concat(%s), 'UTF8')".formatted(text); // keeps the padding
      case MYSQL -> "cast(convert(%s using utf8mb4) as binary)".formatted(text);
      case H2 -> "stringtoutf8(%s)".formatted(text);
      default -> throw new IllegalStateException(this + " cannot compare the bytes of text");
    };
  }

  /** The first characters of a column, in UTF-8. */
  public String head(String column, int length) {
    String text = this == POSTGRESQL ? "cast(%s as text)".formatted(column) : column;
    return utf8("substring(%s, 1, %s)".formatted(text, length));
  }
}
