package dev.latchkey.key.rotation.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.DurationText;
import dev.latchkey.key.KeyDestruction;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.KeysetStatus.Freshness;
import dev.latchkey.key.rotation.KeysetStatus.OpenDestruction;
import dev.latchkey.key.rotation.RotationEvent;
import dev.latchkey.key.rotation.RotationEvent.KeyCompromised;
import dev.latchkey.key.rotation.RotationEvent.KeyDestroyed;
import dev.latchkey.key.rotation.RotationEvent.KeyStateChanged;
import dev.latchkey.key.rotation.RotationEvent.KeyUsageLimitApproaching;
import dev.latchkey.key.rotation.RotationEvent.KeysetCreated;
import dev.latchkey.key.rotation.RotationEvent.KeysetFreshnessChanged;
import dev.latchkey.key.rotation.RotationEvent.KeysetRefreshFailed;
import dev.latchkey.key.rotation.RotationEvent.KeysetRefreshRecovered;
import dev.latchkey.key.rotation.RotationEvent.KeysetRestored;
import dev.latchkey.key.rotation.RotationEvent.KeysetRewrapped;
import dev.latchkey.key.rotation.RotationEvent.KeysetRotated;
import dev.latchkey.key.rotation.RotationEvent.PublicHalfChanged;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs what happens to one keyset, publishes it as events and counts it. */
final class RotationEvents {

  private static final Logger logger = LoggerFactory.getLogger(RotationEvents.class);

  private final KeysetId keyset;
  private final Consumer<? super RotationEvent> listener;

  private final LongAdder refreshes = new LongAdder();
  private final LongAdder failures = new LongAdder();
  private final LongAdder rotations = new LongAdder();
  private final LongAdder failedRotations = new LongAdder();
  private final LongAdder rewraps = new LongAdder();

  private final Set<Long> overdueKeys = ConcurrentHashMap.newKeySet();

  private volatile @Nullable LatchkeyException problem;
  private @Nullable KeysetMetadata erasedIn;
  private volatile @Nullable String usageProblem;
  private volatile @Nullable Long keyNearLimit;
  private volatile Freshness.State freshness = Freshness.State.PROVEN;

  RotationEvents(KeysetId keyset, Consumer<? super RotationEvent> listener) {
    this.keyset = keyset;
    this.listener = listener;
  }

  /** Why the last attempt to read or rotate failed, or null if it succeeded. */
  @Nullable LatchkeyException problem() {
    return problem;
  }

  KeysetStatus.Counts counts() {
    return new KeysetStatus.Counts(
        refreshes.sum(), failures.sum(), rotations.sum(), failedRotations.sum(), rewraps.sum());
  }

  void created(KeysetMetadata first, String location) {
    long active = first.active().id();
    logger.info(
        "Keyset {}: created with active key {}, and saved in the store under the internal name {}",
        keyset.name(),
        active,
        location);
    listener.accept(new KeysetCreated(keyset, active));
  }

  void hasNoKeyIds(KeysetTemplate template, boolean rotates) {
    logger.warn(
        "Keyset {}: output of {} carries no key ID, so that each older key slows down every call."
            + " {}; prefer {}{}",
        keyset.name(),
        template.name(),
        rotates ? "It rotates anyway" : "It does not rotate automatically",
        template.name().replace("_RAW", ""),
        template.family() == PrimitiveFamily.SIGNATURE
            ? ", unless a receiver verifies without Tink"
            : "");
  }

  void followed(@Nullable KeysetMetadata before, KeysetMetadata next, long generation) {
    logger.debug("Keyset {}: using generation {}", keyset.name(), generation);
    if (before == null) {
      return;
    }
    long active = next.active().id();
    long previous = before.active().id();
    if (active != previous) {
      rotations.increment();
      logger.info("Keyset {}: rotated to key {} (previous {})", keyset.name(), active, previous);
      listener.accept(new KeysetRotated(keyset, active, previous));
    }
    for (KeyMetadata key : next.keys()) {
      Optional<KeyMetadata> earlier = before.find(key.id());
      KeyState from = earlier.map(KeyMetadata::state).orElse(null);
      if (from != key.state() && !before.isErased(key.id())) {
        logIfUnusable(key);
        listener.accept(new KeyStateChanged(keyset, key.id(), from, key.state()));
      }
      if (key.compromised() && earlier.filter(KeyMetadata::compromised).isEmpty()) {
        compromised(key);
      }
    }
    before.keys().stream()
        .filter(key -> key.state() != KeyState.DESTROYED)
        .filter(key -> next.destroyed().contains(key.id()))
        .forEach(
            key ->
                listener.accept(
                    new KeyStateChanged(keyset, key.id(), key.state(), KeyState.DESTROYED)));
    if (next.restores() > before.restores()) {
      logger.warn(
          "Keyset {}: restored from the memory of an instance as generation {}",
          keyset.name(),
          generation);
      listener.accept(new KeysetRestored(keyset, generation));
    }
  }

  /** Also a schedule takes these steps, and then no request is in the log. */
  private void logIfUnusable(KeyMetadata key) {
    if (key.state() == KeyState.DISABLED) {
      logger.info("Keyset {}: key {} is disabled", keyset.name(), key.id());
    } else if (key.state() == KeyState.DESTROY_SCHEDULED) {
      logger.info(
          "Keyset {}: key {} is scheduled for destruction (schedule-destroy); cancel-destroy keeps it",
          keyset.name(),
          key.id());
    }
  }

  /** Logs once for each key that data keeps it past its {@code decrypt-for}. */
  void checkedData(KeysetStatus status) {
    for (KeyMetadata key : status.metadata().keys()) {
      Optional<String> data = OverdueKeys.keptBy(key, status);
      if (data.isPresent() && overdueKeys.add(key.id())) {
        logger.warn(
            "Keyset {}: key {} still decrypts, because {}", keyset.name(), key.id(), data.get());
      }
    }
  }

  private void compromised(KeyMetadata key) {
    boolean active = key.state() == KeyState.ACTIVE;
    logger.info(
        "Keyset {}: key {} is marked as compromised{}",
        keyset.name(),
        key.id(),
        active ? " and stays in use until another key can replace it" : "");
    listener.accept(new KeyCompromised(keyset, key.id(), active));
  }

  /**
   * Reports the keys that were erased since the previous call.
   *
   * @param moved keys whose receipts are stored outside of the keyset's document
   */
  void erased(KeysetMetadata now, List<KeyMetadata> moved) {
    KeysetMetadata before = erasedIn;
    if (before != null && before != now) {
      Stream.concat(moved.stream(), now.keys().stream())
          .filter(key -> now.isErased(key.id()) && !before.isErased(key.id()))
          .forEach(this::destroyed);
    }
    erasedIn = now;
  }

  private void destroyed(KeyMetadata key) {
    KeyDestruction destruction = key.destruction();
    if (destruction == null || destruction.receipt() == null) {
      return; // destroyed before it was imported
    }
    logger.info(
        "Keyset {}: destroyed key {}. {}",
        keyset.name(),
        key.id(),
        String.join(" ", destruction.receipt().evidence()));
    listener.accept(new KeyDestroyed(keyset, key.id(), destruction.by(), destruction.receipt()));
  }

  void historyUnsaved(LatchkeyException ex) {
    logger.warn(
        "Keyset {}: its keys have changed, but its history lacks that. {}",
        keyset.name(),
        text(ex));
  }

  void receiptsRemain(LatchkeyException ex) {
    logger.warn(
        "Keyset {}: receipts of destroyed keys stay in its document, which grows with"
            + " each receipt. {}",
        keyset.name(),
        text(ex));
  }

  void destructionWaits(long key, OpenDestruction destruction) {
    logger.debug(
        "Keyset {}: the destruction of key {} is waiting. {}. {}",
        keyset.name(),
        key,
        destruction.reason(),
        destruction.fix());
  }

  void receiptsUnknown(LatchkeyException ex) {
    logger.debug(
        "Keyset {}: could not read receipts of destroyed keys: {}", keyset.name(), ex.getMessage());
  }

  void rewrapped(KekVersion version, KekVersion previous) {
    rewraps.increment();
    logger.info("Keyset {}: wrapped by {} (previous {})", keyset.name(), version, previous);
    listener.accept(new KeysetRewrapped(keyset, version, previous));
  }

  void rewrapFailed(String text) {
    logger.debug("Keyset {}: the check of its key-encryption key failed. {}", keyset.name(), text);
  }

  void overtaken() {
    logger.debug(
        "Keyset {}: another instance changed the keyset first; reading its change at the"
            + " next refresh",
        keyset.name());
  }

  void performed(KeyAction action, @Nullable Long key, boolean forced) {
    logger.info(
        "Keyset {}: performed the action {}{}{}",
        keyset.name(),
        action.text(),
        key == null ? "" : " on key " + key,
        forced ? " (forced)" : "");
  }

  /** The note of a restore that has no caller to receive it. */
  void restoredWith(String note) {
    logger.warn("Keyset {}: restored, but {}", keyset.name(), note);
  }

  void destructionForced(long key) {
    logger.info("Keyset {}: requested destroy on {} (forced)", keyset.name(), key);
  }

  /** A promotion could not be written. Its exception is reported elsewhere. */
  void rotationFailed() {
    failedRotations.increment();
  }

  static String text(LatchkeyException ex) {
    return ex.getMessage() + ". " + ex.action();
  }

  void failed(LatchkeyException ex) {
    String text = text(ex);
    LatchkeyException before = problem;
    if (before == null || !text.equals(text(before))) {
      logger.debug(
          "Keyset {}: refresh failed, the keys in memory stay in use. {}", keyset.name(), text);
      listener.accept(new KeysetRefreshFailed(keyset, text));
    }
    problem = ex;
    failures.increment();
  }

  void succeeded() {
    if (problem != null) {
      logger.debug("Keyset {}: refresh succeeded again", keyset.name());
      listener.accept(new KeysetRefreshRecovered(keyset));
    }
    problem = null;
    refreshes.increment();
  }

  void publicHalfChanged(String location) {
    logger.warn(
        "Keyset {}: its public half at {} was changed by a party other than its owner, and is being"
            + " repaired. Find out who wrote it, then restart applications that may have read it",
        keyset.name(),
        location);
    listener.accept(new PublicHalfChanged(keyset, location));
  }

  /** A refresh reports an outage. */
  void usageUnknown(LatchkeyException ex) {
    String text = text(ex);
    if (!(ex instanceof StoreUnavailableException) && !text.equals(usageProblem)) {
      logger.warn(
          "Keyset {}: only uses on this instance count toward its usage limit. {}",
          keyset.name(),
          text);
    }
    usageProblem = text;
  }

  void approachesUsageLimit(long key, long operations, long maxOperations) {
    if (keyNearLimit == null || keyNearLimit != key) {
      listener.accept(new KeyUsageLimitApproaching(keyset, key, operations, maxOperations));
      logger.warn(
          "Keyset {}: at its current rate, key {} ({} operations) exceeds its usage limit of {}"
              + " before the next key is ready. Template XAES_256_GCM_192_BIT_NONCE has no such"
              + " limit",
          keyset.name(),
          key,
          operations,
          maxOperations);
    }
    keyNearLimit = key;
  }

  void freshness(Freshness now, @Nullable Duration maxStaleness) {
    if (now.state() == freshness) {
      return;
    }
    freshness = now.state();
    listener.accept(new KeysetFreshnessChanged(keyset, now.state()));
    switch (now.state()) {
      case PROVEN -> logger.info("Keyset {}: confirmed as current again", keyset.name());
      case UNPROVEN ->
          logger.warn(
              "Keyset {}: the store's responses may be out of date. The keys stay in use, and do"
                  + " not rotate until a response is confirmed as current",
              keyset.name());
      case STALE ->
          logger.debug(
              "Keyset {} is stale: not confirmed as current for {}, longer than"
                  + " max-staleness ({}). The keys stay in use; newer ones may be"
                  + " missing",
              keyset.name(),
              DurationText.of(now.age().truncatedTo(ChronoUnit.SECONDS)),
              maxStaleness == null ? "" : DurationText.of(maxStaleness));
    }
  }
}
