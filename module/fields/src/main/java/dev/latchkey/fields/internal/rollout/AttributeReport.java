package dev.latchkey.fields.internal.rollout;

import dev.latchkey.fields.internal.mapping.AttributeDescription;
import dev.latchkey.fields.internal.schema.Finding;
import dev.latchkey.fields.internal.schema.Finding.Weight;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The lines of the report for one attribute, each without its last full stop.
 *
 * @param weight that of its heaviest finding
 * @param isCountable false if the column has only the numbers of its values
 */
record AttributeReport(List<String> lines, Weight weight, boolean isCountable) {

  /**
   * The methods that an attribute breaks, the obstacles, and the other findings.
   *
   * @param wording returns the text of a finding, which is empty to leave it out
   */
  static AttributeReport of(
      AttributeDescription attribute,
      List<Finding> findings,
      Function<Finding, String> wording,
      boolean isCountable) {
    List<String> methods =
        attribute.brokenMethods().stream()
            .map(AttributeDescription.BrokenMethod::sentence)
            .toList();
    AttributeDescription.Review mapping = attribute.review();
    return new AttributeReport(
        Stream.of(
                methods.stream(),
                findings.stream()
                    .sorted(Comparator.comparing(it -> !it.isObstacle()))
                    .map(wording)
                    .filter(it -> !it.isEmpty())
                    .distinct(),
                mapping.lines())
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
    List<String> lines = new ArrayList<>(of(attribute, List.of(), Finding::text, true).lines);
    lines.add(
        "Its column was not examined. Start the application with logging.level.dev.latchkey.tables=debug for its findings and statements");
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
