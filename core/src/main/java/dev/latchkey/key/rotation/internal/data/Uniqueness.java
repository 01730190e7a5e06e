package dev.latchkey.key.rotation.internal.data;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.document.internal.ReferenceNames.Kind;
import dev.latchkey.key.rotation.internal.plan.Step.Block;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Knows whether a unique constraint relies on equal outputs of a keyset. After a rotation, such a
 * constraint accepts a value a second time, so the keyset rotates only by force. A column that
 * cannot be asked is treated like a unique one.
 */
final class Uniqueness {

  private static final ProblemKind UNIQUENESS_UNKNOWN = ProblemKind.warning("uniqueness-unknown");

  private static final String RESUME =
      "resume them only when \"reencrypt\" is complete with the new key and no row has failed."
          + " The run waits until all instances have followed, and checks the rows again";

  private static final String FORCE =
      "To rotate anyway, pause writes to the indexed columns, rotate with \"force\": true, and "
          + RESUME
          + ".";

  private static final String RISK =
      "until \"reencrypt\" is complete, a unique index accepts duplicates of the values in older"
          + " rows. Keep writes paused, and "
          + RESUME;

  private final PrimitiveFamily family;
  private final References references;
  private final RegisteredData registered;
  private final Clock clock;
  private volatile @Nullable Answer answer;

  private record Answer(@Nullable Block block, Validity validity) {}

  Uniqueness(
      PrimitiveFamily family, References references, RegisteredData registered, Clock clock) {
    this.family = family;
    this.references = references;
    this.registered = registered;
    this.clock = clock;
  }

  /** Whether outputs of the keyset change with its key. */
  boolean matters() {
    return family.outputsChange();
  }

  /** Whether this instance has a column to ask about. */
  boolean hasColumns() {
    return matters() && references.listed().values().stream().anyMatch(it -> it.unique() != null);
  }

  /** Whether to ask, although no rotation is due. */
  boolean isOutdated() {
    Answer last = answer;
    return hasColumns()
        && (last == null || (last.block() != null && !last.validity().holdsAt(clock.instant())));
  }

  /** Asks the databases, if that matters. */
  void ask() {
    if (!hasColumns()) {
      return;
    }
    Block unique = null;
    Block unknown = null;
    for (Map.Entry<String, ReferenceSource> each : references.listed().entrySet()) {
      BooleanSupplier database = each.getValue().unique();
      try {
        if (database != null) {
          boolean isUnique = database.getAsBoolean();
          registered.isUnique(each.getKey(), isUnique);
          unique = isUnique ? unique(each.getKey()) : unique;
        }
      } catch (RuntimeException ex) {
        unknown = References.failure(unknown(each.getKey()), ex);
      }
    }
    Answer last = answer;
    Instant now = clock.instant();
    answer =
        unique == null && unknown != null
            ? new Answer(unknown, Validity.failed(now, last == null ? null : last.validity()))
            : new Answer(unique, Validity.answered(now));
  }

  /** What prevents a rotation without force, as far as this instance has asked and read. */
  Optional<Block> obstacle() {
    if (!matters()) {
      return Optional.empty();
    }
    Answer last = answer;
    return Optional.ofNullable(last == null ? null : last.block())
        .or(this::elsewhere)
        .or(this::unlisted)
        .map(block -> new Block(block.reason(), (block.fix() + " " + FORCE).strip(), null, RISK));
  }

  /** What a forced rotation needs. A constraint may be newer than the last query. */
  Optional<String> precaution() {
    String pause = "pause writes to the indexed columns first, and " + RESUME + ".";
    if (obstacle().isPresent()) {
      return Optional.of("A unique index accepts duplicates after a rotation, so " + pause);
    }
    return hasColumns() ? Optional.of("If an index is unique, " + pause) : Optional.empty();
  }

  /**
   * A column that was not unique may have become so, which only an instance with it can determine.
   */
  private Optional<Block> elsewhere() {
    return registered.missing().entrySet().stream()
        .filter(each -> each.getValue() != Kind.COUNTED)
        .max(Map.Entry.comparingByValue())
        .map(
            each ->
                each.getValue() == Kind.UNIQUE
                    ? unique(each.getKey())
                    : new Block(unknown(each.getKey()), "Use an instance that has that data."));
  }

  /** Under a policy that denies the list of names, an instance goes by its own columns. */
  private Optional<Block> unlisted() {
    LatchkeyException failure = registered.failure();
    return failure == null || (hasColumns() && !(failure instanceof StoreUnavailableException))
        ? Optional.empty()
        : Optional.of(
            References.failure(
                "it is unknown whether the keyset's data has a unique index", failure));
  }

  /** What an operator should know: a unique index is not a fault, a failed query is. */
  Optional<Problem> attention() {
    return Optional.ofNullable(answer)
        .filter(it -> it.validity().isFailure())
        .map(Answer::block)
        .map(it -> "does not rotate automatically: %s. %s".formatted(it.reason(), it.fix()))
        .map(UNIQUENESS_UNKNOWN::problem);
  }

  private static Block unique(String name) {
    return new Block(
        "%s have a unique index, which accepts duplicates after a rotation".formatted(name), "");
  }

  private static String unknown(String name) {
    return "it is unknown whether %s have a unique index".formatted(name);
  }
}
