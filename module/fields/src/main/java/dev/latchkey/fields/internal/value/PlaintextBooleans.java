package dev.latchkey.fields.internal.value;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The texts that mean true and false in a plain column, in any letter case. */
final class PlaintextBooleans {

  private static final List<String> TRUE = inEveryCase("true", "t", "y", "1");
  private static final List<String> FALSE = inEveryCase("false", "f", "n", "0");

  private PlaintextBooleans() {}

  /**
   * Returns the texts that a search compares. The byte of a former {@code bit} column is not among
   * them: PostgreSQL rejects a zero byte, and Unicode collations ignore both bytes.
   */
  static List<String> spellings(boolean value) {
    return value ? TRUE : FALSE;
  }

  /** Returns the byte of a former {@code bit} column, as text. */
  static String bit(boolean value) {
    return value ? "\1" : "\0";
  }

  /** Reads a spelling, or the byte of a former {@code bit} column. */
  static boolean read(String text) {
    if (TRUE.contains(text) || text.equals(bit(true))) {
      return true;
    }
    if (FALSE.contains(text) || text.equals(bit(false))) {
      return false;
    }
    throw new IllegalArgumentException(); // Jackson would take any number
  }

  private static List<String> inEveryCase(String... words) {
    return Stream.of(words).flatMap(PlaintextBooleans::cases).distinct().toList();
  }

  private static Stream<String> cases(String word) {
    if (word.isEmpty()) {
      return Stream.of("");
    }
    String first = word.substring(0, 1);
    return cases(word.substring(1))
        .flatMap(rest -> Stream.of(first + rest, first.toUpperCase(Locale.ROOT) + rest));
  }
}
