package dev.latchkey.sql.internal.ddl;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.stream.Stream;

/**
 * Statements that run in order.
 *
 * @param effects what they do to a running application, in sentences
 * @param needsAutoCommit whether they fail inside of a transaction
 */
public record Script(List<String> effects, List<String> statements, boolean needsAutoCommit) {

  public static final Script EMPTY = new Script(List.of(), List.of(), false);

  /** Statements with the effects of their changes, followed by further effects. */
  public static Script of(List<Change> changes, List<String> effects, List<String> statements) {
    Stream<String> own = changes.stream().flatMap(change -> change.effects().stream());
    return changes.isEmpty()
        ? EMPTY
        : new Script(Stream.concat(own, effects.stream()).distinct().toList(), statements, false);
  }

  public Script then(Script next) {
    return new Script(
        Stream.concat(effects.stream(), next.effects.stream()).distinct().toList(),
        Stream.concat(statements.stream(), next.statements.stream()).toList(),
        needsAutoCommit || next.needsAutoCommit);
  }

  public boolean isEmpty() {
    return statements.isEmpty();
  }

  /** Indents statements for a message. */
  public static String indented(List<String> statements) {
    return statements.stream()
        .map(each -> "    " + each + ";")
        .collect(joining(System.lineSeparator()));
  }
}
