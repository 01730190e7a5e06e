package dev.latchkey.actuate.internal.text;

import dev.latchkey.internal.TimeText;
import dev.latchkey.key.document.internal.KeyHistory;
import dev.latchkey.key.document.internal.KeyHistory.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Words the history of a keyset, for a terminal and for the page. */
public final class HistoryText {

  private HistoryText() {}

  /** Lays out the changes as a table, with the oldest first. */
  public static List<String> lines(KeyHistory history) {
    int width = history.changes().stream().mapToInt(it -> state(it).length()).max().orElse(0);
    String row = "  %21s  %-10s  %-" + Math.max(width, "BECAME".length()) + "s  %s";
    List<String> lines = new ArrayList<>();
    lines.add(row.formatted("%-21s".formatted("HISTORY"), "KEY", "BECAME", "REQUESTED BY"));
    for (Change each : history.changes()) {
      lines.add(row.formatted(TimeText.of(each.at()), each.key(), state(each), each.by()));
    }
    return lines;
  }

  public static String state(Change change) {
    return PageText.word(change.state().name().toLowerCase(Locale.ROOT).replace('_', '-'));
  }

  /** Says why a history has gaps, if it has any or may get some. */
  public static Optional<String> note(KeyHistory history) {
    boolean hasGaps =
        history.changes().stream().anyMatch(it -> it.by().equals(KeyHistory.NOT_RECORDED));
    return history.note() != null || !hasGaps
        ? Optional.ofNullable(history.note())
        : Optional.of(
            "A requester is not recorded if the change is older than the history, or if the history could not be written.");
  }

  /** Lists why some histories cannot be read or written, without repeating a line. */
  public static List<String> failures(Stream<KeyHistory> histories) {
    return histories
        .map(KeyHistory::note)
        .filter(Objects::nonNull)
        .flatMap(String::lines)
        .distinct()
        .toList();
  }
}
