package dev.latchkey.sql.internal.catalog;

/** Writes names and literals. */
public final class SqlText {

  private SqlText() {}

  /** A name or a literal, depending on the quote. */
  public static String quoted(String text, char quote) {
    String mark = String.valueOf(quote);
    return mark + text.replace(mark, mark + mark) + mark;
  }
}
