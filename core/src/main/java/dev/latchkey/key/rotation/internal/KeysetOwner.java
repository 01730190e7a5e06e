package dev.latchkey.key.rotation.internal;

import com.google.crypto.tink.Parameters;
import dev.latchkey.LatchkeyException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.internal.NewerFormatException;
import dev.latchkey.internal.Purpose;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Subject;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.ErasureStep;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.internal.KeysetErasure;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.document.internal.OwnedDocuments;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.internal.TinkKeys;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.KeysetStatus.NextStep;
import dev.latchkey.key.rotation.RotationEvent;
import dev.latchkey.key.rotation.internal.FollowedKeyset.Frozen;
import dev.latchkey.key.rotation.internal.data.CompromisedKeys;
import dev.latchkey.key.rotation.internal.data.Inquiry;
import dev.latchkey.key.rotation.internal.data.KeysetData;
import dev.latchkey.key.rotation.internal.data.RecentUses;
import dev.latchkey.key.rotation.internal.data.StrandedData;
import dev.latchkey.key.rotation.internal.data.UncountedWrites;
import dev.latchkey.key.rotation.internal.plan.ClockTrust;
import dev.latchkey.key.rotation.internal.plan.PromotionRule;
import dev.latchkey.key.rotation.internal.remote.RemoteKeys;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a keyset that this application owns: creates it, follows what other instances write, and
 * takes the steps that are due or requested. Whatever writes the keyset holds this object's lock.
 */
public final class KeysetOwner implements Rotator {

  private final KeysetDefinition definition;
  private final Purpose purpose;
  private final KeyEncryptionKeys keyEncryptionKeys;
  private final ClockTrust trust;
  private final RotationEvents events;
  private final FollowedKeyset keyset;
  private final Receipts receipts;
  private final RemoteKeys remoteKeys;
  private final KeysetWriter writer;
  private final PublicHalfPublisher publicHalf;
  private final SharedUsage usage;
  private final KeysetData data;
  private final StrandedData stranded;
  private final KeysetRegistry registry;
  private final KeyDestroyer destroyer;
  private final OldGenerations oldGenerations;
  private final Rewrapper rewrapper;
  private final Restorer restorer;
  private final KeysetSteps steps;
  private final SpareSupply spares;

  private final KeyRequests requests;
  private final RestoreFile restoreFile = new RestoreFile();
  private volatile @Nullable BackupWatch backups;
  private @Nullable KeysetEditor first;

  /**
   * @param clock this instance's clock
   * @param trust compares it with the store's
   * @param recentUse how long after its last use a key is not disabled or scheduled for destruction
   *     without force
   * @param listener called with each event, on the thread on which it happens
   */
  public KeysetOwner(
      KeysetDefinition definition,
      OwnedDocuments documents,
      KeysetRegistry registry,
      Clock clock,
      ClockTrust trust,
      Duration recentUse,
      Purpose purpose,
      Consumer<? super RotationEvent> listener) {
    this.definition = definition;
    this.purpose = purpose;
    this.keyEncryptionKeys = documents.keyEncryptionKeys();
    this.trust = trust;
    this.registry = registry;
    KeysetRepository repository = new KeysetRepository(documents.keysets(), keyEncryptionKeys);
    KeysetErasure erasure = new KeysetErasure(documents.keysets(), keyEncryptionKeys);
    events = new RotationEvents(definition.id(), listener);
    keyset = new FollowedKeyset(definition, repository, registry, clock, events, trust::observe);
    receipts = new Receipts(definition, documents.receipts(), events);
    PromotionRule rule =
        new PromotionRule(
            definition.id(),
            documents.keysets(),
            definition.policy().emergencyPropagation(),
            definition.maxStaleness(),
            definition.reach().drain());
    remoteKeys =
        new RemoteKeys(
            definition.id(),
            definition.template(),
            definition.createsKeysInKms(),
            keyEncryptionKeys,
            registry.signer(definition.id().name()),
            () -> keyset.held().snapshot(),
            key ->
                rule.mayProtect(key, keyset.metadata().active(), keyset.held().reading().readAt()),
            clock);
    writer =
        new KeysetWriter(
            keyset,
            repository,
            receipts,
            remoteKeys,
            definition.policy().rejectCompromised(),
            documents.maxDocumentSize(),
            clock);
    publicHalf =
        new PublicHalfPublisher(definition, keyset, documents.publicHalves(), events, clock);
    usage =
        new SharedUsage(
            definition, keyset, documents.usage(), registry.usage(definition.id().name()), events);
    data =
        new KeysetData(
            definition.id(),
            definition.template().family(),
            () -> keyset.held().snapshot(),
            documents,
            atLeast -> rule.olderKeyInUseUntil(keyset.metadata(), atLeast, keyset.storeTime()),
            () -> rule.settlingTime(keyset.metadata()),
            purpose,
            clock);
    RecentUses uses =
        new RecentUses(
            definition.id().name(), registry, recentUse, purpose == Purpose.SERVICE, clock);
    data.onRowsRead(
        () -> {
          registry.indexesComputed(definition.id().name());
          uses.rowsMoved();
        });
    destroyer = new KeyDestroyer(keyset, writer, erasure, remoteKeys, events, clock);
    oldGenerations = new OldGenerations(keyset, writer, erasure);
    rewrapper = new Rewrapper(keyset, writer, repository, keyEncryptionKeys, events, clock);

    UncountedWrites writes =
        new UncountedWrites(this::uncountedUses, definition.maxStaleness(), clock);
    stranded = new StrandedData(definition.reach().drain(), writes, clock);
    keyset.onReplaced(this::replaced);
    KeptKeys keptKeys = new KeptKeys(rule, data, stranded);
    restorer = new Restorer(keyset, writer, repository, receipts, keptKeys, events);
    steps =
        new KeysetSteps(
            definition, keyset, writer, rule, publicHalf, usage, data, remoteKeys, trust, events);
    spares = new SpareSupply(steps);
    requests = new KeyRequests(keyset, steps, spares, data, destroyer, uses, events);
  }

  @Override
  public KeysetDefinition definition() {
    return definition;
  }

  /**
   * Opens the keyset, or creates it if the store says that it never existed.
   *
   * @throws LatchkeyException if it cannot be read, opened or created
   */
  public synchronized void open() {
    if (!openExisting()) {
      writer.create(Objects.requireNonNull(first), keys -> events.created(keys, keyset.location()));
      opened();
    }
    publish();
  }

  @Override
  public synchronized boolean openExisting() {
    Parameters ignored =
        TinkKeys.parameters(definition.template()); // fails before anything is read
    if (purpose == Purpose.SERVICE) { // a compromise or a backup must not depend on the KMS's list
      remoteKeys.requireSupported();
    }
    if (keyset.open() || isCreatedMeanwhile()) {
      opened();
      return true;
    }
    if (purpose != Purpose.SERVICE) {
      throw new LatchkeyException(
          "Keyset %s does not exist at %s, and an action does not create keysets"
              .formatted(name(), keyset.location()),
          "Use the version, profiles and environment of the deployed application. If the keyset is new or is to be imported, start the application first. If it was lost, do not restart running instances: their log shows how to restore it. Without one, use `latchkey backup recover`.");
    }
    if (first == null) {
      definition.requireMayCreate(keyset.location(), keyEncryptionKeys::commandsToCreate);
      first =
          definition
              .origin()
              .start(definition.id(), definition.template(), definition.policy().propagation());
      remoteKeys.replaceLeftBehind(first, definition.policy().propagation());
    }
    return false;
  }

  /**
   * Whether another instance has just created the keyset. A keyset that was used and is still
   * absent was deleted, and a new keyset would not decrypt its data.
   */
  private boolean isCreatedMeanwhile() {
    Optional<String> counter = usage.counterThatShowsUses();
    if (counter.isPresent() && !keyset.open()) {
      throw new LatchkeyException(
          "Keyset %s is gone from %s, although it was used".formatted(name(), keyset.location()),
          ("DO NOT RESTART instances that still run: their log shows the command for 'restore', which writes it back."
                  + " If no instance runs, use `latchkey backup recover`, or another"
                  + " backup. To create a new keyset, which decrypts no existing data, delete its"
                  + " usage counter at %s.")
              .formatted(counter.get()));
    }
    return counter.isPresent();
  }

  private void opened() {
    first = null;
    trust.observeEarlier(keyset.metadata(), definition.longestGap(keyset.metadata()));
    receipts.follow(keyset.metadata());
    remoteKeys.check();
  }

  /**
   * From now on, reports what the last backup lacks.
   *
   * @param recipient the ID of the key that backups are encrypted for
   */
  public synchronized void watchBackups(KeysetStore records, long recipient, Remedy backUp) {
    backups = new BackupWatch(keyset, records, recipient, backUp);
    if (!registry.absent().contains(name())) {
      followBackups();
    }
  }

  private void followBackups() {
    Optional.ofNullable(backups).ifPresent(BackupWatch::follow);
  }

  /** Publishes the public half, if the keyset has one, and replaces a spare that is unfit. */
  synchronized void publish() {
    if (purpose != Purpose.SERVICE) {
      publicHalf.look();
      return;
    }
    publicHalf.follow();
    if (keyset.held().reading().proved()) {
      replaceUnfitSpare();
    }
  }

  /**
   * Replaces a spare that is unfit or missing. A failure fails neither startup nor a request, since
   * the next refresh tries again.
   */
  private void replaceUnfitSpare() {
    try {
      spares.tryToSupply();
      spares.requireSupplied();
    } catch (WriteConflictException ex) {
      besideRequest(keyset::follow);
    } catch (LatchkeyException ex) {
      events.failed(ex);
    }
  }

  @Override
  public void refresh() {
    refresh(data.ask().waiting());
  }

  @Override
  public void refreshKeys() {
    refresh(data.ask().postponing());
  }

  /**
   * Finds out now what an instance learns over time, and takes no step.
   *
   * @return what could not be examined; {@link #problems()} has the findings
   */
  public List<Problem> inspect() {
    List<Problem> unknown = data.inspect(steps.awaitsCount());
    usage.shareLast();
    synchronized (this) {
      Inquiry inquiry = data.ask().waiting();
      look(inquiry);
      rewrapper.check();
      Set<Long> keys =
          keyset.metadata().keys().stream().map(KeyMetadata::id).collect(Collectors.toSet());
      stranded.follow(keyset.metadata(), keys, inquiry);
    }
    return unknown.stream().map(each -> each.about(Subject.keyset(name()))).toList();
  }

  /** The refresh of a process that leaves the steps that are due to the instances. */
  private void look(Inquiry inquiry) {
    keyset.refresh(
        List.of(
            remoteKeys::check,
            inquiry::follow,
            destroyer::look,
            () -> receipts.follow(keyset.metadata()),
            oldGenerations::look));
  }

  private synchronized void refresh(Inquiry inquiry) {
    if (purpose != Purpose.SERVICE) {
      look(inquiry);
      return;
    }
    Runnable countStranded =
        () -> stranded.follow(keyset.metadata(), signsOfStrandedData(), inquiry);
    List<Runnable> chores =
        List.of(
            restorer::forgetFailure,
            this::followBackups,
            remoteKeys::check,
            remoteKeys::cleanUp,
            spares::tryToSupply,
            inquiry::follow,
            countStranded,
            steps::announce,
            () -> steps.prepare(inquiry),
            () -> steps.takeDue(inquiry),
            spares::followStep,
            () -> {
              if (trust.doubt() == null) {
                destroyer.resume(inquiry);
              }
            },
            countStranded, // a write has discarded the postponed counts
            rewrapper::follow,
            () -> receipts.follow(keyset.metadata()),
            oldGenerations::follow, // may fail for a long time, and nothing else waits for it
            spares::requireSupplied,
            publicHalf::requireFollowed);
    rewrapper.refreshBegins();
    boolean succeeded = keyset.refresh(chores);
    if (!succeeded) {
      rewrapper.checkIfWriteWasRefused();
    }
    if (!succeeded || !keyset.held().reading().proved()) {
      remoteKeys.check(); // whether the keyset signs does not depend on the store
    }
    restoreIfRequested();
  }

  private void restoreIfRequested() {
    if (keyset.frozen() == null && stranded.problems(keyset.metadata()).isEmpty()) {
      restoreFile.withdraw();
    } else if (restoreFile.take()) {
      try {
        perform(KeyAction.RESTORE, null, false, "restore file").ifPresent(events::restoredWith);
      } catch (LatchkeyException ex) {
        restorer.failed(ex);
      }
    }
  }

  private void replaced(KeysetSnapshot before, KeysetMetadata next) {
    stranded.followed(before, next);
    if (next.restores() > before.metadata().restores()) {
      data.countSoon(); // the restored progress of runs no longer shows which keys have data
    }
    if (stranded.countAgainIfDestroyed(next)) {
      data.reencrypted();
    }
  }

  private long uncountedUses(long key) {
    return registry.encrypts(name()) && data.isEmpty() ? usage.counters().protectedCount(key) : 0;
  }

  private Set<Long> signsOfStrandedData() {
    return Stream.concat(data.neededKeys().stream(), registry.rejections(name()).keySet().stream())
        .collect(Collectors.toSet());
  }

  @Override
  public boolean isIdleFor(Duration time) {
    return keyset.isIdleFor(time);
  }

  /** Whether a step is due according to the generation in use. Does not access the store. */
  public boolean isStepDue() {
    return steps.isDue(keyset.storeTime());
  }

  /** Whether a refresh has left work for {@link #takePostponedSteps()}. */
  public boolean hasPostponedSteps() {
    return data.ask().hasPostponed() || !data.databases().areIdentified();
  }

  /** Asks the databases, and takes the steps that they allow. Refreshes continue meanwhile. */
  public void takePostponedSteps() {
    data.identifyDatabases();
    for (int round = 2 * keyset.metadata().keys().size(); round > 0; round--) {
      Inquiry answered = data.ask().answerPostponed().orElse(null);
      if (answered == null) {
        return;
      }
      long before = keyset.generation();
      refresh(answered);
      if (keyset.generation() != before && isStepDue()) {
        refreshKeys(); // the next step may have a question, too
      }
    }
  }

  @Override
  public Optional<String> perform(KeyAction action, @Nullable Long key, boolean force, String by) {
    if (action == KeyAction.COUNT) {
      data.countAll(); // without the lock, since it may take long
      return Optional.empty();
    }
    Inquiry inquiry = requests.prepare(action, key, force);
    synchronized (this) {
      try {
        Optional<String> note = Optional.empty();
        switch (action) {
          case FORGET -> forget(null, by);
          case REENCRYPT -> {
            keyset.follow(); // refuses after a rollback
            data.reencrypt(by);
          }
          case DECRYPT -> {
            keyset.follow();
            note = Optional.of(data.decrypt(force, by));
          }
          case RESTORE -> {
            note = restorer.restore(force);
            events.succeeded(); // DO NOT RESTART no longer holds
            data.restoreNames();
            followBackups();
            data.steps().proceed();
            besideRequest(publicHalf::restore);
            remoteKeys.checkForOperator();
            replaceUnfitSpare();
          }
          case COMPROMISE ->
              note = remoteKeys.duringCompromise(() -> change(action, key, force, by, inquiry));
          default -> note = change(action, key, force, by, inquiry);
        }
        receipts.follow(keyset.metadata());
        rewrapper.checkIfFailing(); // the write may have resolved it
        return note;
      } catch (LatchkeyException ex) {
        Frozen frozen = keyset.frozen();
        if (frozen != null && ex.equals(frozen.failure())) {
          events.failed(ex);
        }
        rewrapper.checkIfWriteWasRefused();
        throw ex;
      }
    }
  }

  private Optional<String> change(
      KeyAction action, @Nullable Long key, boolean force, String by, Inquiry inquiry) {
    keyset.followProved();
    besideRequest(publicHalf::follow);
    if (action == KeyAction.REWRAP) {
      rewrapper.lookForOperator();
    }
    boolean mayPromote = action == KeyAction.ROTATE || action == KeyAction.COMPROMISE;
    boolean marksFirst = action == KeyAction.COMPROMISE && definition.createsKeysInKms();
    if (mayPromote && !marksFirst) {
      checkKms(force);
      replaceUnfitSpare();
      if (keyset.metadata().spare().isEmpty()) {
        spares.requireSupplied();
      }
    }
    long active = keyset.metadata().active().id();
    Optional<String> note = requests.perform(action, key, force, by, inquiry);
    if (mayPromote && remoteKeys.isEmergency()) {
      besideRequest(publicHalf::follow);
      checkKms(force);
      note =
          requests.completeEmergency(marksFirst && force && (key == null || key == active), note);
    }
    if (mayPromote) {
      remoteKeys.check();
    }
    if (action == KeyAction.REWRAP) {
      rewrapper.rewrappedByOperator();
    }
    besideRequest(publicHalf::follow);
    if (mayPromote) {
      data.countSoon();
    }
    if (action == KeyAction.COMPROMISE) {
      besideRequest(oldGenerations::follow);
    }
    return note;
  }

  private void checkKms(boolean force) {
    if (force) {
      remoteKeys.checkForOperator();
    } else {
      remoteKeys.check();
    }
  }

  /**
   * A request does not fail because of a chore: that is shown, and the next refresh tries again.
   */
  private void besideRequest(Runnable chore) {
    try {
      chore.run();
    } catch (LatchkeyException ex) {
      events.failed(ex);
    }
  }

  /**
   * Removes the stored name of data, so that keys can be destroyed without counting that data.
   *
   * @throws dev.latchkey.key.rotation.RotationRefusedException unless the name is stored, and this
   *     instance lacks the data
   */
  public void forget(@Nullable String name, String by) {
    data.forget(name, by);
  }

  /** Lists the steps in the store and the KMS that destroy a key, in order. Changes nothing. */
  public List<ErasureStep> erasureSteps() {
    return destroyer.steps();
  }

  /** The data that is encrypted with the keyset. */
  public KeysetData data() {
    return data;
  }

  /** The uses of its keys on all instances. */
  public SharedUsage usage() {
    return usage;
  }

  @Override
  public KeysetStatus status() {
    KeysetSnapshot held = keyset.inUse();
    Frozen frozen = keyset.frozen();
    List<Problem> newer = newerFormats();
    NextStep next = steps.shown();
    return new KeysetStatus(
        definition.id(),
        definition.access(),
        definition.template(),
        steps.policy(),
        definition.createIfAbsent(),
        held.generation(),
        receipts.in(held.metadata()),
        next,
        keyset.freshness(),
        frozen != null || !newer.isEmpty(),
        KeysetProblems.text(keyProblems(frozen, newer, next, warnings().findFirst())),
        events.counts(),
        usage.counters().usage(),
        usage.total(held.metadata().active().id()),
        destroyer.open(),
        oldGenerations.commands(),
        rewrapper.wrapping(),
        data.reencryptionStatus(),
        dataProblems().stream().map(Problem::asText).toList(),
        data.status(),
        data.lastCounts(),
        remoteKeys.status());
  }

  @Override
  public List<Problem> problems() {
    KeysetStatus status = status();
    return KeysetProblems.of(
        status,
        Stream.concat(
                keyProblems(keyset.frozen(), newerFormats(), status.next(), Optional.empty())
                    .stream(),
                Stream.concat(warnings(), backupProblem().stream()))
            .toList(),
        dataProblems(),
        new Replacement(
            data.mayBeUnique(),
            data.rotatesInSteps(),
            data.rotatesInSteps() && steps.attention().isPresent(),
            data.isReencryptedAfterRotation()));
  }

  /** A backup reads the store, so it does not help while the keyset is frozen. */
  private Optional<Problem> backupProblem() {
    return Optional.ofNullable(backups)
        .filter(it -> keyset.frozen() == null)
        .flatMap(BackupWatch::problem);
  }

  /** Lists the problems of the keys. No other problem may hide that the keyset does not sign. */
  private List<Problem> keyProblems(
      @Nullable Frozen frozen,
      List<Problem> newer,
      NextStep next,
      Optional<Problem> unlessFailing) {
    List<Problem> problems = new ArrayList<>();
    if (frozen != null) {
      Problem problem = restorer.withFailure(KeysetProblems.FROZEN.failure(frozen.failure()));
      problems.add(data.rotatesInSteps() ? problem.risking(Replacement.DUPLICATES) : problem);
    } else {
      problems.addAll(failures(newer));
    }
    if (purpose == Purpose.SERVICE) {
      problems.replaceAll(restoreFile::offerIn);
    }
    if (problems.isEmpty()) {
      unlessFailing.ifPresent(problems::add);
    }
    problems.addAll(
        remoteKeys.problems(next.action() == NextStep.Action.PROMOTE ? next.at() : null));
    return problems;
  }

  /**
   * Lists the problems of compromised keys. Without data to decrypt or to search, a compromised key
   * that was replaced needs nothing.
   */
  private List<Problem> compromisedKeys() {
    return registry.encrypts(name()) || data.isReencrypted()
        ? CompromisedKeys.problems(keyset.inUse(), data)
        : List.of();
  }

  /** A failed decryption is shown until a count says more about its key. */
  private List<Problem> dataProblems() {
    Set<Long> counted = data.neededKeys();
    return Stream.of(
            data.attention().stream(),
            steps.attention().stream(),
            compromisedKeys().stream(),
            stranded.attention(keyset.metadata()).stream(),
            registry.rejections(name()).entrySet().stream()
                .filter(
                    each ->
                        !counted.contains(each.getKey())
                            && !stranded.hasUncountedData(each.getKey()))
                .map(each -> each.getValue()))
        .flatMap(problems -> problems)
        .toList();
  }

  /**
   * The documents next to the keyset that only a newer version can read. They hold back what
   * depends on them, but no other write: anyone with write access could prevent the replacement of
   * a key.
   */
  private List<Problem> newerFormats() {
    return Stream.concat(
            Stream.of(publicHalf.failure(), usage.failure(), receipts.failure()),
            data.failures().stream())
        .filter(NewerFormatException.class::isInstance)
        .map(NewerFormatException.class::cast)
        .map(KeysetProblems.FROZEN::failure)
        .toList();
  }

  private List<Problem> failures(List<Problem> newerFormats) {
    return Stream.of(
            stranded.problems(keyset.metadata()).stream(),
            rewrapper.problemsWith(events.problem()).stream()
                .filter(
                    it ->
                        newerFormats.stream()
                            .map(Problem::finding)
                            .noneMatch(it.finding()::equals)),
            newerFormats.stream())
        .flatMap(problems -> problems)
        .distinct()
        .toList();
  }

  private Stream<Problem> warnings() {
    return Stream.concat(
            Stream.ofNullable(trust.doubt())
                .map(
                    doubt ->
                        KeysetProblems.WRONG_CLOCK
                            .of("%s", doubt)
                            .act(
                                "Correct the clocks (NTP). No key is disabled or destroyed automatically while clocks differ, or for 24 hours after a clock has jumped.")),
            writer.size().warning().stream())
        .map(problem -> problem.about(Subject.keyset(name())));
  }
}
