package dev.latchkey.fields.table.internal;

import java.util.Locale;

/** Names as they are written in SQL. */
final class SqlNames {

  private SqlNames() {}

  static String unquoted(String name) {
    return isQuoted(name) ? name.substring(1, name.length() - 1) : name;
  }

  /** As PostgreSQL's catalog stores it. */
  static String folded(String name) {
    return isQuoted(name) ? unquoted(name) : name.toLowerCase(Locale.ROOT);
  }

  static String quoted(String name, char quote) {
    String mark = String.valueOf(quote);
    return mark + name.replace(mark, mark + mark) + mark;
  }

  private static boolean isQuoted(String name) {
    return "\"`[".indexOf(name.charAt(0)) >= 0;
  }
}
