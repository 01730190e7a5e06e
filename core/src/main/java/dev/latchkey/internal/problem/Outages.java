package dev.latchkey.internal.problem;

import dev.latchkey.StoreUnavailableException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports a server that is unavailable once, however much depends on it. */
final class Outages {

  private static final Text RESTARTS =
      Text.of("New instances may not start during the outage, so restarts should wait.");

  private Outages() {}

  /**
   * Replaces problems that are the same outage by one, in the place of the first. A critical
   * problem says what fails because of the outage, and stays. The remedy of an outage names the
   * first lease or certificate that it ends.
   */
  static List<Problem> merged(List<Problem> problems) {
    Map<Object, List<Problem>> groups = new LinkedHashMap<>();
    for (Problem each : problems) {
      Outage outage = each.severity() == Severity.WARNING ? outageOf(each, problems) : null;
      groups
          .computeIfAbsent(outage != null ? outage.text() : each, key -> new ArrayList<>())
          .add(each);
    }
    List<Problem> merged = new ArrayList<>();
    groups.forEach(
        (cause, group) ->
            merged.add(
                cause instanceof String outage ? of(outage, group, problems) : group.get(0)));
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

  private static Problem of(String outage, List<Problem> group, List<Problem> all) {
    Problem first =
        group.stream().filter(each -> each.outage() != null).findFirst().orElse(group.get(0));
    if (first.outage() == null) {
      return first;
    }
    Optional<Expiry> earliest =
        all.stream()
            .flatMap(each -> Stream.ofNullable(each.outage()))
            .filter(each -> each.text().equals(outage))
            .flatMap(each -> Stream.ofNullable(each.expiry()))
            .min(Comparator.comparing(Expiry::at));
    Remedy remedy =
        first
            .remedy()
            .withText(
                it -> it.then(earliest.map(Expiry::sentence).orElse(Text.NONE)).then(RESTARTS));
    if (group.size() == 1) {
      return first.with(remedy);
    }
    String names =
        group.stream()
            .flatMap(each -> Stream.ofNullable(each.name()))
            .distinct()
            .collect(Collectors.joining(", "));
    Text effect =
        names.isEmpty()
            ? Text.NONE
            : Text.of(
                "%s these are not refreshed: %s.",
                earliest.isPresent() ? "Meanwhile," : "What is in memory stays in use, but", names);
    return first
        .kind()
        .failure(new StoreUnavailableException(outage, ""))
        .with(remedy.withText(it -> it.then(effect)));
  }
}
