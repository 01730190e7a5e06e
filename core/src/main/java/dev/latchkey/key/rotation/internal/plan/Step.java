package dev.latchkey.key.rotation.internal.plan;

import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Subject;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.rotation.KeysetStatus.NextStep;
import dev.latchkey.key.rotation.RotationRefusedException;
import java.time.Instant;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A change of a keyset, whether due automatically or requested.
 *
 * @param action what it is called if it can be due automatically; {@code NONE} otherwise
 * @param key the id of the key that it concerns, or null
 * @param at when it is due, by the store's clock; null if it is never due
 * @param block what prevents it, or null
 * @param change what it does to the keyset
 */
public record Step(
    NextStep.Action action,
    @Nullable Long key,
    @Nullable Instant at,
    @Nullable Block block,
    Consumer<KeysetEditor> change) {

  /** Nothing happens until an operator requests it. */
  static final Step NONE = new Step(NextStep.Action.NONE, null, null, null, editor -> {});

  static Step requested(Consumer<KeysetEditor> change) {
    return new Step(NextStep.Action.NONE, null, null, null, change);
  }

  static Step refused(Block block) {
    return requested(editor -> {}).blocked(block);
  }

  public Step blocked(Block by) {
    return new Step(action, key, at, by, change);
  }

  public boolean isDue(Instant storeNow) {
    return shown().isDue(storeNow);
  }

  /** Whether its key can do less afterwards, so that what it still protects must be counted. */
  public boolean endsUse() {
    return switch (action) {
      case DISABLE, SCHEDULE_DESTROY, DESTROY -> true;
      case PROMOTE, ADD_SPARE, CORRECT_TIMES, NONE -> false;
    };
  }

  public boolean promotes() {
    return action == NextStep.Action.PROMOTE;
  }

  public NextStep shown() {
    return new NextStep(action, key, at, block == null ? null : block.reason());
  }

  /**
   * What prevents a step.
   *
   * @param finding the reason, with its details
   * @param remedy what an operator can do
   * @param until when it ends, by the store's clock; null if it does not
   * @param risk what can happen if force overrides it; null if data could be lost, so that force
   *     does not
   */
  public record Block(Text finding, Remedy remedy, @Nullable Instant until, @Nullable String risk) {

    public Block(String reason, Remedy remedy, @Nullable Instant until, @Nullable String risk) {
      this(Text.valueOf(reason), remedy, until, risk);
    }

    public Block(Text finding, Remedy remedy) {
      this(finding, remedy, null, null);
    }

    public Block(String reason, Text fix, @Nullable Instant until, @Nullable String risk) {
      this(reason, Remedy.act(fix), until, risk);
    }

    public Block(String reason, String fix, @Nullable Instant until, @Nullable String risk) {
      this(reason, Text.valueOf(fix), until, risk);
    }

    public Block(String reason, Remedy remedy) {
      this(reason, remedy, null, null);
    }

    public String reason() {
      return finding.toString();
    }

    /** The remedy as the endpoint shows it. */
    public String fix() {
      return remedy.toString();
    }

    /** The remedy, followed by a further sentence. */
    public Remedy remedyAnd(Text more) {
      return remedy.withText(text -> text.then(more));
    }

    /** Whether force overrides it. */
    public boolean overridable() {
      return risk != null;
    }

    /** A block that only a change of the keyset removes. */
    public Block(String reason, String fix) {
      this(reason, fix, null, null);
    }

    /** The response to a request that it prevents. */
    public RotationRefusedException refusal(KeysetId keyset) {
      Text message = Subject.keyset(keyset.name()).before(finding);
      return message.attachTo(
          remedy.failure(fix -> new RotationRefusedException(message.toString(), fix, until)));
    }
  }
}
