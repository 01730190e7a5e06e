package dev.latchkey.command.internal.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Splits names and values into lowercase words. */
final class Words {

  private Words() {}

  static List<String> of(String text) {
    List<String> words = new ArrayList<>();
    int start = 0;
    for (int i = 0; i <= text.length(); i++) {
      boolean isSeparator = i == text.length() || !isLetterOrDigit(text.charAt(i));
      if (isSeparator || (i > start && beginsWord(text, i))) {
        if (i > start) {
          words.add(text.substring(start, i).toLowerCase(Locale.ROOT));
        }
        start = isSeparator ? i + 1 : i;
      }
    }
    return words;
  }

  /** Whether a character begins a word, as the K in {@code apiKey} and {@code APIKey} does. */
  private static boolean beginsWord(String text, int index) {
    return isIn(text.charAt(index), 'A', 'Z')
        && (!isIn(text.charAt(index - 1), 'A', 'Z')
            || (index + 1 < text.length() && isIn(text.charAt(index + 1), 'a', 'z')));
  }

  static boolean isLetterOrDigit(char character) {
    return isIn(character, 'a', 'z') || isIn(character, 'A', 'Z') || isIn(character, '0', '9');
  }

  private static boolean isIn(char character, char first, char last) {
    return character >= first && character <= last;
  }

  /** A word without the number at its end, as in {@code password2}. */
  static String withoutNumber(String word) {
    int end = word.length();
    while (end > 0 && isIn(word.charAt(end - 1), '0', '9')) {
      end--;
    }
    return word.substring(0, end);
  }

  /** A vocabulary, written as words with white space between them. */
  static Set<String> set(String words) {
    return Set.copyOf(of(words));
  }
}
