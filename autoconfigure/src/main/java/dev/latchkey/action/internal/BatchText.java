package dev.latchkey.action.internal;

import static dev.latchkey.action.internal.Batch.INDENT;

import dev.latchkey.action.internal.Batch.Left;
import dev.latchkey.action.internal.Batch.Result;
import dev.latchkey.actuate.internal.text.Groups;
import dev.latchkey.internal.problem.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** Lays out the items of a {@link Batch}, and says once what they share. The JSON has each item. */
final class BatchText {

  private record Risk(String keyset, Text text) {

    String general() {
      return text.general().toString();
    }

    String timed() {
      return text.replace(Text.Recent.class, Text::valueOf).general().toString();
    }
  }

  private BatchText() {}

  static String results(List<Result> results) {
    List<String> lines = new ArrayList<>();
    for (List<Result> same : Groups.of(results, Result::shared)) {
      if (same.size() <= Groups.FEW) {
        same.forEach(it -> lines.add(it.message()));
      } else {
        lines.add(
            Groups.of(Groups.of(same, Result::keyset), List::size).stream()
                .map(BatchText::names)
                .collect(Collectors.joining("; ", same.get(0).shared() + ": ", ".")));
      }
    }
    return String.join("\n", lines);
  }

  /** Names keysets with equally many results, as in {@code 6 each in files, orders}. */
  private static String names(List<List<Result>> keysets) {
    String names = String.join(", ", keysets.stream().map(it -> it.get(0).keyset()).toList());
    List<Result> first = keysets.get(0);
    return first.get(0).key() == null
        ? names
        : first.size() + (keysets.size() == 1 ? " in " : " each in ") + names;
  }

  /**
   * Each risk once, after the names of the keysets that it concerns. A risk keeps its time, unless
   * several keysets have different times.
   */
  static String risks(List<Result> results) {
    List<Risk> risks =
        results.stream()
            .flatMap(each -> each.risks().stream().map(it -> new Risk(each.keyset(), it)))
            .toList();
    Map<String, Set<String>> keysets = new LinkedHashMap<>();
    for (List<Risk> same : Groups.of(risks, Risk::general)) {
      boolean hasTime =
          Groups.of(same, Risk::keyset).size() == 1 || Groups.of(same, Risk::timed).size() == 1;
      for (Risk each : same) {
        String text = StringUtils.capitalize(hasTime ? each.timed() : each.general());
        keysets.computeIfAbsent(text, none -> new TreeSet<>()).add(each.keyset());
      }
    }
    List<String> lines = new ArrayList<>();
    for (var same : Groups.of(keysets.entrySet(), Map.Entry::getValue)) {
      lines.add(
          "Risk: %s: %s"
              .formatted(
                  String.join(", ", same.get(0).getValue()),
                  String.join(". ", same.stream().map(Map.Entry::getKey).toList())));
    }
    return String.join("\n", lines);
  }

  /**
   * The unfinished items.
   *
   * @param again the command that continues all keys; null if the next step has that command
   */
  static String left(List<Left> items, @Nullable String again) {
    List<String> lines = new ArrayList<>();
    List<Left> keys = items.stream().filter(it -> it.key() != null).toList();
    for (List<Left> same : Groups.of(keys, it -> it.why().general().toString())) {
      Left first = same.get(0);
      String reason = Text.forAll(same.stream().map(Left::why).toList()).toString();
      List<List<Left>> byKeyset = List.copyOf(Groups.of(same, Left::keyset));
      lines.add(
          line(
              first.keyset() + ", " + Text.keys(byKeyset.get(0).stream().map(Left::key).toList()),
              reason));
      if (byKeyset.size() > 1) {
        lines.add(
            byKeyset.stream()
                .skip(1)
                .map(it -> it.get(0).keyset())
                .collect(Collectors.joining(", ", "Left: likewise, keys of ", ".")));
      }
    }
    if (again != null && !keys.isEmpty()) {
      lines.add(INDENT + "Run: " + (keys.size() == 1 ? keys.get(0).command() : again));
    }
    List<Left> keysets = items.stream().filter(it -> it.key() == null).toList();
    for (List<Left> same : Groups.of(keysets, Left::reason)) {
      for (Left each : same) {
        lines.add(line(each.keyset(), each.equals(same.get(0)) ? each.reason() : "Likewise."));
        lines.add(INDENT + "Run: " + each.command());
      }
    }
    return String.join("\n", lines);
  }

  private static String line(String item, String reason) {
    return "Left: keyset %s: %s"
        .formatted(item, reason.strip().replaceAll("\\R+", "\n" + INDENT + "| "));
  }
}
