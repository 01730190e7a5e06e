package dev.latchkey.internal.problem;

import dev.latchkey.internal.Outage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reports a server that is unavailable once, however much depends on it. */
final class Outages {

  private Outages() {}

  /**
   * Replaces problems that are the same outage by one, in the place of the first. A critical
   * problem says what fails because of the outage, and stays.
   */
  static List<Problem> merged(List<Problem> problems) {
    Map<Object, List<Problem>> groups = new LinkedHashMap<>();
    for (Problem each : problems) {
      Outage outage =
          each.severity() == Severity.WARNING
                  && each.request() == null
                  && each.commands().isEmpty()
                  && each.text().lines().count() == 1
              ? Outage.in(each.text()).orElse(null)
              : null;
      groups.computeIfAbsent(outage != null ? outage : each, key -> new ArrayList<>()).add(each);
    }
    List<Problem> merged = new ArrayList<>();
    groups.forEach(
        (cause, group) ->
            merged.add(
                cause instanceof Outage outage && group.size() > 1
                    ? of(outage, group)
                    : group.get(0)));
    return merged;
  }

  private static Problem of(Outage outage, List<Problem> group) {
    List<String> names =
        group.stream().flatMap(each -> Stream.ofNullable(each.name())).distinct().toList();
    String text =
        names.isEmpty()
            ? outage.text()
            : "%s Until then, these are not refreshed: %s."
                .formatted(outage.text(), String.join(", ", names));
    return group.get(0).kind().problem(text);
  }
}
