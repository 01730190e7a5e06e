package dev.latchkey.internal;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the name that a mistyped one most resembles. */
public final class NearestName {

  private static final Pattern SEPARATOR = Pattern.compile("[._-]");

  private NearestName() {}

  /**
   * The candidate with the fewest typos, ignoring case. Whole words that both names begin or end
   * with, such as the group of a property, do not make them similar: {@code orders-db} is not near
   * {@code orders-mq}.
   *
   * @return empty if every candidate differs in more than a third of its other characters
   */
  public static Optional<String> of(String typo, Collection<String> candidates) {
    record Candidate(String name, Difference difference) {}
    List<String> written = words(typo);
    return candidates.stream()
        .map(name -> new Candidate(name, Difference.between(written, words(name))))
        .filter(candidate -> candidate.difference.isSmall())
        .min(Comparator.comparingInt(candidate -> candidate.difference.typos()))
        .map(Candidate::name);
  }

  private static List<String> words(String name) {
    return List.of(SEPARATOR.split(name.toUpperCase(Locale.ROOT)));
  }

  /**
   * What differs between two names.
   *
   * @param length how many characters of the candidate are in words that the other name lacks
   */
  private record Difference(int typos, int length) {

    static Difference between(List<String> typo, List<String> name) {
      int shorter = Math.min(typo.size(), name.size());
      int first = 0;
      while (first < shorter && typo.get(first).equals(name.get(first))) {
        first++;
      }
      int last = 0;
      while (last < shorter - first
          && typo.get(typo.size() - 1 - last).equals(name.get(name.size() - 1 - last))) {
        last++;
      }
      String expected = String.join("_", name.subList(first, name.size() - last));
      String actual = String.join("_", typo.subList(first, typo.size() - last));
      if (actual.length() > 2 * expected.length() + 1) {
        // it is far anyway, and counting would take long for a long text
        return new Difference(actual.length() - expected.length(), expected.length());
      }
      return new Difference(typos(actual, expected), expected.length());
    }

    /** One typo is small, unless nothing remains the same. */
    boolean isSmall() {
      return typos == 0 || (typos < length && typos <= Math.max(1, length / 3));
    }

    /** Characters that were inserted, left out, replaced, or swapped with the next one. */
    private static int typos(String a, String b) {
      int[][] typos = new int[a.length() + 1][b.length() + 1];
      for (int i = 0; i <= a.length(); i++) {
        for (int j = 0; j <= b.length(); j++) {
          if (i == 0 || j == 0) {
            typos[i][j] = i + j;
            continue;
          }
          int replaced = typos[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
          typos[i][j] = Math.min(replaced, Math.min(typos[i - 1][j], typos[i][j - 1]) + 1);
          if (i > 1
              && j > 1
              && a.charAt(i - 1) == b.charAt(j - 2)
              && a.charAt(i - 2) == b.charAt(j - 1)) {
            typos[i][j] = Math.min(typos[i][j], typos[i - 2][j - 2] + 1);
          }
        }
      }
      return typos[a.length()][b.length()];
    }
  }
}
