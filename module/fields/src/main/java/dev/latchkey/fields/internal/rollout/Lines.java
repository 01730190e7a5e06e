package dev.latchkey.fields.internal.rollout;

import java.util.function.Consumer;

/** Where a report is printed. */
record Lines(Consumer<String> consumer) {

  /** Prints a line: a format of {@link String#format}. */
  void line(String format, Object... arguments) {
    consumer.accept(format.formatted(arguments));
  }

  /** A name or an ID must neither end a comment nor control a terminal. */
  static String inOneLine(String text) {
    return text.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", "?");
  }
}
