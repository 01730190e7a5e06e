package dev.latchkey.key.rotation.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.ValueTooLargeException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.internal.Durations;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.internal.KeysetReading;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.document.internal.RolledBackException;
import dev.latchkey.key.document.internal.UnopenedDocumentException;
import dev.latchkey.key.internal.KeysetDraft;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.RotationRefusedException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One keyset as this instance follows it: reads it from the store, writes it back, and brings both
 * into use. Only a successor of what is held is used. Whatever else the store returns stops all
 * writes until it returns a successor again.
 *
 * <p>A write whose response was lost is recognized by the id of its operation.
 */
final class FollowedKeyset {

  private volatile KeysetDefinition definition;
  private final KeysetRepository repository;
  private final KeysetRegistry registry;
  private final Clock clock;
  private final ClockTrust trust;
  private final RotationEvents events;
  private final BiPredicate<KeysetSnapshot, KeysetSnapshot> successorRule;
  private final Receipts receipts;

  private @Nullable KeysetEditor first;
  private boolean refusedWrite;
  private volatile @Nullable Held held;
  private volatile @Nullable Refused refused;
  private volatile @Nullable KekVersion wrappedBy;
  private volatile @Nullable String divergence;

  /**
   * @param clock this instance's clock
   * @param trust compares it with the store's
   * @param successorRule whether its first argument may replace its second, which is held
   */
  FollowedKeyset(
      KeysetDefinition definition,
      KeysetRepository repository,
      KeysetRegistry registry,
      Clock clock,
      ClockTrust trust,
      RotationEvents events,
      BiPredicate<KeysetSnapshot, KeysetSnapshot> successorRule) {
    this.definition = definition;
    this.repository = repository;
    this.registry = registry;
    this.clock = clock;
    this.trust = trust;
    this.events = events;
    this.successorRule = successorRule;
    this.receipts = new Receipts(definition, repository, events);
  }

  KeysetDefinition definition() {
    return definition;
  }

  /** From now on, rotations are safe although outputs change. */
  void outputsFollow() {
    definition = definition.withOutputsThatFollow();
  }

  KeysetRepository repository() {
    return repository;
  }

  RotationEvents events() {
    return events;
  }

  Instant now() {
    return clock.instant();
  }

  Clock clock() {
    return clock;
  }

  ClockTrust trust() {
    return trust;
  }

  Receipts receipts() {
    return receipts;
  }

  /** What is held; available from startup on. */
  Held held() {
    return Objects.requireNonNull(held, "open() comes first");
  }

  KeysetMetadata metadata() {
    return held().snapshot().metadata();
  }

  /** Whether it is counted when a key decrypts or verifies. */
  boolean countsUsesOf(long key) {
    return registry.countsUsesOf(name(), key);
  }

  DocumentSize size() {
    long configured = repository.maxDocumentSize();
    Refused last = refused;
    return new DocumentSize(
        held().reading().size(),
        last == null || last.isOver(now()) ? configured : Math.min(configured, last.accepted()));
  }

  /** The store accepts less than configured, until an operator raises its limit. */
  private record Refused(long accepted, Instant at) {

    private static final Duration VALID = Duration.ofDays(1);

    boolean isOver(Instant now) {
      return !Durations.isWithin(VALID, at, now);
    }
  }

  /** The version of the key-encryption key that wrapped what is held, or null if unknown. */
  @Nullable KekVersion wrappedBy() {
    return wrappedBy;
  }

  /** Why nothing is written, or null: the store holds no successor of what is held. */
  @Nullable String divergence() {
    return divergence;
  }

  boolean mayFollow(KeysetSnapshot next) {
    return successorRule.test(next, held().snapshot());
  }

  /**
   * Loads the keyset for the first time.
   *
   * @return false if the store says that it never existed: its first generation is prepared then
   * @throws LatchkeyException also if it never existed and may not be created, or nothing can start
   *     it, or if it was lost
   */
  boolean openExisting() {
    Instant askedAt = now();
    Optional<KeysetReading> found =
        repository.load(definition.id(), null).or(this::createdMeanwhile);
    found.ifPresent(reading -> accept(reading, askedAt));
    if (found.isEmpty() && first == null) {
      definition.requireMayCreate(location(), repository::commandsToCreateKey);
      first = definition.firstGeneration();
    }
    return found.isPresent();
  }

  /**
   * Looks again if the keyset was used: another instance has just created it, or it was deleted. A
   * new one would not decrypt what the lost one encrypted.
   */
  private Optional<KeysetReading> createdMeanwhile() {
    Optional<String> counter = usageCounter();
    if (counter.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        repository
            .load(definition.id(), null)
            .orElseThrow(
                () ->
                    new LatchkeyException(
                        "Keyset %s is gone from %s, although it was used"
                            .formatted(name(), location()),
                        "DO NOT RESTART instances that still run: the action 'restore' of their"
                            + " endpoint 'rotation' writes it back. If there is none, restore it"
                            + " from a backup. To create a new keyset, which decrypts no existing"
                            + " data, delete its usage counter at %s.".formatted(counter.get()))));
  }

  private Optional<String> usageCounter() {
    try {
      return repository.usedAccordingTo(definition.id());
    } catch (StoreUnavailableException ex) {
      throw ex;
    } catch (LatchkeyException ex) {
      return Optional.empty(); // the application may lack permission to read it
    }
  }

  /** Creates the first generation, unless another instance was first. */
  void create() {
    Instant askedAt = now();
    accept(createOrLoad(), askedAt);
  }

  private KeysetReading createOrLoad() {
    KeysetDraft draft = draft(Objects.requireNonNull(first, "openExisting() comes first"));
    first = null;
    try {
      KeysetReading created = repository.create(definition.id(), draft);
      events.created(created.snapshot().metadata(), location());
      return created;
    } catch (WriteConflictException | StoreUnavailableException ex) {
      // another instance was first, or the write succeeded and only its response was lost
      return repository.load(definition.id(), null).orElseThrow(() -> ex);
    }
  }

  /** Loads the newest generation and brings it into use. */
  KeysetReading follow() {
    Instant askedAt = now();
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
        "%s returned a generation that is not proven to be its newest".formatted(location()),
        "Nothing was changed. Wait until the store's node has caught up with the active node, or"
            + " use another instance.");
  }

  /**
   * Writes the generation after the one that is held. If the store has no room for it, leaves out
   * the history of keys, so that compromised keys can be replaced and others destroyed.
   *
   * @throws WriteConflictException if the store holds another generation
   */
  void write(Consumer<KeysetEditor> change) {
    try {
      writeInFull(change);
    } catch (ValueTooLargeException ex) {
      writeInFull(change.andThen(KeysetEditor::withoutHistory));
    }
  }

  /**
   * The same if there is room for all.
   *
   * @throws ValueTooLargeException if there is not
   */
  void writeInFull(Consumer<KeysetEditor> change) {
    KeysetSnapshot before = held().snapshot();
    KeysetEditor editor = KeysetEditor.of(before);
    change.accept(editor);
    write(editor.forget(receipts.moved(editor.erased())), before.generation());
  }

  /**
   * Writes over a generation that need not precede the written one.
   *
   * @param storedGeneration the generation in the store; 0 if the store holds nothing
   * @throws WriteConflictException if the store holds another generation
   */
  void write(KeysetEditor next, long storedGeneration) {
    KeysetDraft draft = draft(next);
    Instant askedAt = now();
    try {
      accept(
          storedGeneration == 0
              ? repository.create(definition.id(), draft)
              : repository.save(definition.id(), draft, storedGeneration),
          askedAt);
    } catch (ValueTooLargeException ex) {
      refused = new Refused(held().reading().size(), now());
      throw ex;
    } catch (WriteConflictException | StoreUnavailableException ex) {
      KeysetReading now = load();
      if (!now.snapshot().metadata().operation().equals(draft.metadata().operation())) {
        throw ex;
      }
      accept(now, askedAt); // the write succeeded, only its response was lost
    } catch (LatchkeyException ex) {
      refusedWrite = divergence == null;
      throw ex;
    }
  }

  /** Whether the store or the KMS has refused a write since the last call. */
  boolean takeRefusedWrite() {
    boolean was = refusedWrite;
    refusedWrite = false;
    return was;
  }

  private KeysetReading load() {
    Held now = held;
    try {
      return repository
          .load(definition.id(), now == null ? null : now.snapshot())
          .orElseThrow(() -> diverged("Keyset %s is gone from %s".formatted(name(), location())));
    } catch (RolledBackException ex) {
      throw doesNotFollow(ex.generation());
    } catch (UnopenedDocumentException ex) {
      throw diverged(
          ex.getMessage()
              + ": it was changed, moved or rolled back, or is wrapped by another key-encryption key");
    }
  }

  private RotationRefusedException doesNotFollow(long generation) {
    return diverged(
        "%s holds generation %s of keyset %s, which does not follow generation %s in use: it was rolled back or replaced"
            .formatted(location(), generation, name(), held().snapshot().generation()));
  }

  private KeysetDraft draft(KeysetEditor editor) {
    return editor.draft(definition.policy().rejectCompromised());
  }

  /** Starts using a response of the store. */
  private void accept(KeysetReading answer, Instant askedAt) {
    KeysetReading reading = definition.access().owns() ? asConfigured(answer) : answer;
    KeysetSnapshot next = reading.snapshot();
    Held now = held;
    KeysetSnapshot before = now == null ? null : now.snapshot();
    if (before == null) {
      definition.requireFits(next.metadata(), location());
    } else if (!successorRule.test(next, before)) {
      throw doesNotFollow(next.generation());
    }
    trust.observe(reading.readAt());
    if (before == null) {
      trust.observeEarlier(times(next.metadata()), definition.longestGap(next.metadata()));
    }
    if (next != before) {
      registry.publish(name(), next);
    }
    held = now == null ? Held.first(reading, askedAt) : now.followedBy(reading, askedAt);
    if (reading.proved()) {
      divergence = null;
    }
    if (next != before) {
      events.followed(
          before == null ? null : before.metadata(), next.metadata(), next.generation());
      followWrapping(reading.wrappedBy());
    }
  }

  private static List<Instant> times(KeysetMetadata metadata) {
    return metadata.keys().stream().flatMap(key -> key.times().values().stream()).sorted().toList();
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

  /** Stops all writes: each one follows a response that was accepted, and this one was not. */
  private RotationRefusedException diverged(String what) {
    RotationRefusedException ex =
        new RotationRefusedException(
            what,
            "The keys in memory stay in use, and nothing is written. DO NOT RESTART: a new process"
                + " would use what the store holds. "
                + (definition.access().owns()
                    ? "The action 'restore', on the instance that holds the newest keys, writes"
                        + " them back."
                    : "Ask the operators of %s, its owner.".formatted(definition.id().owner())),
            null);
    divergence = RotationEvents.text(ex);
    return ex;
  }

  RotationRefusedException refused(Step.Block block) {
    return new RotationRefusedException(
        "Keyset %s: %s".formatted(name(), block.reason()), block.fix(), block.until());
  }

  private String location() {
    return repository.location(definition.id());
  }

  private String name() {
    return definition.id().name();
  }
}
