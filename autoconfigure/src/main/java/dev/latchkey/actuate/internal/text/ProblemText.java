package dev.latchkey.actuate.internal.text;

import dev.latchkey.internal.TimeText;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Severity;
import dev.latchkey.internal.problem.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Lays out problems for a terminal. */
public final class ProblemText {

  private static final String INDENT = " ".repeat(10);

  private ProblemText() {}

  /** Counts problems by severity, such as {@code 1 critical, 2 warnings}, or says {@code ok}. */
  public static String summary(List<Problem> problems) {
    Map<Severity, Long> counts =
        problems.stream()
            .collect(Collectors.groupingBy(Problem::severity, TreeMap::new, Collectors.counting()));
    return counts.entrySet().stream()
        .map(
            each ->
                "%s %s%s"
                    .formatted(
                        each.getValue(),
                        each.getKey().text(),
                        each.getKey() == Severity.WARNING && each.getValue() > 1 ? "s" : ""))
        .reduce((first, second) -> first + ", " + second)
        .orElse("ok");
  }

  /** The lines of problems. Neighbors with the same remedy, such as two columns, show it once. */
  public static List<String> lines(List<Problem> problems, Instant now) {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < problems.size(); i++) {
      Problem each = problems.get(i);
      Problem next = i + 1 < problems.size() ? problems.get(i + 1) : null;
      boolean isShared = next != null && next.withFinding(each.finding()).equals(each);
      List<String> own = lines(each, now);
      lines.addAll(isShared ? own.subList(0, 1) : own);
    }
    return lines;
  }

  /** The lines of a problem. A risk precedes its command. */
  static List<String> lines(Problem problem, Instant now) {
    Remedy remedy = problem.remedy();
    List<String> lines = new ArrayList<>();
    lines.add(
        "%-10s%s%s (%s)"
            .formatted(
                problem.severity(),
                problem.name() == null ? "" : problem.name() + ": ",
                shown(problem.finding(), now),
                problem.kind().name()));
    if (!remedy.text().isEmpty()) {
      lines.add(INDENT + (remedy.waits() ? "Wait: " : "Do: ") + shown(remedy.text(), now));
    }
    remedy.risks().forEach(each -> lines.add(INDENT + "Risk: " + each));
    remedy.commands().forEach(each -> lines.add(INDENT + "Run: " + each));
    remedy
        .requests()
        .forEach(
            each ->
                lines.add(INDENT + "Send: " + each + ", at the endpoint of a running instance"));
    return lines;
  }

  /** Marks further lines, so that quoted text cannot pass for an entry or a command. */
  private static String shown(Text text, Instant now) {
    return text.replace(Instant.class, time -> Text.valueOf(TimeText.of(time, now)))
        .toString()
        .strip()
        .replaceAll("\\R+", "\n" + INDENT + "| ");
  }
}
