package dev.latchkey.fields.internal.rollout;

import dev.latchkey.fields.internal.mapping.AttributeDescription;
import dev.latchkey.fields.internal.schema.Finding;
import dev.latchkey.fields.internal.schema.Finding.Weight;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The lines of the report for one attribute.
 *
 * @param weight that of its heaviest finding
 * @param isCountable false if the column has only the numbers of its values
 */
record AttributeReport(List<Line> lines, Weight weight, boolean isCountable) {

  /** A text, and its {@linkplain Finding#remainder remainder}, both without the last full stop. */
  record Line(String text, String remainder) {

    Line(String text) {
      this(text, text);
    }

    void printTo(Lines out) {
      out.detail("  %s.", Lines.inOneLine(text));
      if (!remainder.isEmpty()) {
        out.summary().add("  %s.".formatted(Lines.inOneLine(remainder)));
      }
    }
  }

  /** The methods that an attribute breaks, followed by the findings for its column and mapping. */
  static AttributeReport of(
      AttributeDescription attribute, List<Finding> findings, boolean isCountable) {
    List<String> methods =
        attribute.brokenMethods().stream()
            .map(AttributeDescription.BrokenMethod::sentence)
            .toList();
    AttributeDescription.Review mapping = attribute.review();
    return new AttributeReport(
        Stream.of(
                methods.stream().map(Line::new),
                findings.stream().map(it -> new Line(it.text(), it.remainder())).distinct(),
                mapping.lines().map(Line::new))
            .flatMap(each -> each)
            .toList(),
        findings.stream()
            .map(Finding::weight)
            .reduce(
                methods.isEmpty() && mapping.refusal() == null ? Weight.NOTE : Weight.PROBLEM,
                (one, other) -> one.isAtLeast(other) ? one : other),
        isCountable);
  }

  /** The report for an attribute whose column the command cannot locate. */
  static AttributeReport withoutColumn(AttributeDescription attribute) {
    List<Line> lines = new ArrayList<>(of(attribute, List.of(), true).lines);
    lines.add(
        new Line(
            "Its column was not examined. Start the application with logging.level.dev.latchkey.tables=debug for its findings and statements"));
    return new AttributeReport(lines, Weight.PROBLEM, true);
  }

  /** Whether something will fail, or statements have yet to run. */
  boolean hasProblems() {
    return weight.isAtLeast(Weight.PROBLEM);
  }

  /** Whether the rows cannot be encrypted without a loss. */
  boolean blocks() {
    return weight.isAtLeast(Weight.BLOCKS);
  }
}
