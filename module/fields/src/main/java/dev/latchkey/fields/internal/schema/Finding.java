package dev.latchkey.fields.internal.schema;

import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.ddl.Change;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Something in the definition of a table that does not suit the ciphertexts of a column.
 *
 * @param text sentences, without the last full stop. The first one says what is wrong
 * @param step the step in which it must be corrected
 * @param changes those that correct it; empty if that needs a decision
 * @param isObstacle whether a person must act before the statements of its step can run
 * @param isOfNextColumn whether only the rotation of an index needs it, and not the encryption
 * @param stranded the unique key that accepts every duplicate, because it compares ciphertexts and
 *     has no twin on the blind index; null for other findings
 * @param remainder the residual risk once the migrations are left to files; may be empty
 */
public record Finding(
    ColumnNeeds column,
    Weight weight,
    String text,
    Step step,
    List<Change> changes,
    boolean isObstacle,
    boolean isOfNextColumn,
    @Nullable TableIndex stranded,
    String remainder) {

  /** The severity of a finding. Each weight includes the consequences of those before it. */
  public enum Weight {
    /** Worth knowing before a rollout. The command prints it. */
    NOTE,
    /** The table differs from a plain one, perhaps on purpose. Startup logs it. */
    CAVEAT,
    /** Concurrent requests can fail, but nothing is lost. It needs attention. */
    HAZARD,
    /** Something fails or is unknown, so the command exits with 1. */
    PROBLEM,
    /** Encrypting the rows would lose data or meaning, so the command does not. */
    BLOCKS,
    /** Every write fails or loses data, so startup fails. */
    FATAL;

    public boolean isAtLeast(Weight other) {
      return compareTo(other) >= 0;
    }
  }

  /** A finding without statements. */
  public static Finding of(ColumnNeeds column, Weight weight, String text) {
    return new Finding(column, weight, text, Step.CONSTRAIN, List.of(), false, false, null, text);
  }

  /** Something that a person must remove before the statements of a step can run. */
  public static Finding obstacle(ColumnNeeds column, Weight weight, Step step, String text) {
    return new Finding(
        column,
        weight,
        "Before step %s: %s".formatted(step.number(), text),
        step,
        List.of(),
        true,
        false,
        null,
        text);
  }

  /** What is wrong, in one sentence without its full stop. */
  public String summary() {
    return text.split("\\. ", 2)[0];
  }

  /** The other sentences, with their full stops; empty if there are none. */
  public String details() {
    return (text + ".").substring(summary().length() + 1).strip();
  }

  public Finding correctedIn(Step due, List<Change> corrections) {
    return new Finding(
        column, weight, text, due, corrections, false, isOfNextColumn, stranded, remainder);
  }

  public Finding ofNextColumn() {
    return new Finding(column, weight, text, step, changes, isObstacle, true, stranded, remainder);
  }

  /** Returns this finding as that of a {@link #stranded} key. */
  Finding stranding(TableIndex key) {
    return new Finding(
        column, weight, text, step, changes, isObstacle, isOfNextColumn, key, remainder);
  }

  /** This finding with another {@link #remainder} than its whole text. */
  public Finding leaving(String rest) {
    return new Finding(
        column, weight, text, step, changes, isObstacle, isOfNextColumn, stranded, rest);
  }

  /** This finding without a {@link #remainder}. */
  public Finding settledByPause() {
    return leaving("");
  }

  /** This finding with the statement that drops its cause. */
  public Finding droppedIn(Step due, String statement) {
    return correctedIn(due, List.of(Change.statement(Change.Phase.CLEAR, statement)));
  }

  /**
   * Whether the finding's statements may run now. In WRITE, instances without Latchkey may still
   * run.
   */
  public boolean isDue() {
    return step == Step.PREPARE || column.isEncrypting();
  }

  /**
   * Whether the finding has statements, or must be read before the statements of other findings.
   */
  public boolean belongsToScript() {
    return isObstacle || !changes.isEmpty();
  }
}
