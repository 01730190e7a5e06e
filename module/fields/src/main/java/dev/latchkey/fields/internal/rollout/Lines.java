package dev.latchkey.fields.internal.rollout;

import dev.latchkey.fields.internal.mapping.AttributeDescription;
import dev.latchkey.fields.internal.rows.KeylessCounter;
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

  /** Begins the report of an attribute. */
  void counts(AttributeDescription attribute, KeylessCounter.Counts counts) {
    String converter = attribute.encryption().converter();
    line(
        "%s: %s %s, %s encrypted",
        attribute,
        counts.plain(),
        converter == null ? "plain" : "written by " + converter,
        counts.encrypted());
    if (counts.foreign() > 0) {
      line(
          "  %s more look encrypted, but with no key of keyset %s. Check that this store is the application's.",
          counts.foreign(), attribute.keyset());
    }
  }
}
