package dev.latchkey.internal.problem;

import dev.latchkey.StoreUnavailableException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
      Outage outage = each.severity() == Severity.WARNING ? outageOf(each, problems) : null;
      groups.computeIfAbsent(outage != null ? outage : each, key -> new ArrayList<>()).add(each);
    }
    List<Problem> merged = new ArrayList<>();
    groups.forEach(
        (cause, group) ->
            merged.add(cause instanceof Outage outage ? of(outage, group) : group.get(0)));
    return merged;
  }

  /** A source reports the state of its login only as text, which may quote a known outage. */
  private static @Nullable Outage outageOf(Problem problem, List<Problem> all) {
    if (problem.outage() != null) {
      return problem.outage();
    }
    return all.stream()
        .flatMap(each -> Stream.ofNullable(each.outage()))
        .filter(
            each ->
                problem.remedy().toString().isEmpty()
                    ? problem.text().contains(each.text())
                    : problem.finding().toString().equals(each.text()))
        .findFirst()
        .orElse(null);
  }

  private static Problem of(Outage outage, List<Problem> group) {
    Problem first =
        group.stream().filter(each -> each.outage() != null).findFirst().orElse(group.get(0));
    if (group.size() == 1 || first.outage() == null) {
      return first;
    }
    String names =
        group.stream()
            .flatMap(each -> Stream.ofNullable(each.name()))
            .distinct()
            .collect(Collectors.joining(", "));
    Text effect =
        names.isEmpty()
            ? Text.NONE
            : Text.of("What is in memory stays in use, but these are not refreshed: %s.", names);
    return first
        .kind()
        .failure(new StoreUnavailableException(outage.text(), ""))
        .with(first.remedy().withText(it -> it.then(effect)));
  }
}
