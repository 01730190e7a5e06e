package dev.latchkey.actuate.internal.text;

import dev.latchkey.internal.TimeText;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Severity;
import dev.latchkey.internal.problem.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lays out problems and suggestions for a terminal. */
public final class ProblemText {

  private static final String INDENT = " ".repeat(10);

  private ProblemText() {}

  /** Counts problems by severity, such as {@code 1 critical, 2 warnings}, or says {@code ok}. */
  public static String summary(List<Problem> problems) {
    return summary(problems.stream().map(Problem::severity));
  }

  /** Counts severities in the words of {@link #summary(List)}. */
  public static String summary(Stream<Severity> severities) {
    Map<Severity, Long> counts =
        severities.collect(Collectors.groupingBy(it -> it, TreeMap::new, Collectors.counting()));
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

  /**
   * Returns the lines of entries. Empty lines surround a block.
   *
   * @param vault the address of Vault
   */
  public static List<String> lines(List<DigestEntry> entries, String vault, Instant now) {
    List<String> lines = new ArrayList<>();
    for (DigestEntry each : entries) {
      lines.addAll(lines(each, now));
      if (!each.block().isEmpty()) {
        lines.addAll(List.of(INDENT + OperatorBlock.introduction(vault), ""));
        lines.addAll(each.block());
        lines.add("");
      }
    }
    return lines;
  }

  /** Returns the lines of a problem. */
  public static List<String> lines(Problem problem, Instant now) {
    return lines(DigestEntry.of(problem), now);
  }

  /** A risk precedes its command. */
  private static List<String> lines(DigestEntry entry, Instant now) {
    Remedy remedy = entry.remedy();
    String names = String.join(", ", entry.names());
    List<String> lines = new ArrayList<>();
    lines.add(
        "%-10s%s%s%s"
            .formatted(
                entry.level(),
                names.isEmpty() ? "" : names + ": ",
                shown(entry.finding(), now),
                entry.isSuggestion() ? "" : " (%s)".formatted(entry.kind())));
    if (!remedy.text().isEmpty()) {
      String label = remedy.waits() ? "Wait: " : "Do: ";
      lines.add(INDENT + (entry.isSuggestion() ? "" : label) + shown(remedy.text(), now));
    }
    remedy.risks().forEach(each -> lines.add(INDENT + "Risk: " + each));
    remedy.commands().forEach(each -> lines.add(INDENT + "Run: " + each));
    for (Request each : remedy.requests()) {
      boolean isOwn = (names.isEmpty() ? DigestEntry.ANY_KEYSET : names).equals(each.keyset());
      lines.add(
          INDENT
              + "Send: %s, at the endpoint of a running instance"
                  .formatted(isOwn ? each.to(null) : each));
    }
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
