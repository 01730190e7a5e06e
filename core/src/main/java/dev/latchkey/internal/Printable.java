package dev.latchkey.internal;

import java.util.Collection;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/** Escapes the characters that a terminal would act on, or not show. */
public final class Printable {

  private Printable() {}

  /** A name, which stays on one line. */
  public static String name(Object name) {
    return escape(name.toString(), Printable::isHidden, Printable::codePoint);
  }

  /** A name with the escapes of Java, in which the audit's baseline files store it. */
  public static String inJavaNotation(String name) {
    return escape(name, Printable::isHidden, Printable::javaEscape);
  }

  /** Names, separated by commas. */
  public static String names(Collection<String> names) {
    return names.stream().map(Printable::name).collect(Collectors.joining(", "));
  }

  /** A message, which keeps its lines and tabs. */
  public static String text(String text) {
    return escape(
        text.replace("\r\n", "\n"),
        c -> c != '\n' && c != '\t' && isHidden(c),
        Printable::codePoint);
  }

  static boolean isHidden(int character) {
    int type = Character.getType(character);
    return type == Character.CONTROL
        || type == Character.FORMAT
        || type == Character.SURROGATE
        || type == Character.LINE_SEPARATOR
        || type == Character.PARAGRAPH_SEPARATOR;
  }

  private static String escape(String text, IntPredicate escaped, IntFunction<String> notation) {
    StringBuilder shown = new StringBuilder(text.length());
    text.codePoints()
        .forEach(c -> shown.append(escaped.test(c) ? notation.apply(c) : Character.toString(c)));
    return shown.toString();
  }

  private static String codePoint(int character) {
    return "<U+%04X>".formatted(character);
  }

  private static String javaEscape(int character) {
    return switch (character) {
      case '\n' -> "\\n";
      case '\r' -> "\\r";
      case '\t' -> "\\t";
      default -> "\\u%04X".formatted(character);
    };
  }
}
