package dev.latchkey.api;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What a version offers to programs, and what it requires of them. A later version may offer more
 * and require less.
 *
 * <p>As text, each line is an entry followed by its traits, such as {@code public}.
 */
final class Api {

  private static final String TRAIT = " | ";

  private static final String REQUIRES = " REQUIRES ";

  private final Map<String, Set<String>> entries = new TreeMap<>();

  static Api parse(List<String> lines) {
    Api api = new Api();
    for (String line : lines) {
      List<String> parts = List.of(line.split(" \\| ", -1));
      api.offers(parts.get(0), parts.subList(1, parts.size()));
    }
    return api;
  }

  void offers(String entry, String... traits) {
    offers(entry, List.of(traits));
  }

  void offers(String entry, Collection<String> traits) {
    entries.computeIfAbsent(entry, key -> new TreeSet<>()).addAll(traits);
  }

  /** Notes what a program must supply if it uses an entry, such as an abstract method. */
  void requires(String entry, String what) {
    offers(entry + REQUIRES + what);
  }

  /** The changes that break a program which was written against the release. */
  List<String> breaksOf(Api release) {
    List<String> breaks = new ArrayList<>();
    release.entries.forEach(
        (entry, traits) -> {
          Set<String> current = entries.get(entry);
          if (current == null && !entry.contains(REQUIRES)) {
            breaks.add("Gone: " + entry);
          } else if (current != null && !current.containsAll(traits)) {
            breaks.add("Changed: %s was %s, and is %s".formatted(entry, traits, current));
          }
        });
    for (String entry : entries.keySet()) {
      int end = entry.indexOf(REQUIRES);
      if (end >= 0
          && release.entries.containsKey(entry.substring(0, end))
          && !release.entries.containsKey(entry)) {
        breaks.add("New: " + entry);
      }
    }
    return breaks;
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    entries.forEach(
        (entry, traits) ->
            lines.add(traits.isEmpty() ? entry : entry + TRAIT + String.join(TRAIT, traits)));
    return lines;
  }
}
