package dev.latchkey.key.rotation.internal;

import com.google.crypto.tink.Parameters;
import dev.latchkey.LatchkeyException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.internal.KeysetReading;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.document.internal.ReferenceNames;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.internal.TinkKeys;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeyReferences;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.KeysetStatus.NextStep;
import dev.latchkey.key.rotation.RotationEvent;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.key.rotation.internal.DataChecks.Findings;
import dev.latchkey.key.rotation.internal.data.DataReencryption;
import dev.latchkey.key.rotation.internal.data.ReferenceSource;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one keyset: opens it, follows what other instances write, and takes the steps that are due.
 * If something fails after startup, the last good keys stay in use and {@link #status()} shows why.
 */
public final class Rotator {

  /** The number of uses from which on their rate is meaningful. */
  private static final long MIN_OPERATIONS_FOR_RATE = 100_000;

  private final KeysetDefinition definition;
  private final RotationEvents events;
  private final FollowedKeyset keyset;
  private final PublicHalfPublisher publicHalf;
  private final SharedUsage usage;
  private final DataChecks data;
  private final KeyDestroyer destroyer;
  private final OldGenerations oldGenerations;
  private final Rewrapper rewrapper;
  private final KeysetSteps steps;

  /**
   * @param clock this instance's clock: only shows how old a response of the store is
   * @param listener called with each event, on the thread on which it happens
   */
  public Rotator(
      KeysetDefinition definition,
      KeysetRepository repository,
      KeysetRegistry registry,
      Clock clock,
      Consumer<? super RotationEvent> listener) {
    this(
        definition,
        repository,
        registry,
        clock,
        ClockTrust.ofOne(clock),
        Duration.ofHours(1),
        listener,
        KeysetSnapshot::succeeds);
  }

  /**
   * @param clock this instance's clock
   * @param nanoTime measures durations, as {@link System#nanoTime()} does
   * @param maxClockDifference how far this instance's clock and the store's may differ, and how far
   *     a clock may jump, if keys are to be disabled or destroyed automatically
   * @param recentUse how long after its last use a key is not disabled or scheduled for destruction
   *     without force
   * @param listener called with each event, on the thread on which it happens
   */
  public Rotator(
      KeysetDefinition definition,
      KeysetRepository repository,
      KeysetRegistry registry,
      Clock clock,
      LongSupplier nanoTime,
      Duration maxClockDifference,
      Duration recentUse,
      Consumer<? super RotationEvent> listener) {
    this(
        definition,
        repository,
        registry,
        clock,
        new ClockTrust(
            clock,
            nanoTime,
            maxClockDifference,
            definition.maxStaleness() == null || !repository.hasOwnClock()),
        recentUse,
        listener,
        KeysetSnapshot::succeeds);
  }

  /**
   * @param successorRule whether its first argument may replace its second, which is held
   */
  Rotator(
      KeysetDefinition definition,
      KeysetRepository repository,
      KeysetRegistry registry,
      Clock clock,
      ClockTrust trust,
      Duration recentUse,
      Consumer<? super RotationEvent> listener,
      BiPredicate<KeysetSnapshot, KeysetSnapshot> successorRule) {
    this.definition = definition;
    this.events = new RotationEvents(definition.id(), listener);
    this.keyset =
        new FollowedKeyset(definition, repository, registry, clock, trust, events, successorRule);
    this.publicHalf = new PublicHalfPublisher(keyset);
    this.usage = new SharedUsage(definition, repository, registry.usage(definition.id().name()));
    this.data = new DataChecks(keyset);
    this.destroyer = new KeyDestroyer(keyset, data);
    this.oldGenerations = new OldGenerations(keyset);
    this.rewrapper = new Rewrapper(keyset);
    this.steps =
        new KeysetSteps(
            keyset, publicHalf, usage, data, destroyer, oldGenerations, rewrapper, recentUse);
  }

  public String name() {
    return definition.id().name();
  }

  public String owner() {
    return definition.id().owner();
  }

  /**
   * Loads the keyset and brings it into use. Creates it if the store says that it never existed and
   * the definition allows it.
   *
   * @throws LatchkeyException if it cannot be read, opened or created
   */
  public synchronized void open() {
    if (!openExisting()) {
      keyset.create();
      opened();
    }
    publish();
  }

  /** Loads the keyset and brings it into use, if there is one. */
  synchronized boolean openExisting() {
    Parameters ignored =
        TinkKeys.parameters(definition.template()); // fails before anything is read
    boolean found = keyset.openExisting();
    if (found) {
      opened();
    }
    return found;
  }

  /** Publishes the public half, if the application owns the keyset and the keyset has one. */
  synchronized void publish() {
    publicHalf.follow();
  }

  private void opened() {
    keyset.receipts().follow(keyset.metadata());
    reportFreshness();
    if (definition.template().isRawVariant()) {
      events.hasNoKeyIds(definition.template(), definition.policy().period() != null);
    }
  }

  /**
   * Loads the newest generation, brings it into use, and takes the step that is due: by the store's
   * clock, and only if the generation is proven to be the store's newest. Never throws because of
   * the store. Waits for the application's databases if a step depends on them.
   */
  public void refresh() {
    refresh(Findings.ASK);
  }

  /**
   * The same without the steps that depend on a database.
   *
   * @return whether there are such steps, for {@link #takePostponedSteps()}
   */
  public boolean refreshKeys() {
    refresh(Findings.NONE);
    return data.takePostponed();
  }

  /** Asks the databases, and takes the steps that they allow. Refreshes continue meanwhile. */
  public void takePostponedSteps() {
    for (int round = 2 * keyset.metadata().keys().size(); round > 0; round--) {
      Findings findings = steps.prepare(keyset.held().storeTime(keyset.now())).orElse(null);
      if (findings == null) {
        return;
      }
      refresh(findings);
      if (keyset.held().snapshot().generation() == findings.generation()) {
        return;
      }
    }
  }

  private synchronized void refresh(Findings findings) {
    usage.counters().recordLastUses(keyset.now());
    try {
      KeysetReading newest = keyset.follow();
      Instant storeNow = newest.readAt();
      if (newest.proved() && definition.access().owns()) {
        data.follow(findings);
      }
      boolean beforeStep = newest.proved() && steps.next(storeNow).isDue(storeNow);
      LatchkeyException unpublished = publicHalf.followIfNeeded(beforeStep);
      if (newest.proved() && steps.takeDue(storeNow, findings)) {
        unpublished = publicHalf.tryToFollow();
      }
      if (newest.proved() && definition.access().owns() && keyset.trust().doubt() == null) {
        destroyer.resume(keyset.now(), findings);
      }
      if (newest.proved() && definition.access().owns()) {
        rewrapper.follow(keyset.now());
      }
      keyset.receipts().follow(keyset.metadata());
      if (newest.proved() && definition.access().owns()) {
        oldGenerations.follow(); // may fail for a long time, and nothing else waits for it
      }
      if (unpublished != null) {
        throw unpublished;
      }
      followed();
    } catch (WriteConflictException ex) {
      events.overtaken();
      followed();
    } catch (LatchkeyException ex) {
      events.failed(ex);
      checkKeyEncryptionKey();
    }
    reportFreshness();
  }

  /** Whether a step is due according to the generation in use. Does not access the store. */
  public boolean isStepDue() {
    Instant storeNow = keyset.held().storeTime(keyset.now());
    return steps.next(storeNow).isDue(storeNow);
  }

  private void followed() {
    if (keyset.divergence() == null) { // a response that is not proven does not end a divergence
      events.succeeded();
    }
  }

  private void reportFreshness() {
    Duration maxStaleness = definition.maxStaleness();
    events.freshness(keyset.held().freshness(keyset.now(), maxStaleness), maxStaleness);
  }

  /**
   * Performs what an operator requests.
   *
   * @throws RotationRefusedException if it is not allowed, or not yet
   * @see #perform(KeyAction, Long, boolean, String)
   */
  public Optional<String> perform(KeyAction action, @Nullable Long key, boolean force) {
    return perform(action, key, force, "unknown");
  }

  /**
   * Performs what an operator requests.
   *
   * @param key the id of the key that it concerns; null if the action needs none
   * @param force whether to override what prevents it, as far as no data can be lost
   * @param by who requests it
   * @return the risk that was taken, or what an operator should know, if anything
   * @throws RotationRefusedException if it is not allowed, or not yet
   * @throws dev.latchkey.StoreUnavailableException if the store does not respond, or its response
   *     is not proven to be its newest
   */
  public Optional<String> perform(KeyAction action, @Nullable Long key, boolean force, String by) {
    Findings findings = steps.prepare(action, key, force);
    synchronized (this) {
      try {
        Optional<String> note = steps.perform(action, key, force, by, findings);
        keyset.receipts().follow(keyset.metadata());
        if (rewrapper.problem() != null) {
          rewrapper.check(); // the write may have resolved it
        }
        return note;
      } catch (LatchkeyException ex) {
        if (RotationEvents.text(ex).equals(keyset.divergence())) {
          events.failed(ex);
        }
        checkKeyEncryptionKey();
        throw ex;
      }
    }
  }

  /** A write may have failed because the key-encryption key is gone, which a restart would need. */
  private void checkKeyEncryptionKey() {
    if (keyset.takeRefusedWrite()) {
      rewrapper.check();
    }
  }

  /**
   * Removes the stored name of data, so that keys end without a count of it.
   *
   * @throws RotationRefusedException unless the name is stored, and this instance lacks the data
   */
  public void forget(String name, String by) {
    steps.forget(name, by);
  }

  public void addReferences(KeyReferences source) {
    addReferences(ReferenceSource.of(source));
  }

  public void addReferences(ReferenceSource source) {
    data.references().add(source);
  }

  /** Whether this instance counts any data for the keyset. */
  public boolean hasReferences() {
    return !data.references().isEmpty();
  }

  /** Adds the names of data from the store that the keyset was moved out of. */
  public void inheritReferences(ReferenceNames.Names names) {
    data.registered().inherit(names);
  }

  /**
   * Declares that all references were added. Until then, no key ends.
   *
   * @return whether there are names for {@link #followReferences()} to store
   */
  boolean completeReferences() {
    data.registered().complete();
    return definition.access().owns() && data.registered().hasNames();
  }

  /**
   * Stores the names of this instance's data and reads those of all, unless that is done. Never
   * throws because of the store: the next refresh tries again.
   *
   * @return whether a database is to be asked, by {@link #takePostponedSteps()}
   */
  public boolean followReferences() {
    if (definition.access().owns()) {
      data.follow(Findings.NONE);
    }
    return data.takePostponed();
  }

  public KeysetDefinition definition() {
    return definition;
  }

  /** The keyset, as a re-encryption of its data sees it. */
  public DataReencryption.Keyset forReencryption() {
    return data;
  }

  public void reencryptWith(DataReencryption reencryption) {
    steps.reencryptWith(reencryption);
  }

  /**
   * Adds the uses that this instance counted to the counter of all instances, and reads the totals.
   * Never throws because of the store: counting continues.
   *
   * @return whether it succeeded
   */
  public boolean shareUsage() {
    return shareUsage(usage::share);
  }

  /** The same for the last time: takes back what was counted ahead. */
  public boolean shareLastUsage() {
    return shareUsage(usage::shareLast);
  }

  /** Does the same if a crash could soon lose uses. Accesses the store only then. */
  public boolean shareUsageIfDue() {
    return !usage.isShareDue(keyset.metadata()) || shareUsage();
  }

  private boolean shareUsage(Consumer<KeysetMetadata> share) {
    try {
      share.accept(keyset.metadata());
      reportUsage();
      return true;
    } catch (LatchkeyException ex) {
      events.usageUnknown(ex);
      return false;
    }
  }

  /** Warns if the active key will reach its usage limit before a spare can replace it. */
  private void reportUsage() {
    RotationPolicy policy = definition.policy();
    KeyMetadata active = keyset.metadata().active();
    Instant since = active.since();
    if (policy.maxOperations() == null || since == null) {
      return;
    }
    long operations = usage.atLeast(active.id());
    double age = Duration.between(since, keyset.held().storeTime(keyset.now())).toMillis();
    double inPropagation = operations / Math.max(age, 1) * policy.propagation().toMillis();
    if (operations > MIN_OPERATIONS_FOR_RATE && inPropagation > policy.maxOperations() / 2.0) {
      events.approachesUsageLimit(active.id(), operations, policy.maxOperations());
    }
  }

  public KeysetStatus status() {
    Held held = keyset.held();
    Instant now = keyset.now();
    KeysetMetadata metadata = keyset.receipts().in(held.snapshot().metadata());
    String divergence = keyset.divergence();
    return new KeysetStatus(
        definition.id(),
        definition.access(),
        definition.template(),
        steps.definition().policy(),
        definition.createIfAbsent(),
        held.snapshot().generation(),
        metadata,
        nextStep(held, now, divergence),
        held.freshness(now, definition.maxStaleness()),
        divergence != null,
        divergence != null ? divergence : problem(),
        events.counts(),
        usage.counters().usage(),
        usage.total(metadata.active().id()),
        destroyer.open(),
        oldGenerations.commands(),
        rewrapper.wrapping(),
        steps.reencryption(),
        data.attention());
  }

  private @Nullable String problem() {
    String problem = failures();
    if (problem != null || !definition.access().owns()) {
      return problem;
    }
    String doubt = keyset.trust().doubt();
    String attention =
        doubt == null
            ? keyset.size().warning()
            : doubt + ". No key is disabled or destroyed automatically until that is over";
    return attention == null ? null : "Keyset %s: %s".formatted(name(), attention);
  }

  /** A failing refresh must not hide that the key-encryption key is gone. */
  private @Nullable String failures() {
    String refresh = events.problem();
    String kms = rewrapper.problem();
    if (refresh == null || kms == null) {
      return refresh != null ? refresh : kms;
    }
    if (!rewrapper.isRefused()) {
      return refresh;
    }
    return kms.contains(refresh) ? kms : kms + "\n" + refresh;
  }

  private NextStep nextStep(Held held, Instant now, @Nullable String divergence) {
    NextStep next = steps.next(held.storeTime(now)).shown();
    if (divergence != null) {
      return next.blocked("the store was rolled back or replaced: nothing is written");
    }
    if (!held.reading().proved()) {
      return next.blocked("the last read is not proven to be the store's newest");
    }
    if (next.action() == NextStep.Action.PROMOTE && publicHalf.lacksSpare()) {
      return next.blocked("the public half of the spare is not published yet");
    }
    return next;
  }

  boolean isFailing() {
    return events.problem() != null;
  }

  /** How long ago the response in use was requested, proven or not. */
  Duration sinceAnswer() {
    return keyset.held().sinceAnswer(keyset.now());
  }
}
