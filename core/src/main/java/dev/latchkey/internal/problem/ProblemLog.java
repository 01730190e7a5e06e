package dev.latchkey.internal.problem;

import dev.latchkey.internal.Printable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Logs a problem when it appears, when it begins to need a person, and when it leaves the list. A
 * finding whose counts or times change is not logged again.
 */
public final class ProblemLog {

  /** Counts, times and durations such as {@code 1h20m}, but no digit within a name. */
  private static final Pattern FIGURES = Pattern.compile("(?<![\\w./-])\\d[\\w:.,-]*");

  private final Logger logger;
  private Map<Topic, List<Problem>> known = Map.of();

  private record Topic(@Nullable Subject subject, ProblemKind kind, String words) {

    static Topic of(Problem problem) {
      Outage outage = problem.outage();
      if (outage != null && problem.severity() == Severity.WARNING) {
        // keysets and secrets notice an outage, and its end, one at a time
        return new Topic(null, problem.kind(), outage.text());
      }
      Text timeless = problem.finding().replace(Instant.class, time -> Text.NONE);
      return new Topic(
          problem.subject(), problem.kind(), FIGURES.matcher(timeless.toString()).replaceAll(""));
    }

    boolean isLike(Topic other) {
      return kind.equals(other.kind) && Objects.equals(subject, other.subject);
    }
  }

  public ProblemLog(Logger logger) {
    this.logger = logger;
  }

  /** Logs how the list differs from the one of the last call. */
  public synchronized void update(List<Problem> problems) {
    Map<Topic, List<Problem>> now =
        problems.stream()
            .collect(Collectors.groupingBy(Topic::of, LinkedHashMap::new, Collectors.toList()));
    List<Problem> logged =
        problems.stream()
            .filter(each -> known.containsKey(Topic.of(each)))
            .collect(Collectors.toCollection(ArrayList::new));
    now.forEach(
        (topic, group) -> {
          List<Problem> before = known.getOrDefault(topic, List.of());
          if (group.size() > before.size()
              || toActOn(group) > toActOn(before)
              || !urgentCommands(before).containsAll(urgentCommands(group))) {
            for (Problem each : group) {
              if (!before.contains(each)) {
                appeared(before.isEmpty() ? withoutRepeatedFix(each, logged) : each);
                logged.add(each);
              }
            }
          }
        });
    List<Topic> added = now.keySet().stream().filter(each -> !known.containsKey(each)).toList();
    known.forEach(
        (topic, group) -> {
          if (!now.containsKey(topic) && added.stream().noneMatch(topic::isLike)) {
            group.forEach(this::left);
          }
        });
    known = now;
  }

  /** The log may be an operator's only view, and a command may be valid only once. */
  private static List<String> urgentCommands(List<Problem> group) {
    return group.stream()
        .filter(each -> each.severity() == Severity.CRITICAL)
        .flatMap(each -> each.remedy().commands().stream())
        .toList();
  }

  private static long toActOn(List<Problem> group) {
    return group.stream().filter(each -> !each.remedy().waits()).count();
  }

  /** One run resolves the problems of all columns of a keyset, so the log asks for it once. */
  private static Problem withoutRepeatedFix(Problem problem, List<Problem> logged) {
    Remedy fix = problem.remedy();
    if ((problem.severity() != Severity.INFO && !UnguardedRows.areReportedBy(problem))
        || (fix.commands().isEmpty() && fix.requests().isEmpty())) {
      return problem;
    }
    return logged.stream()
        .filter(it -> Objects.equals(it.subject(), problem.subject()))
        .filter(it -> fix.text().isEmpty() || fix.text().equals(it.remedy().text()))
        .filter(it -> it.remedy().commands().equals(fix.commands()))
        .filter(it -> it.remedy().requests().equals(fix.requests()))
        .findFirst()
        .map(it -> problem.loggedWith(sameFixAs(it)))
        .orElse(problem);
  }

  private static Text sameFixAs(Problem logged) {
    return logged.remedy().requests().equals(List.of(Request.reencrypt()))
        ? Text.of(
            "A re-encryption fixes this. One run covers all columns of the keyset, so the log shows its command only once.")
        : Text.of(
            "This needs no separate step: the commands that are logged above for the problem %s also fix it.",
            logged.kind().name());
  }

  private void appeared(Problem problem) {
    boolean isRoutine =
        problem.severity() == Severity.INFO
            || (problem.severity() == Severity.WARNING && problem.remedy().waits());
    logger
        .atLevel(isRoutine ? Level.INFO : Level.WARN)
        .log(
            "Requires attention ({}, {}): {}",
            problem.severity().text(),
            problem.kind().name(),
            Printable.text(problem.asLogLine()));
  }

  private void left(Problem problem) {
    logger.info(
        "No longer listed ({}): {}",
        problem.kind().name(),
        Printable.text(problem.message().toString()));
  }
}
