package dev.latchkey.reencryption;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.follow.internal.Followed;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.follow.internal.Following;
import dev.latchkey.follow.internal.Step;
import dev.latchkey.internal.AttendedRun;
import dev.latchkey.internal.DaemonThreads;
import dev.latchkey.internal.Durations;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.key.rotation.internal.column.IndexKeys;
import dev.latchkey.key.rotation.internal.column.RowCheck;
import dev.latchkey.key.rotation.internal.data.DataReencryption;
import dev.latchkey.key.rotation.internal.data.InstanceName;
import dev.latchkey.key.rotation.internal.data.RunPause;
import dev.latchkey.key.rotation.internal.data.RunState;
import dev.latchkey.reencryption.JobStore.Stored;
import dev.latchkey.reencryption.internal.jdbc.ColumnCounter;
import dev.latchkey.reencryption.internal.jdbc.RegisteredColumn;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Re-encrypts the data of one keyset once that is requested. One instance claims it and reports its
 * progress in a document next to the keyset. If its reports end, another instance resumes. Should
 * two ever work at the same time, they only do some work twice.
 */
final class ReencryptionJob implements DataReencryption, AttendedRun, Followed {

  /** How often a request is tried while other instances write the document. */
  private static final int ATTEMPTS = 5;

  private static final Logger logger = LoggerFactory.getLogger(ReencryptionJob.class);

  private static final Duration LONGEST_HEARTBEAT = Duration.ofSeconds(10);

  /** How long stopping waits for the current batch. */
  private static final Duration BATCH_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration ATTENDED_INTERVAL = Duration.ofSeconds(3);

  private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

  private final KeysetId keyset;
  private final Keyset keys;
  private final RunPlanner triggers;
  private final JobData data;
  private final List<ColumnCounter> counters;
  private final OpenFailures failures;

  private final LateWriters writers;
  private final StepChecks checks;
  private final RunUrgency urgency;
  private final MissedRows missed;
  private final NextPass passes;
  private final RunReport report;

  private final KeysetStore keysets;
  private final JobStore documents;
  private final Duration interval;
  private final Duration heartbeat;
  private final Clock clock;
  private final Instant createdAt;
  private volatile @Nullable Following following;
  private volatile @Nullable Stored stored;
  private volatile boolean looked;

  private volatile Consumer<Set<String>> afterRun = names -> {};
  private volatile @Nullable TriggerFacts updateTriggers;
  private volatile @Nullable ReencryptionWork work;
  private volatile @Nullable Thread worker;
  private boolean hasLeft;
  private @Nullable Instant loggedAt;
  private volatile @Nullable LatchkeyException failure;

  /**
   * @param counters know which indexes lack rows
   * @param interval how often an instance looks for work
   */
  ReencryptionJob(
      KeysetId keyset,
      Keyset keys,
      RunPlanner triggers,
      List<Reencryption<?>> data,
      List<ColumnCounter> counters,
      KeysetStore keysets,
      Duration interval,
      Clock clock) {
    this.keyset = keyset;
    this.keys = keys;
    this.triggers = triggers;
    this.data = new JobData(data);
    this.counters = counters;
    this.failures = new OpenFailures(data);
    this.writers = new LateWriters(keys, interval);
    this.checks = new StepChecks(keys, failures, () -> this.data.digest(keys.ownData()), interval);
    this.urgency = new RunUrgency(keys, this.data, triggers, counters);
    this.keysets = keysets;
    this.documents = new JobStore(keyset, keysets);
    this.interval = interval;
    this.heartbeat = Collections.min(List.of(interval, LONGEST_HEARTBEAT));
    this.clock = clock;
    this.createdAt = clock.instant();
    this.missed = new MissedRows(keyset.name(), counters, failures, interval);
    this.passes =
        new NextPass(keys, this.data, triggers, checks, writers, missed, heartbeat, clock);
    this.report = new RunReport(this.data, triggers, checks, passes, urgency, writers, failures);
  }

  /** Sets what receives the names of the visited data when a run on any instance has ended. */
  void onEnd(Consumer<Set<String>> listener) {
    afterRun = listener;
  }

  /** Lets the update triggers of its tables stop a re-encryption. */
  void stopFor(TriggerFacts facts) {
    updateTriggers = facts;
  }

  synchronized void follow(Followers followers) {
    Following engine = followers.follow(this);
    engine.start(heartbeat);
    following = engine;
  }

  /**
   * Releases the claim after the current batch, so that another instance can resume immediately.
   */
  CompletableFuture<@Nullable Void> stop() {
    Following engine = following;
    return engine == null ? CompletableFuture.completedFuture(null) : engine.stop(this::release);
  }

  @Override
  public synchronized void look() {
    Stored found = load();
    if (found != null) {
      failures.check(found.state());
    }
  }

  @Override
  public boolean isUnderWay() {
    return state().isUnderWay();
  }

  @Override
  public void advance() throws InterruptedException {
    long millis = Math.clamp(heartbeat.toMillis(), 1, ATTENDED_INTERVAL.toMillis());
    Thread thread = worker;
    if (thread != null && failure == null) {
      thread.join(millis);
    } else {
      Thread.sleep(millis);
    }
    synchronized (this) {
      if (hasLeft) {
        throw new InterruptedException();
      }
      Step ignored = step();
      LatchkeyException failed = failure;
      if (failed != null) {
        throw failed;
      }
    }
  }

  @Override
  public synchronized void leave() {
    hasLeft = true;
    release();
  }

  @Override
  public void start(String by, @Nullable Long rate) {
    request(by, List.of(), rate);
  }

  @Override
  public void decrypt(String by, @Nullable Long rate) {
    request(by, data.plain(), rate);
  }

  @Override
  public RunPause pause(String by) {
    boolean isHere = work != null;
    Stored before = repeated(() -> storePause(by)).orElse(null);
    if (before == null) {
      return RunPause.NO_RUN;
    }
    JobState run = before.state();
    if (data.all().stream().anyMatch(Reencryption::acceptsPlaintext)) {
      run =
          run.filling(probeIndexes()); // only the rows show whether their indexes were filled first
    }
    List<String> risks = urgency.risks(run);
    return new RunPause(
        !run.isPaused(),
        run.isPaused() ? null : run.instance(),
        !isHere && run.claim(before.age()) == RunState.Claim.EXPIRED,
        risks.isEmpty() ? null : String.join(" ", risks));
  }

  /** Returns the run as it was before; empty if no run is unfinished. */
  private Optional<Stored> storePause(String by) {
    Stored found = load();
    if (found == null || found.state().progress().complete()) {
      return Optional.empty();
    }
    JobState run = found.state();
    if (!run.isPaused()) {
      ReencryptionWork running = work;
      if (running != null) {
        JobProgress progress = running.progress();
        run = progress.complete() ? run : passes.reached(run, progress, running);
      }
      save(
          StepChecks.noted(run.paused(by, clock.instant()), /* wasOvertaken= */ false),
          found.generation());
      end();
      logger.info("{}: paused by {}", description(), by);
    }
    return Optional.of(found);
  }

  /** Repeats a read and its write if a report of the worker comes between them. */
  private synchronized <T> T repeated(Supplier<T> change) {
    for (int attempt = 1; ; attempt++) {
      try {
        return change.get();
      } catch (WriteConflictException ex) {
        if (attempt == ATTEMPTS) {
          throw ex;
        }
      }
    }
  }

  /**
   * @param decrypts the data to decrypt; empty to re-encrypt
   */
  private synchronized void request(String by, List<String> decrypts, @Nullable Long rate) {
    Optional.ofNullable(updateTriggers).ifPresent(TriggerFacts::forget);
    boolean wasWorking = repeated(() -> storeRequest(by, decrypts, rate));
    Following engine = following;
    if (engine != null && !wasWorking) {
      engine.start(heartbeat);
    }
  }

  /** Returns whether this instance was already working on the run. */
  private boolean storeRequest(String by, List<String> decrypts, @Nullable Long rate) {
    Stored found = load(); // even a worker has to, since it may not have noticed a pause
    if (found == null || found.state().progress().complete()) {
      end();
    }
    boolean wasWorking = work != null;
    if (found == null) {
      claim(limited(passes.requested(by, decrypts, null), rate), 0);
    } else {
      JobState last = found.state();
      boolean isSame = !last.progress().complete() && last.decrypts().equals(decrypts);
      if (isFree(found)) {
        // an automatic retry keeps the problem until it gets further, so that no alert flaps
        claim(
            limited(isSame ? retried(last, by) : passes.requested(by, decrypts, last), rate),
            found.generation());
      } else if (!isSame) {
        throw new RotationRefusedException(
            "Keyset %s: a %s is running"
                .formatted(keyset.name(), last.decryptsData() ? "decryption" : "re-encryption"),
            "Send the action again when that run is complete.",
            null);
      } else if (rate != null) {
        save(limited(last, rate), found.generation()); // the worker finds it at its next report
      }
    }
    return wasWorking;
  }

  /** An operator's run may pass a trigger that stops a run for missed rows. */
  private static JobState retried(JobState last, String by) {
    JobState next = last.with(last.progress().retried());
    return MissedRows.hasRequested(last) ? next.takenOverBy(by) : next;
  }

  /** The response says whether an inherited rate applies, which depends on the indexes. */
  private JobState limited(JobState run, @Nullable Long rate) {
    if (rate != null) {
      return run.limitedTo(rate, keys.metadata().active().id());
    }
    return run.rate() == null ? run : run.filling(probeIndexes());
  }

  /** Asks the databases which indexes cannot be searched. */
  private List<String> probeIndexes() {
    return data.names().stream()
        .filter(name -> counters.stream().anyMatch(it -> it.needsFilling(name)))
        .toList();
  }

  /** After an interruption, the operator may have removed its cause. */
  private boolean isFree(Stored found) {
    JobProgress progress = found.state().progress();
    return work == null
        && (progress.complete()
            || progress.problem() != null
            || found.state().isClaimable(found.age()));
  }

  /** The first step comes a heartbeat after startup, and reports a failure of the store. */
  private synchronized void lookEarly() {
    try {
      Stored ignored = looked || failure != null ? stored : load();
    } catch (LatchkeyException ex) {
      failure = ex;
    }
  }

  /** Reads how far an unfinished run has come in a column. Changes nothing, so it needs no lock. */
  Optional<RegisteredColumn.OpenRun> openRunOf(String name) {
    return data.names().contains(name)
        ? documents.load().flatMap(it -> it.state().openIn(name))
        : Optional.empty();
  }

  /** How many rows of a column have failed, and are not known to be fixed. */
  long failedIn(String name) {
    if (!looked && data.names().contains(name)) {
      lookEarly();
    }
    Stored known = stored;
    return known == null
        ? 0
        : failures.of(known.state()).stream()
            .filter(column -> column.name().equals(name))
            .mapToLong(DataProgress::failed)
            .sum();
  }

  @Override
  public KeysetStatus.@Nullable Reencryption status() {
    return report.status(stored, work);
  }

  @Override
  public RunState state() {
    return report.state(stored, work);
  }

  @Override
  public List<Problem> attention() {
    return report.problems(stored, work, looked);
  }

  @Override
  public Optional<String> converterOf(String name) {
    return data.all().stream()
        .filter(it -> it.what().equals(name))
        .findFirst()
        .flatMap(Reencryption::converter);
  }

  @Override
  public boolean isAutomatic() {
    return triggers.isAutomatic();
  }

  @Override
  public @Nullable LatchkeyException failure() {
    return failure;
  }

  @Override
  public void referencesRemain(long key) {
    if (triggers.referencesRemain(key)) {
      wake();
    }
  }

  @Override
  public RowCheck rowCheck(IndexKeys indexKeys) {
    Stored known = stored;
    RowCheck check =
        known == null ? RowCheck.NOT_BEGUN : checks.result(indexKeys, known.state(), known.age());
    LatchkeyException failed = failure;
    return failed == null
        ? check
        : RowCheck.failed(
            check.columnsSince(),
            "the progress of its runs is unknown: " + failed.getMessage(),
            failed.action());
  }

  @Override
  public void requireCheck(RowCheck.@Nullable Due check) {
    if (checks.require(check)) {
      wake();
    }
  }

  @Override
  public void wake() {
    Following engine = following;
    if (engine != null) {
      engine.wake();
    }
  }

  @Override
  public String description() {
    return "Re-encryption with keyset " + keyset.name();
  }

  /** Reports the progress of this instance, or looks whether there is something to resume. */
  @Override
  public synchronized Step step() {
    try {
      if (work == null) {
        resumeIfPossible();
        if (work == null && stored != null) {
          failures.check(stored.state());
        }
      } else if (keys.isStoredIn(keysets)) {
        report(work);
      } else {
        logger.warn("{}: stopped, since the store was rolled back or replaced", description());
        end();
      }
      failure = null;
    } catch (WriteConflictException ex) {
      logger.debug("{}: another instance updated the progress first", description());
    } catch (LatchkeyException ex) {
      LatchkeyException before = failure;
      failure = ex;
      boolean isNew = before == null || !Objects.equals(before.getMessage(), ex.getMessage());
      if (isNew && !(ex instanceof StoreUnavailableException)) { // a refresh reports an outage

        logger.warn("{}: its progress is unknown: {}", description(), ex.getMessage());
      }
    }
    boolean open = stored != null && !stored.state().progress().complete();
    return new Step(open ? heartbeat : interval, false);
  }

  private void resumeIfPossible() {
    Stored found = load();
    boolean isStaged = !keys.pairs().isEmpty() || (found != null && found.state().stage() != null);
    passes
        .due(found)
        // rows must not move to a key that a restart would lose
        .filter(next -> isStaged ? keys.isCurrentIn(keysets) : keys.isStoredIn(keysets))
        .filter(next -> !isNewForMissedRows(next, found) || stillMissesRows(found))
        .ifPresent(next -> claim(next, found == null ? 0 : found.generation()));
    Stage stage = found == null ? null : found.state().stage();
    if (work != null || found == null || stage == null) {
      return;
    }
    if (stage.isFromTheFuture(found.readAt())) {
      save(found.state().staged(stage.restarted(/* instance= */ null)), found.generation());
    } else if (checks.contradicts(found.state(), found.readAt(), data.names())) {
      restartWait(found);
    }
  }

  private static boolean isNewForMissedRows(JobState next, @Nullable Stored found) {
    return MissedRows.hasRequested(next) && (found == null || found.state().progress().complete());
  }

  /** A count reports rows before a probe refuses their searches, and the keys may be outdated. */
  private boolean stillMissesRows(@Nullable Stored found) {
    return keys.isCurrentIn(keysets)
        && probeIndexes().isEmpty()
        && (found == null
                ? missed.due(null, Duration.ZERO)
                : missed.due(found.state(), found.age()))
            .isPresent();
  }

  /** Once the next column is forgotten, or no other instance can run, the stage is obsolete. */
  private void restartWait(Stored found) {
    keys.readData();
    boolean isObsolete = keys.missingData().isEmpty() || keys.settlingTime().isZero();
    Stage stage = Objects.requireNonNull(found.state().stage());
    save(
        found.state().staged(isObsolete ? null : stage.restarted(InstanceName.get())),
        found.generation());
  }

  private void claim(JobState found, long generation) {
    Stored last = stored;
    JobState state = passes.resumable(found, last == null ? null : last.state().stage());
    String instance = InstanceName.get();
    save(state.claimedBy(instance, heartbeat), generation);
    triggers.claimed();
    logger.info(
        "{}: {} on instance {} (requested by {}){}",
        description(),
        state.progress().read() == 0 ? "started" : "resumed after " + state.progress(),
        instance,
        state.by(),
        state.decryptsData() ? ", to decrypt the " + String.join(", ", state.decrypts()) : "");
    ReencryptionWork next =
        new ReencryptionWork(
            state.decryptsData() ? data.decrypting(state.decrypts()) : data.all(),
            state.progress());
    Thread thread = DaemonThreads.named("latchkey-reencrypt").newThread(() -> run(state, next));
    work = next;
    worker = thread;
    applyRate(state);
    thread.start();
  }

  private void applyRate(JobState run) {
    ReencryptionWork running = work;
    if (running != null) {
      running.limit(Objects.requireNonNullElse(urgency.rateOf(run), 0L));
    }
  }

  private void run(JobState state, ReencryptionWork next) {
    TriggerFacts facts = updateTriggers;
    if (facts != null && !state.decryptsData()) {
      next.obey(new TriggerHolds<>(facts, !MissedRows.hasRequested(state), next::isStopped));
    }
    next.run(
        () -> {
          writers.examine(state, data.all());
          next.fill(probeIndexes());
          if (!next.fills().isEmpty()) {
            wake(); // the rows soon no longer show that to other instances
          }
        });
    wake(); // report the end
  }

  /** The progress as of now is at least what was done when the work ended. */
  private void report(ReencryptionWork running) {
    boolean ended = running.hasEnded();
    JobProgress progress = running.progress();
    Stored claimed = Objects.requireNonNull(stored);
    if (!claimed.state().decryptsData() && checks.isOutdated(claimed.state())) {
      end(); // the next step would otherwise wait for the rest of a run that does not count
      claim(claimed.state(), claimed.generation());
      return;
    }
    if (progress.complete()) {
      keys.readData();
    }
    try {
      save(passes.reached(claimed.state(), progress, running), claimed.generation());
    } catch (WriteConflictException ex) {
      Stored found = load();
      if (found == null || work == null) {
        end();
        return;
      }
      save(
          passes.reached(found.state(), progress, running),
          found.generation()); // the rate has changed, or the last response was lost
    }
    if (ended || progress.complete()) {
      end();
    }
    if (progress.complete()) {
      keys.countSoon();
    }
    if (!progress.complete() || Objects.requireNonNull(stored).state().progress().complete()) {
      log(progress, ended || progress.complete());
    } else {
      resumeIfPossible();
    }
  }

  private void log(JobProgress progress, boolean ended) {
    Instant now = clock.instant();
    if (ended || !Durations.isWithin(LOG_INTERVAL, loggedAt, now)) {
      loggedAt = now;
      List<String> skipped =
          progress.complete() ? Objects.requireNonNull(stored).state().skipped() : List.of();
      if (skipped.isEmpty()) {
        logger.info("{}: {}{}", description(), progress.complete() ? "done: " : "", progress);
      } else {
        logger.info("{}: {}, but {}", description(), progress, JobState.lacks(skipped));
      }
    }
  }

  private void end() {
    if (work != null) {
      work.stop();
    }
    work = null;
    worker = null;
  }

  private synchronized void release() {
    ReencryptionWork running = work;
    Thread thread = worker;
    Stored claimed = stored;
    end();
    if (running == null || thread == null || claimed == null) {
      return;
    }
    try {
      thread.join(BATCH_TIMEOUT.toMillis());
      save(
          passes.reached(claimed.state().claimedBy(null, heartbeat), running.progress(), running),
          claimed.generation());
      logger.info(
          "{}: stopped here after {}; another instance can resume it",
          description(),
          running.progress());
    } catch (InterruptedException ex) {
      Thread.currentThread().interrupt();
    } catch (LatchkeyException ex) {
      logger.debug("{}: another instance resumes later", description());
    }
  }

  private @Nullable Stored load() {
    Stored found = documents.load().orElse(null);
    if (found == null) {
      if (work == null && stored != null) { // the store was restored to a time before the first run
        stored = null;
        keys.reencrypted();
        keys.countSoon();
      }
      looked = true;
      return null;
    }
    if (work != null && !InstanceName.get().equals(found.state().instance())) {
      logger.info(
          "{}: {}",
          description(),
          found.state().isPaused() ? found.state().pause() : "another instance has taken over");
      end();
    }
    if (isNewEnd(found) && !found.state().skipped().isEmpty()) {
      keys.readData(); // the names may be newer than those that this instance knows
    }
    accept(found);
    return found;
  }

  private void accept(Stored next) {
    boolean hasEnded = isNewEnd(next);
    if (hasEnded) {
      failures.expire();
      triggers.completed(/* here= */ work != null);
      missed.completed(next.state(), clock.instant());
      keys.reencrypted();
      if (looked) {
        keys.rowsRead();
        afterRun.accept(visited(next.state()));
        if (triggers.needsCountAfter(next.state())) {
          keys.countSoon();
        }
      } else if (keys.olderRows() > 0 && clock.instant().minus(next.age()).isAfter(createdAt)) {
        afterRun.accept(visited(next.state())); // the count at startup may have preceded the end
      }
    }
    stored = next;
    looked = true;
    applyRate(next.state());
    if (hasEnded) {
      keys.proceed();
    }
  }

  /** An earlier version stored no columns. */
  private Set<String> visited(JobState job) {
    List<DataProgress> columns = job.progress().columns();
    return Set.copyOf(
        columns.isEmpty() ? data.names() : columns.stream().map(DataProgress::name).toList());
  }

  /** After a restore of the store, another run can end with the same generation. */
  private boolean isNewEnd(Stored next) {
    Stored before = stored;
    return next.state().progress().complete()
        && (before == null
            || before.generation() != next.generation()
            || !before.state().progress().complete()
            || !before.state().startedAt().equals(next.state().startedAt()));
  }

  private void save(JobState state, long generation) {
    accept(documents.save(state, generation));
  }
}
