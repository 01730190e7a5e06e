package dev.latchkey.command.internal.rule;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/**
 * Finds many short texts in one pass, ignoring case. Most values contain none of them, and then no
 * pattern has to run.
 *
 * @param <T> what a text is a hint of
 */
final class Hints<T> {

  private static final int BITS = 5;

  /**
   * The hints by the lowest bits of their first two characters, which do not depend on letter case.
   */
  private final List<List<Hint<T>>> byStart =
      new ArrayList<>(Collections.nCopies(1 << (2 * BITS), List.of()));

  private final BitSet starts = new BitSet();

  /**
   * @param texts the hints of a subject, each with at least two characters
   */
  Hints(Collection<T> subjects, Function<T, List<String>> texts) {
    for (T subject : subjects) {
      for (String text : texts.apply(subject)) {
        int start = start(text.charAt(0), text.charAt(1));
        List<Hint<T>> hints = new ArrayList<>(byStart.get(start));
        hints.add(new Hint<>(text, subject));
        byStart.set(start, hints);
        starts.set(start);
      }
    }
  }

  /** The hints in a text, in their order. */
  List<Found<T>> in(String text) {
    List<Found<T>> found = new ArrayList<>();
    for (int i = 1; i < text.length(); i++) {
      int start = start(text.charAt(i - 1), text.charAt(i));
      if (starts.get(start)) {
        for (Hint<T> each : byStart.get(start)) {
          if (text.regionMatches(true, i - 1, each.text(), 0, each.text().length())) {
            found.add(new Found<>(i - 1, each.subject()));
          }
        }
      }
    }
    return found;
  }

  private static int start(char first, char second) {
    int mask = (1 << BITS) - 1;
    return ((first & mask) << BITS) | (second & mask);
  }

  record Found<T>(int offset, T subject) {}

  private record Hint<T>(String text, T subject) {}
}
