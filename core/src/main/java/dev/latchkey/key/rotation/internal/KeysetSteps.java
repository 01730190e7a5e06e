package dev.latchkey.key.rotation.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.internal.DurationText;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeyUsage;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.KeysetStatus.NextStep.Action;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.key.rotation.internal.DataChecks.Findings;
import dev.latchkey.key.rotation.internal.data.DataReencryption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Takes the steps of one keyset: those that are due, and those that an operator requests. */
final class KeysetSteps {

  /** How often one request is tried if other instances write at the same time. */
  private static final int ATTEMPTS = 5;

  private static final Set<KeyAction> ENDS_USE =
      Set.of(KeyAction.DISABLE, KeyAction.SCHEDULE_DESTROY, KeyAction.DESTROY);

  private final FollowedKeyset keyset;
  private final PublicHalfPublisher publicHalf;
  private final SharedUsage usage;
  private final DataChecks data;
  private final KeyDestroyer destroyer;
  private final OldGenerations oldGenerations;
  private final Rewrapper rewrapper;
  private final Restorer restorer;
  private final Duration recentUse;

  /**
   * @param recentUse how long after its last use a key is not disabled or scheduled without force
   */
  KeysetSteps(
      FollowedKeyset keyset,
      PublicHalfPublisher publicHalf,
      SharedUsage usage,
      DataChecks data,
      KeyDestroyer destroyer,
      OldGenerations oldGenerations,
      Rewrapper rewrapper,
      Duration recentUse) {
    this.keyset = keyset;
    this.publicHalf = publicHalf;
    this.usage = usage;
    this.data = data;
    this.destroyer = destroyer;
    this.oldGenerations = oldGenerations;
    this.rewrapper = rewrapper;
    this.restorer = new Restorer(keyset);
    this.recentUse = recentUse;
  }

  Step next(Instant storeNow) {
    Step next =
        planner(storeNow)
            .next(usage.atLeast(keyset.metadata().active().id()), data.references().found());
    Optional<Step.Block> obstacle =
        next.endsUse()
            ? data.registered().gap()
            : next.action() == Action.NONE ? data.uniqueness().obstacle() : Optional.empty();
    return next.block() != null ? next : obstacle.map(next::blocked).orElse(next);
  }

  /** The keyset as it is configured, unless a unique index prevents its rotation. */
  KeysetDefinition definition() {
    return data.uniqueness().obstacle().isPresent()
        ? keyset.definition().withFixedOutputs()
        : keyset.definition();
  }

  /**
   * Asks the databases until a step that is due can be taken. Needs no lock, and writes nothing.
   *
   * @return what allows that step; empty if there is none
   */
  Optional<Findings> prepare(Instant storeNow) {
    if (data.uniqueness().isOutdated()) {
      return Optional.of(data.askForUniqueness());
    }
    for (int key = keyset.metadata().keys().size(); key > 0; key--) {
      Step step = next(storeNow);
      if (step.isDue(storeNow) && step.promotes()) {
        return Optional.of(data.askForUniqueness());
      }
      Optional<Findings> counted =
          (step.isDue(storeNow) && step.endsUse()
                  ? Optional.ofNullable(step.key())
                  : destroyer.uncounted(keyset.now()))
              .map(data::count);
      if (counted.isEmpty() || counted.get().needed() == null) {
        return counted;
      }
    }
    return Optional.empty();
  }

  /** The same for a request. */
  Findings prepare(KeyAction action, @Nullable Long key, boolean force) {
    if (!keyset.definition().access().owns()) {
      return Findings.ASK;
    }
    if (action == KeyAction.ROTATE && !force) {
      return data.askForUniqueness().orAsk();
    }
    if (key != null && ENDS_USE.contains(action)) {
      Step dryRun =
          planner(keyset.held().storeTime(keyset.now()))
              .requested(action, key, force, id -> Optional.empty(), id -> Optional.empty());
      if (dryRun.block() == null
          && keyset.metadata().state(key).orElse(null) != KeyState.DESTROYED) {
        return data.count(key).orAsk();
      }
    }
    return Findings.ASK;
  }

  private RotationPlanner planner(Instant storeNow) {
    return new RotationPlanner(
        definition(),
        publicHalf.metadata(storeNow),
        keyset.size(),
        storeNow,
        keyset.trust(),
        key -> keyset.repository().noticeableSince(keyset.definition().id(), key));
  }

  /**
   * Takes the first step that is due and that no reference to its key prevents. A destruction is
   * only recorded as requested: it takes its own time, and nothing else waits for it.
   *
   * @return whether there was one
   */
  boolean takeDue(Instant storeNow, Findings findings) {
    for (int key = keyset.metadata().keys().size(); key > 0; key--) {
      Step step = next(storeNow);
      if (!step.isDue(storeNow)) {
        return false;
      }
      if (step.endsUse() && !data.canTell(Objects.requireNonNull(step.key()), findings)) {
        return false;
      }
      if (isAllowed(step, findings)) {
        take(step);
        return true;
      }
    }
    return false;
  }

  private boolean isAllowed(Step step, Findings findings) {
    return step.endsUse()
        ? data.needFor(Objects.requireNonNull(step.key()), findings).isEmpty()
        : !step.promotes() || data.allowsRotation(findings);
  }

  private void take(Step step) {
    try {
      if (step.promotes() && !keyset.metadata().active().compromised()) {
        keyset.writeInFull(step.change());
      } else {
        keyset.write(step.change());
      }
    } catch (WriteConflictException ex) {
      throw ex; // another instance was first, perhaps with the same step
    } catch (LatchkeyException ex) {
      if (step.promotes()) {
        keyset.events().rotationFailed();
      }
      throw ex;
    }
  }

  /**
   * Performs what an operator requests.
   *
   * @see Rotator#perform(KeyAction, Long, boolean, String)
   */
  Optional<String> perform(
      KeyAction action, @Nullable Long key, boolean force, String by, Findings findings) {
    requireOwned(action);
    if (action == KeyAction.FORGET) {
      forget(null, by);
    }
    if (action == KeyAction.REENCRYPT) {
      reencrypt(by);
      return Optional.empty();
    }
    Optional<String> note;
    if (action == KeyAction.RESTORE) {
      note = restorer.restore(force);
      data.registered().exchange(); // the backup may lack names, too
    } else {
      keyset.followProved();
      publishIfPossible();
      if (action == KeyAction.REWRAP) {
        lookForNewestVersion();
      }
      if (action == KeyAction.ROTATE && !force) {
        boolean ignored = data.allowsRotation(findings); // the planner sees the result
      }
      note = performOnNewest(action, key, force, by, findings);
      if (action == KeyAction.REWRAP) {
        rewrapper.rewrappedByOperator();
      }
    }
    publishIfPossible();
    if (action == KeyAction.COMPROMISE) {
      followOldGenerations();
    }
    return note;
  }

  private void lookForNewestVersion() {
    try {
      rewrapper.look();
    } catch (LatchkeyException ex) {
      rewrapper.failed(ex);
      throw ex;
    }
  }

  void forget(@Nullable String name, String by) {
    requireOwned(KeyAction.FORGET);
    data.registered().forget(name, by);
  }

  void reencryptWith(DataReencryption reencryption) {
    if (keyset.definition().template().family() == PrimitiveFamily.PRF) {
      keyset.outputsFollow();
    }
    data.reencryptWith(reencryption);
  }

  KeysetStatus.@Nullable Reencryption reencryption() {
    DataReencryption registered = data.reencryption();
    return registered == null ? null : registered.status();
  }

  private void reencrypt(String by) {
    DataReencryption registered = data.reencryption();
    if (registered == null) {
      throw new RotationRefusedException(
          "Keyset %s: no stored data is registered for re-encryption"
              .formatted(keyset.definition().id().name()),
          "Add dev.latchkey:latchkey-reencryption, and declare a bean of type Reencryption for each"
              + " column that is encrypted with the keyset.",
          null);
    }
    registered.start(by);
  }

  private Optional<String> performOnNewest(
      KeyAction action, @Nullable Long key, boolean force, String by, Findings findings) {
    long active = keyset.metadata().active().id();
    for (int attempt = 1; ; attempt++) {
      Step step =
          planner(keyset.held().reading().readAt())
              .requested(action, key, force, id -> data.needFor(id, findings), this::recentUse);
      Step.Block block =
          step.promotes() ? data.uniqueness().obstacle().orElse(step.block()) : step.block();
      if (block != null && !(force && block.overridable())) {
        throw keyset.refused(block);
      }
      try {
        if (action == KeyAction.DESTROY) {
          if (force && attempt == 1) {
            keyset.events().destructionForced(Objects.requireNonNull(key));
          }
          destroyer.destroy(Objects.requireNonNull(key), by, force, findings); // logs itself
        } else {
          take(step);
          keyset.events().performed(action, key, force);
        }
        return Optional.ofNullable(block)
            .map(it -> keyset.refused(it).getMessage())
            .or(() -> risk(action, key));
      } catch (WriteConflictException ex) {
        if (attempt == ATTEMPTS) {
          throw ex;
        }
        keyset.followProved();
        if (action == KeyAction.ROTATE && keyset.metadata().active().id() != active) {
          return Optional.empty(); // another instance did what was requested
        }
      }
    }
  }

  /**
   * What this instance decrypted or verified with a key, if it did so recently. No count of
   * references finds what is stored elsewhere, such as a cookie.
   */
  private Optional<Step.Block> recentUse(long key) {
    Instant now = keyset.now();
    usage.counters().recordLastUses(now);
    Instant last = used(key).lastProcessed();
    return last == null || !last.isAfter(now.minus(recentUse))
        ? Optional.empty()
        : Optional.of(
            new Step.Block(
                uses(key),
                ("Replace what still needs the key, and wait until it is unused for %s."
                        + " With \"force\": true, the key ends"
                        + " anyway, and what needs it fails until you undo the action.")
                    .formatted(DurationText.of(recentUse)),
                last.plus(recentUse),
                true));
  }

  /** What an operator should know who ended the use of a key: others may still need it. */
  private Optional<String> risk(KeyAction action, @Nullable Long key) {
    boolean endsUse = action == KeyAction.DISABLE || action == KeyAction.SCHEDULE_DESTROY;
    boolean counted = data.references().areCounted();
    if (key == null || !endsUse || (counted && isKnownToBeUnused(key))) {
      return Optional.empty();
    }
    String found =
        counted
            ? "no references to key %s were found, but".formatted(key)
            : "references to key %s are not counted, and".formatted(key);
    return Optional.of(
        "Keyset %s: %s other instances may use it; %s"
            .formatted(keyset.definition().id().name(), found, uses(key)));
  }

  private boolean isKnownToBeUnused(long key) {
    return keyset.countsUsesOf(key) && used(key).lastProcessed() == null;
  }

  private String uses(long key) {
    if (!keyset.countsUsesOf(key)) {
      return "its uses on this instance are not counted, since its output carries no key ID";
    }
    KeyUsage used = used(key);
    return used.lastProcessed() == null
        ? "this instance has not decrypted or verified with it since startup"
        : "this instance has decrypted or verified %s times with key %s, the last time at about %s"
            .formatted(
                used.processedCount(), key, used.lastProcessed().truncatedTo(ChronoUnit.SECONDS));
  }

  private KeyUsage used(long key) {
    return usage.counters().usage().getOrDefault(key, KeyUsage.NONE);
  }

  private void requireOwned(KeyAction action) {
    KeysetDefinition definition = keyset.definition();
    if (!definition.access().owns()) {
      String owner = definition.id().owner();
      throw new RotationRefusedException(
          "Keyset %s belongs to %s: this application only reads it"
              .formatted(definition.id().name(), owner),
          "Request '%s' at the rotation endpoint of %s.".formatted(action.text(), owner),
          null);
    }
  }

  /** The compromise is recorded: a failure is shown, and the next refresh tries again. */
  private void followOldGenerations() {
    try {
      oldGenerations.follow();
    } catch (LatchkeyException ex) {
      keyset.events().failed(ex);
    }
  }

  /** A request must not fail because of the public half: the next refresh publishes it. */
  private void publishIfPossible() {
    LatchkeyException failure = publicHalf.tryToFollow();
    if (failure != null) {
      keyset.events().failed(failure);
    }
  }
}
