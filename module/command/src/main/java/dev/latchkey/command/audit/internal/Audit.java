package dev.latchkey.command.audit.internal;

import dev.latchkey.command.internal.scan.Coverage;
import dev.latchkey.command.internal.scan.Finding;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The result of an audit, as reports show it.
 *
 * @param directory the project's directory, to which the names of files are relative
 * @param accepted how many more secrets the baseline accepts
 * @param examples the values that are not findings, since they are likely examples
 * @param listsExamples whether the report lists them, or only counts them
 * @param notes what was not as expected, by its subject
 */
public record Audit(
    Path directory,
    List<Finding> findings,
    int accepted,
    List<Finding> examples,
    boolean listsExamples,
    Map<String, String> notes,
    Coverage coverage) {

  List<Finding> listedExamples() {
    return listsExamples ? examples : List.of();
  }
}
