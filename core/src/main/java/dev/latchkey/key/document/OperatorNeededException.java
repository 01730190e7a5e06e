package dev.latchkey.key.document;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Text;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The application lacks a permission: an operator must run the given commands, or has run them and
 * they take their time.
 *
 * @since 0.1
 */
public final class OperatorNeededException extends LatchkeyException {

  private final List<String> commands;

  /**
   * @param what what is needed, and why
   * @param commands the commands for an operator, in order; empty if it only takes time
   */
  public OperatorNeededException(String what, List<String> commands) {
    super(
        what,
        commands.isEmpty()
            ? "Wait: Latchkey repeats the check periodically."
            : "As an operator:\n  " + String.join("\n  ", commands));
    this.commands = List.copyOf(commands);
  }

  /**
   * For a step that has no command.
   *
   * @param what what is needed, and why
   * @param action what an operator must do
   */
  public OperatorNeededException(String what, String action) {
    super(what, action);
    this.commands = List.of();
  }

  /** What an operator must do for this and for another part. */
  public OperatorNeededException and(OperatorNeededException other) {
    Text both = Text.of("%s; %s", Text.messageOf(this), Text.messageOf(other));
    String what = both.toString();
    List<String> all = Stream.concat(commands.stream(), other.commands.stream()).toList();
    OperatorNeededException joined =
        all.isEmpty()
            ? new OperatorNeededException(
                what,
                Stream.of(action(), other.action()).distinct().collect(Collectors.joining(" ")))
            : new OperatorNeededException(what, all);
    Remedy remedy = Remedy.of(joined);
    for (String risk :
        Stream.of(this, other).flatMap(it -> Remedy.of(it).risks().stream()).distinct().toList()) {
      remedy = remedy.risking(risk);
    }
    return both.attachTo(remedy.failure(fix -> joined));
  }

  /** The commands for an operator, in order. */
  public List<String> commands() {
    return commands;
  }
}
