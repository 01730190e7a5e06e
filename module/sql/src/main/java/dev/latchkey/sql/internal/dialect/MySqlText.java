package dev.latchkey.sql.internal.dialect;

import dev.latchkey.sql.internal.catalog.SqlText;
import java.sql.Connection;
import java.sql.SQLException;

/** Literals and expressions as MySQL and MariaDB write them. */
final class MySqlText {

  private MySqlText() {}

  static boolean isMariaDb(Connection connection) throws SQLException {
    return connection.getMetaData().getDatabaseProductVersion().contains("MariaDB");
  }

  /** A literal on one line. */
  static String literal(String text) {
    return SqlText.quoted(
        text.replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r").replace("\0", "\\0"),
        '\'');
  }

  /** An expression of MySQL's information schema, which escapes quotes and backslashes again. */
  static String unescaped(String expression) {
    return expression.replaceAll("\\\\(['\\\\])", "$1");
  }
}
