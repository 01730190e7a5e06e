package dev.latchkey.key.rotation.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.rotation.KeysetStatus.NextStep;
import dev.latchkey.key.rotation.KeysetStatus.NextStep.Action;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.internal.FollowedKeyset.Frozen;
import dev.latchkey.key.rotation.internal.data.Inquiry;
import dev.latchkey.key.rotation.internal.data.KeysetData;
import dev.latchkey.key.rotation.internal.data.Verdict;
import dev.latchkey.key.rotation.internal.plan.ClockTrust;
import dev.latchkey.key.rotation.internal.plan.PromotionRule;
import dev.latchkey.key.rotation.internal.plan.RotationPlanner;
import dev.latchkey.key.rotation.internal.plan.Step;
import dev.latchkey.key.rotation.internal.remote.RemoteKeys;
import java.time.Instant;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Plans the steps of one keyset with what this instance knows, and takes those that are due. */
record KeysetSteps(
    KeysetDefinition definition,
    FollowedKeyset keyset,
    KeysetWriter writer,
    PromotionRule rule,
    PublicHalfPublisher publicHalf,
    SharedUsage usage,
    KeysetData data,
    ErasureSearch search,
    RemoteKeys remoteKeys,
    ClockTrust trust,
    RotationEvents events) {

  RotationPlanner planner(Instant storeNow) {
    boolean breaksOutputs = definition.template().family().outputsChange() && !outputsFollow();
    KeysetMetadata keys = publicHalf.metadata(storeNow);
    return new RotationPlanner(
        definition.template(),
        policy(),
        breaksOutputs,
        rule,
        keys,
        writer.size(),
        storeNow,
        trust,
        remoteKeys.unfit(),
        data.steps().staging(keys),
        remoteKeys.isEmergency());
  }

  /** The policy as it is configured, unless the keyset's data prevents or allows rotations. */
  RotationPolicy policy() {
    RotationPolicy policy = definition.policy();
    if (data.obstacleToRotating().isPresent()) {
      return policy.withPeriod(null);
    }
    return policy.period() == null && outputsFollow()
        ? policy.withPeriod(RotationPolicy.STANDARD_PERIOD)
        : policy;
  }

  /** Whether stored outputs are computed again after a rotation, as those of a blind index are. */
  private boolean outputsFollow() {
    return definition.template().family() == PrimitiveFamily.PRF
        && data.isReencrypted()
        && data.obstacleToRotating().isEmpty();
  }

  private Step next(Instant storeNow) {
    Set<Long> staying = new HashSet<>(data.keysThatStay());
    staying.addAll(search.waiting());
    Step next = planner(storeNow).next(operations(), staying);
    Optional<Step.Block> obstacle =
        next.endsUse()
            ? data.obstacleToEnding(Objects.requireNonNull(next.key()))
            : next.action() == Action.NONE ? data.obstacleToRotating() : Optional.empty();
    boolean hasOwnReason = next.block() != null && next.action() != Action.NONE;
    return hasOwnReason ? next : obstacle.map(next::blocked).orElse(next);
  }

  private long operations() {
    return usage.atLeast(keyset.metadata().active().id());
  }

  /** What an operator has to fix before a keyset with next columns rotates. */
  Optional<Problem> attention() {
    RotationPlanner planner = planner(keyset.storeTime());
    return data.steps().attention(planner.metadata(), planner.isHeldBack(operations()));
  }

  /** Announces the spare of a compromised keyset whose steps no action waits for. */
  void announce() {
    if (data.rotatesInSteps() && rule.needsAnnouncement(keyset.metadata(), keyset.generation())) {
      writer.write(editor -> {});
    }
  }

  /** Has the data checked for a step whose wait was over at the last read. */
  void prepare(Inquiry inquiry) {
    RotationPlanner planner = planner(keyset.held().reading().readAt());
    if (planner.awaitsData(operations())) {
      data.steps().prepare(planner.metadata(), planner.staging(), inquiry);
    } else {
      data.steps().rest();
      if (data.obstacleToStep().isPresent() && planner.isHeldBack(operations())) {
        Verdict ignored = inquiry.mayRotate(); // the status shows whether the obstacle is gone
      }
    }
  }

  /** Whether a key should no longer decrypt, because its time is over or it is compromised. */
  boolean awaitsCount() {
    Instant now = keyset.storeTime();
    Step next = next(now);
    return (next.endsUse() && next.isDue(now))
        || keyset.metadata().keys().stream().anyMatch(key -> key.state() == KeyState.COMPROMISED);
  }

  boolean isDue(Instant storeNow) {
    return next(storeNow).isDue(storeNow);
  }

  /** Returns whether a step is due that brings a new key into use, and so needs no count. */
  boolean isRotationDue() {
    Instant now = keyset.storeTime();
    Step next = next(now);
    return next.isDue(now) && !next.endsUse();
  }

  boolean awaitsData() {
    return planner(keyset.storeTime()).awaitsData(operations());
  }

  /** The next step, as the status shows it. */
  NextStep shown() {
    NextStep next = next(keyset.storeTime()).shown();
    Frozen frozen = keyset.frozen();
    if (frozen != null) {
      return next.blocked(frozen.reason() + ": nothing is written");
    }
    if (!keyset.held().reading().proved()) {
      return next.blocked("the last read is not confirmed as current");
    }
    if (next.action() == Action.PROMOTE && publicHalf.lacksSpare()) {
      return next.blocked("other applications cannot read the next public key yet");
    }
    return next;
  }

  /**
   * Takes the first step that is due as of the last read, and that no reference to its key
   * prevents. The public half is checked before a step and published after it. A destruction is
   * only recorded as requested: it takes its own time, and nothing else waits for it. What {@link
   * #supplySpare()} has failed to do is not tried again.
   */
  void takeDue(Inquiry inquiry) {
    Instant storeNow = keyset.held().reading().readAt();
    if (isDue(storeNow) || !publicHalf.wasIntactRecently()) {
      publicHalf.tryToFollow();
    }
    for (int key = keyset.metadata().keys().size(); key > 0; key--) {
      Step step = next(storeNow);
      if (!step.isDue(storeNow)
          || supplyOfSpare().filter(it -> it.action() == step.action()).isPresent()) {
        return;
      }
      Verdict verdict = verdictOn(step, inquiry);
      if (verdict.isPostponed()) {
        return;
      }
      if (verdict.isYes()) {
        takeAndPublish(step);
        return;
      }
    }
  }

  /** Supplies a spare that can be promoted, so that the next step need not wait for that. */
  void supplySpare() {
    supplyOfSpare().ifPresent(this::takeAndPublish);
  }

  private Optional<Step> supplyOfSpare() {
    return remoteKeys.unfit().isEmpty() && !remoteKeys.isEmergency()
        ? Optional.empty()
        : planner(keyset.held().reading().readAt()).replacementOfSpare();
  }

  /** Replaces an active key that is marked as compromised, without waiting for other instances. */
  void forceReplacement() {
    planner(keyset.held().reading().readAt()).forcedReplacement().ifPresent(this::takeAndPublish);
  }

  private void takeAndPublish(Step step) {
    take(step);
    publicHalf.tryToFollow();
  }

  void rewrap() {
    writer.rewrap();
    data.steps().proceed();
  }

  void take(Step step) {
    try {
      if (step.promotes()) {
        remoteKeys.proveSpare();
      }
      if (step.promotes() && !keyset.metadata().active().compromised()) {
        writer.writeInFull(step.change());
      } else {
        writer.write(step.change());
      }
      data.steps().proceed();
    } catch (WriteConflictException ex) {
      throw ex; // another instance was first, perhaps with the same step
    } catch (LatchkeyException ex) {
      if (step.promotes()) {
        events.rotationFailed();
      }
      throw ex;
    }
  }

  private Verdict verdictOn(Step step, Inquiry inquiry) {
    if (step.endsUse()) {
      long key = Objects.requireNonNull(step.key());
      Verdict counted = inquiry.mayEnd(key);
      return counted.isYes() && step.action() == Action.DESTROY ? search.mayBegin(key) : counted;
    }
    boolean movesNextColumn = step.action() == Action.ADD_SPARE && !data.pairs().isEmpty();
    return step.promotes() || movesNextColumn ? inquiry.mayRotate() : Verdict.YES;
  }
}
