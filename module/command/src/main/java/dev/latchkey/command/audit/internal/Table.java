package dev.latchkey.command.audit.internal;

import dev.latchkey.command.internal.scan.Coverage;
import dev.latchkey.command.internal.scan.Finding;
import dev.latchkey.internal.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Builds the report for people. */
public final class Table {

  private static final int MAX_WIDTH = 70;
  private static final int MAX_INVALID = 3;

  private Table() {}

  static String of(Audit audit) {
    List<Finding> examples = audit.listedExamples();
    String rows =
        rows(Row.of(audit.findings()))
            + (examples.isEmpty()
                ? ""
                : "%nLikely examples:%n".formatted() + rows(Row.of(examples)));
    // a summary of findings begins with an empty line
    boolean isApart = rows.isEmpty() || (audit.notes().isEmpty() && !audit.findings().isEmpty());
    return rows + (isApart ? "" : System.lineSeparator()) + closing(audit);
  }

  /** The notes, how much was found, and what was read. */
  public static String closing(Audit audit) {
    StringBuilder text = new StringBuilder();
    notes(audit.notes(), audit.coverage())
        .forEach(each -> text.append("Note: %s.%n".formatted(each)));
    text.append(summary(audit)).append(TokenSecrets.advice(audit.findings()));
    if (!audit.examples().isEmpty()) {
      text.append(
          "Left out: %s%s.%n"
              .formatted(
                  Coverage.count(audit.examples().size(), "likely example"),
                  audit.listsExamples() ? "" : ", which --show-examples lists"));
    }
    return text.append(audit.coverage().describe()).toString();
  }

  /** A chart of Helm has many templates, none of which is valid YAML. */
  private static List<String> notes(Map<String, String> notes, Coverage coverage) {
    List<String> invalid =
        notes.keySet().stream()
            .filter(file -> coverage.invalid().contains(file) && !Row.isOfSpring(file))
            .toList();
    Set<String> summedUp = invalid.size() > MAX_INVALID ? Set.copyOf(invalid) : Set.of();
    List<String> lines = new ArrayList<>();
    notes.forEach(
        (file, note) -> {
          if (!summedUp.contains(file)) {
            lines.add("%s is %s".formatted(Printable.inJavaNotation(file), note));
          }
        });
    if (!summedUp.isEmpty()) {
      lines.add(
          "%s and %s more files are not valid YAML or JSON, and were read line by line"
              .formatted(Printable.inJavaNotation(invalid.get(0)), invalid.size() - 1));
    }
    return lines;
  }

  private static String rows(List<Row> rows) {
    String format =
        "%%-%ss  %%-%ss  %%s%%n".formatted(width(rows, Row::location), width(rows, Row::property));
    return rows.stream()
        .map(each -> format.formatted(each.location(), each.property(), each.why()))
        .collect(Collectors.joining());
  }

  private static String summary(Audit audit) {
    List<Finding> findings = audit.findings();
    if (findings.isEmpty()) {
      return "No %splaintext secrets found%s%s.\n"
          .formatted(
              audit.accepted() == 0 ? "" : "new ",
              audit.coverage().skipped().isEmpty() ? "" : " in the files that could be read",
              audit.accepted() == 0 ? "" : "; the baseline accepts " + audit.accepted());
    }
    long committed = findings.stream().filter(Row::isCommitted).count();
    long files = findings.stream().map(Finding::file).distinct().count();
    return "%n%s in %s.%n"
            .formatted(
                Coverage.count(findings.size(), "plaintext secret"), Coverage.count(files, "file"))
        + (committed == 0
            ? ""
            : "%s in Git's history: rotate what was committed, since moving it is not enough.%n"
                .formatted(committed));
  }

  private static int width(List<Row> rows, Function<Row, String> column) {
    return Math.min(MAX_WIDTH, rows.stream().map(column).mapToInt(String::length).max().orElse(1));
  }
}
