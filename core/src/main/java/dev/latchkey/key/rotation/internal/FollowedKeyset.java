package dev.latchkey.key.rotation.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.DeletedException;
import dev.latchkey.internal.NewerFormatException;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.document.internal.KeysetLoader;
import dev.latchkey.key.document.internal.KeysetReading;
import dev.latchkey.key.document.internal.RolledBackException;
import dev.latchkey.key.document.internal.UnopenedDocumentException;
import dev.latchkey.key.internal.KeyLife;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeysetStatus.Freshness;
import dev.latchkey.key.rotation.RotationRefusedException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One keyset as this instance follows it: reads it from the store and brings it into use. Only a
 * successor of what is held is used. Whatever else the store returns freezes the keyset until it
 * returns a successor again.
 */
final class FollowedKeyset {

  private static final Text KEEP_RUNNING =
      Text.of("DO NOT RESTART: the keys in memory stay in use, but a new process would lack them.");

  private final KeysetDefinition definition;
  private final KeysetLoader loader;
  private final KeysetRegistry registry;
  private final Clock clock;
  private final RotationEvents events;
  private final Consumer<Instant> storeTimes;
  private volatile @Nullable Held held;
  private volatile @Nullable KeysetSnapshot inUse;
  private volatile BiConsumer<KeysetSnapshot, KeysetMetadata> replaced = (before, next) -> {};
  private volatile @Nullable KekVersion wrappedBy;
  private volatile @Nullable Frozen frozen;
  private volatile boolean wasProven;

  /**
   * Why nothing is written: the store holds no successor of what is held, or none that can be read.
   *
   * @param reason in a few words
   * @param failure in full, with the fix
   */
  record Frozen(String reason, LatchkeyException failure) {}

  /**
   * @param clock this instance's clock
   * @param storeTimes receives the store's time of each response that is brought into use
   */
  FollowedKeyset(
      KeysetDefinition definition,
      KeysetLoader loader,
      KeysetRegistry registry,
      Clock clock,
      RotationEvents events,
      Consumer<Instant> storeTimes) {
    this.definition = definition;
    this.loader = loader;
    this.registry = registry;
    this.clock = clock;
    this.events = events;
    this.storeTimes = storeTimes;
    if (definition.template().isRawVariant()) {
      registry.useRawTemplate(definition.id().name());
    }
  }

  /** Calls a listener with the keys that were in use, and with what has replaced them. */
  void onReplaced(BiConsumer<KeysetSnapshot, KeysetMetadata> listener) {
    replaced = listener;
  }

  KeysetId id() {
    return definition.id();
  }

  /** What is held; available from startup on. */
  Held held() {
    if (held == null) {
      registry.absent().create(name());
    }
    return Objects.requireNonNull(held, "open() comes first");
  }

  /** What is held, except that no key comes back that this instance knew as destroyed. */
  KeysetSnapshot inUse() {
    if (inUse == null) {
      registry.absent().create(name());
    }
    return Objects.requireNonNull(inUse, "open() comes first");
  }

  KeysetMetadata metadata() {
    return held().snapshot().metadata();
  }

  long generation() {
    return held().snapshot().generation();
  }

  /** Approximately the time of the store's clock: for display, never for a decision. */
  Instant storeTime() {
    return held().storeTime(clock.instant());
  }

  Freshness freshness() {
    return held().freshness(clock.instant(), definition.maxStaleness());
  }

  /** Whether the store was not asked for this long although it answers, as in a paused process. */
  boolean isIdleFor(Duration time) {
    return held().sinceAnswer(clock.instant()).compareTo(time) > 0 && events.problem() == null;
  }

  /** The version of the key-encryption key that wrapped what is held, or null if unknown. */
  @Nullable KekVersion wrappedBy() {
    return wrappedBy;
  }

  @Nullable Frozen frozen() {
    return frozen;
  }

  /**
   * Loads the keyset for the first time.
   *
   * @return false if the store says that it never existed
   */
  boolean open() {
    Instant askedAt = clock.instant();
    Optional<KeysetReading> found = loader.load(id(), null);
    found.ifPresent(reading -> accept(reading, askedAt));
    return found.isPresent();
  }

  /**
   * Loads the newest generation, brings it into use, and reports the outcome. Never throws because
   * of the store.
   *
   * @param work runs the chores, only if that generation is proven to be the store's newest
   * @return false if the read or a chore failed
   */
  boolean refresh(Consumer<Chores> work) {
    registry.usage(name()).recordLastUses(clock.instant());
    Chores chores = new Chores(() -> frozen != null);
    Optional<LatchkeyException> failure = followWith(work, chores);
    if (chores.wereOvertaken()) {
      events.overtaken();
    }
    failure.ifPresent(events::failed);
    chores.throwUnexpected();
    if (failure.isEmpty() && frozen == null) { // only a response that is proven ends that
      events.succeeded();
    }
    reportFreshness();
    return failure.isEmpty();
  }

  private Optional<LatchkeyException> followWith(Consumer<Chores> work, Chores chores) {
    try {
      wasProven = follow().proved();
    } catch (LatchkeyException ex) {
      wasProven = false;
      return Optional.of(ex);
    }
    if (!wasProven) {
      return Optional.empty();
    }
    work.accept(chores);
    return Optional.ofNullable(frozen).map(Frozen::failure).or(chores::firstFailure);
  }

  /** Whether the last refresh has read the store's newest keys, whatever became of its chores. */
  boolean isConfirmed() {
    return wasProven && frozen == null && freshness().state() == Freshness.State.PROVEN;
  }

  private void reportFreshness() {
    events.freshness(freshness(), definition.maxStaleness());
  }

  /** Loads the newest generation and brings it into use. */
  KeysetReading follow() {
    Instant askedAt = clock.instant();
    KeysetReading newest = load();
    accept(newest, askedAt);
    return newest;
  }

  /**
   * The same, before a write.
   *
   * @throws StoreUnavailableException if the response is not proven to be the newest generation
   */
  void followProved() {
    if (!follow().proved()) {
      throw notProved();
    }
  }

  StoreUnavailableException notProved() {
    return new StoreUnavailableException(
        "%s returned a keyset that is not confirmed as current".formatted(location()),
        "Nothing was changed. Wait until the store's node has caught up with the active node, or"
            + " use another instance.");
  }

  /** Loads the newest generation, without using it. */
  KeysetReading load() {
    Held now = held;
    try {
      return loader
          .load(id(), now == null ? null : now.snapshot())
          .orElseThrow(() -> diverged("Keyset %s is gone from %s".formatted(name(), location())));
    } catch (NewerFormatException ex) {
      throw freeze(
          "the store holds a format that this version cannot read",
          String.valueOf(ex.getMessage()),
          Remedy.act(
              Text.of(
                  "DO NOT RESTART with this version: it cannot open the keyset. %s The keys in memory stay in use, and newer ones may be missing.",
                  ex.action())));
    } catch (DeletedException ex) {
      throw freeze(
          "the store has deleted the keyset",
          String.valueOf(ex.getMessage()),
          definition.access().owns()
              ? Remedy.act(Text.of("%s %s", KEEP_RUNNING, ex.action()))
              : askTheOwner());
    } catch (RolledBackException ex) {
      throw doesNotFollow(ex.generation());
    } catch (UnopenedDocumentException ex) {
      throw diverged(
          ex.getMessage()
              + ": it was changed, moved or rolled back, or is wrapped by another key-encryption key");
    }
  }

  /** Checks a response that is not brought into use. One that is not proven may only be late. */
  void freezeIfForked(KeysetReading answer) {
    KeysetSnapshot stored = answer.snapshot();
    if (answer.proved() && !stored.succeeds(held().snapshot())) {
      RotationRefusedException ignored = doesNotFollow(stored.generation());
    }
  }

  /** The same for a document that is not opened, which would take a request to the KMS. */
  void requireNoFork(StoredDocument stored, KeysetMetadata claimed) {
    if (stored.proved()
        && !held().snapshot().mayPrecede(claimed, stored.generation(), stored.createdAt())) {
      throw doesNotFollow(stored.generation());
    }
  }

  void requireNotFrozen() {
    Frozen now = frozen;
    if (now != null) {
      throw now.failure();
    }
  }

  private RotationRefusedException doesNotFollow(long generation) {
    return diverged(
        "%s holds generation %s of keyset %s, which does not follow generation %s in use: it was rolled back or replaced"
            .formatted(location(), generation, name(), generation()));
  }

  /** Starts using a response of the store. */
  void accept(KeysetReading answer, Instant askedAt) {
    KeysetReading reading = definition.access().owns() ? asConfigured(answer) : answer;
    KeysetSnapshot next = reading.snapshot();
    Held now = held;
    KeysetSnapshot before = now == null ? null : now.snapshot();
    if (before == null) {
      definition.requireFits(next.metadata(), location());
    } else if (!next.succeeds(before)) {
      throw doesNotFollow(next.generation());
    }
    storeTimes.accept(reading.readAt());
    KeysetSnapshot usedBefore = inUse;
    if (next != before) {
      use(next, usedBefore);
    }
    held = now == null ? Held.first(reading, askedAt) : now.followedBy(reading, askedAt);
    if (reading.proved()) {
      frozen = null;
    }
    if (next != before) {
      events.followed(
          usedBefore == null ? null : usedBefore.metadata(), inUse().metadata(), next.generation());
      followWrapping(reading.wrappedBy());
    }
    if (before == null) {
      reportFreshness();
      if (definition.template().isRawVariant()) {
        events.hasNoKeyIds(definition.template(), definition.policy().period() != null);
      }
    }
  }

  private void use(KeysetSnapshot next, @Nullable KeysetSnapshot before) {
    KeysetSnapshot used = before == null ? next : next.stillDestroyed(cameBack(next, before));
    registry.publish(name(), used);
    inUse = used;
    if (before != null) {
      replaced.accept(before, next.metadata());
    }
  }

  private static Set<Long> cameBack(KeysetSnapshot next, KeysetSnapshot before) {
    return next.metadata().keys().stream()
        .filter(KeyLife::isKept)
        .map(KeyMetadata::id)
        .filter(id -> before.metadata().state(id).orElse(null) == KeyState.DESTROYED)
        .collect(Collectors.toSet());
  }

  private void followWrapping(@Nullable KekVersion next) {
    KekVersion previous = wrappedBy;
    wrappedBy = next;
    if (next != null && previous != null && !next.equals(previous)) {
      events.rewrapped(next, previous);
    }
  }

  private KeysetReading asConfigured(KeysetReading answer) {
    return new KeysetReading(
        answer.snapshot().rejectCompromised(definition.policy().rejectCompromised()),
        answer.wrappedBy(),
        answer.readAt(),
        answer.size(),
        answer.provedAt());
  }

  private RotationRefusedException diverged(String what) {
    return freeze(
        "the store was rolled back or replaced",
        what,
        definition.access().owns()
            ? Remedy.act(
                    Text.of(
                        "%s Write them back from the instance that holds the newest keys.",
                        KEEP_RUNNING))
                .send(Request.restore())
            : askTheOwner());
  }

  private Remedy askTheOwner() {
    return Remedy.act(
        Text.of("%s Ask the operators of %s, its owner.", KEEP_RUNNING, definition.id().owner()));
  }

  /** Stops all writes: each one follows a response that was accepted, and this one was not. */
  private RotationRefusedException freeze(String reason, String what, Remedy remedy) {
    RotationRefusedException ex =
        remedy.failure(fix -> new RotationRefusedException(what, fix, null));
    frozen = new Frozen(reason, ex);
    return ex;
  }

  String location() {
    return loader.location(id());
  }

  private String name() {
    return definition.id().name();
  }
}
