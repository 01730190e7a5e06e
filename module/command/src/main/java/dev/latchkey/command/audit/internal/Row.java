package dev.latchkey.command.audit.internal;

import dev.latchkey.command.internal.scan.Finding;
import dev.latchkey.internal.Printable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A line of the report for people: one finding, or many of one kind in one file.
 *
 * @param findings in the order of their lines
 */
record Row(List<Finding> findings) {

  private static final Pattern OF_SPRING =
      Pattern.compile("(?s)(?:.*/)?(?:application|bootstrap)(?:-[^/]+)?\\.(?:properties|ya?ml)");

  private static final Pattern INDEX = Pattern.compile("\\[\\d+]");

  private static final int MANY = 4;
  private static final int MAX_LINES = 8;

  /** Spring's own configuration comes first. There, each property has its own row. */
  static List<Row> of(List<Finding> findings) {
    Map<Kind, List<Finding>> kinds = new LinkedHashMap<>();
    for (Finding each : findings) {
      String property = isOfSpring(each.file()) ? anyIndex(each.property()) : "";
      Kind kind = new Kind(each.file(), property, each.why(), isCommitted(each));
      kinds.computeIfAbsent(kind, key -> new ArrayList<>()).add(each);
    }
    return kinds.values().stream()
        .flatMap(each -> each.size() < MANY ? each.stream().map(List::of) : Stream.of(each))
        .map(Row::new)
        .sorted(
            Comparator.comparing((Row row) -> !isOfSpring(row.first().file()))
                .thenComparing(row -> row.first().file())
                .thenComparingInt(row -> row.first().line()))
        .toList();
  }

  static boolean isOfSpring(String file) {
    return OF_SPRING.matcher(file).matches();
  }

  static boolean isCommitted(Finding finding) {
    return Boolean.TRUE.equals(finding.committed());
  }

  private static String anyIndex(String property) {
    return INDEX.matcher(property).replaceAll("[*]");
  }

  String location() {
    return Printable.inJavaNotation(first().file()) + ":" + first().line();
  }

  String property() {
    return Printable.inJavaNotation(first().property())
        + (findings.size() == 1 ? "" : " and %s more".formatted(findings.size() - 1));
  }

  String why() {
    return Printable.inJavaNotation(first().why())
        + (isCommitted(first()) ? "; committed to Git" : "")
        + otherLines();
  }

  private String otherLines() {
    if (findings.size() == 1) {
      return "";
    }
    List<String> lines =
        findings.stream().map(each -> String.valueOf(each.line())).distinct().toList();
    return lines.size() > MAX_LINES
        ? "; lines %s to %s".formatted(lines.get(0), lines.getLast())
        : (lines.size() == 1 ? "; line " : "; lines ") + String.join(", ", lines);
  }

  private Finding first() {
    return findings.get(0);
  }

  private record Kind(String file, String property, String why, boolean isCommitted) {}
}
