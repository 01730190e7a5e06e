package dev.latchkey.reencryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.LatchkeyException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.follow.internal.Followed;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.follow.internal.Following;
import dev.latchkey.follow.internal.Step;
import dev.latchkey.internal.DaemonThreads;
import dev.latchkey.internal.Durations;
import dev.latchkey.internal.NewerFormatException;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.document.internal.CompanionDocuments;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.key.rotation.internal.data.DataReencryption;
import dev.latchkey.key.rotation.internal.data.InstanceName;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/**
 * Re-encrypts the data of one keyset once that is requested. One instance claims it and reports its
 * progress in a document next to the keyset. If its reports end, another instance resumes. Should
 * two ever work at the same time, they only do some work twice.
 */
final class ReencryptionJob implements DataReencryption, Followed {

  private static final ProblemKind DECRYPTION_WAITING = ProblemKind.warning("decryption-waiting");

  private static final Logger logger = LoggerFactory.getLogger(ReencryptionJob.class);

  private static final Duration LONGEST_HEARTBEAT = Duration.ofSeconds(10);

  /** How long stopping waits for the current batch. */
  private static final Duration BATCH_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

  private final KeysetId keyset;
  private final Keyset keys;
  private final JobTriggers triggers;
  private final List<Reencryption<?>> data;
  private final OpenFailures failures;

  private final LateWriters writers;

  private final KeysetStore keysets;
  private final KeysetStore documents;
  private final Duration interval;
  private final Duration heartbeat;
  private final Clock clock;
  private volatile @Nullable Following following;
  private volatile @Nullable Stored stored;
  private volatile boolean looked;

  private volatile Consumer<Set<String>> afterRun = names -> {};
  private volatile @Nullable ReencryptionWork work;
  private @Nullable Thread worker;
  private @Nullable Instant loggedAt;
  private volatile @Nullable LatchkeyException failure;

  /** The newest known document. */
  private record Stored(JobState state, long generation, Duration age) {}

  /**
   * @param interval how often an instance looks for work
   */
  ReencryptionJob(
      KeysetId keyset,
      Keyset keys,
      JobTriggers triggers,
      List<Reencryption<?>> data,
      KeysetStore keysets,
      Duration interval,
      Clock clock) {
    this.keyset = keyset;
    this.keys = keys;
    this.triggers = triggers;
    this.data = data;
    this.failures = new OpenFailures(data);
    this.writers = new LateWriters(keys, interval);
    this.keysets = keysets;
    this.documents = new CompanionDocuments(keysets, ReencryptionDocument.KIND);
    this.interval = interval;
    this.heartbeat = Collections.min(List.of(interval, LONGEST_HEARTBEAT));
    this.clock = clock;
  }

  /** Sets what receives the names of the visited data when a run on any instance has ended. */
  void onEnd(Consumer<Set<String>> listener) {
    afterRun = listener;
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
  public void start(String by) {
    request(by, List.of());
  }

  @Override
  public void decrypt(String by) {
    request(by, plain());
  }

  /**
   * @param decrypts the data to decrypt; empty to re-encrypt
   */
  private synchronized void request(String by, List<String> decrypts) {
    Stored found = work == null ? load() : stored;
    if (found == null) {
      claim(requested(by, decrypts, null), 0);
    } else {
      JobState last = found.state();
      boolean isSame = !last.progress().complete() && last.decrypts().equals(decrypts);
      if (isFree(found)) {
        claim(isSame ? last : requested(by, decrypts, last), found.generation());
      } else if (!isSame) {
        throw new RotationRefusedException(
            "Keyset %s: a %s is running"
                .formatted(keyset.name(), last.decryptsData() ? "decryption" : "re-encryption"),
            "Send the action again when that run is complete.",
            null);
      } else if (work != null) {
        return;
      } // else another instance works on it
    }

    Following engine = following;
    if (engine != null) {
      engine.start(heartbeat);
    }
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

  private JobState requested(String by, List<String> decrypts, @Nullable JobState last) {
    JobState next = JobState.requested(by, clock.instant()).following(last);
    return decrypts.isEmpty() ? next : next.decrypting(decrypts, last);
  }

  /** The names of the data that this instance writes as plaintext. */
  private List<String> plain() {
    return data.stream()
        .filter(Reencryption::writesPlaintext)
        .map(Reencryption::what)
        .distinct()
        .sorted()
        .toList();
  }

  /** Whether this instance encrypts one of these columns. */
  private boolean encryptsAnyOf(List<String> names) {
    return data.stream().anyMatch(each -> names.contains(each.what()) && !each.writesPlaintext());
  }

  private boolean canWorkOn(JobState job) {
    return plain().containsAll(job.decrypts());
  }

  /** How many rows of a column have failed, and are not known to be fixed. */
  long failedIn(String name) {
    if (!looked && names().contains(name)) {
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
    Stored known = stored;
    ReencryptionWork running = work;
    if (known == null) {
      return null;
    }
    JobProgress progress = running == null ? null : running.progress();
    // only the report of the end establishes that nothing is left out
    JobState state =
        progress == null || progress.complete() ? known.state() : known.state().with(progress);
    JobState.Scope scope = state.scope();
    return writers
        .reasonToWait(state)
        .map(reason -> state.with(state.progress().interrupted(reason)))
        .orElse(state)
        .status(
            triggers.skipped(state),
            (!state.decryptsData() && triggers.precedesRotation(state))
                || (scope != null && encryptsAnyOf(scope.plain())));
  }

  @Override
  public List<Problem> attention() {
    Stored known = stored;
    JobState job = known == null ? null : known.state();
    List<Problem> problems = new ArrayList<>();
    if (job != null && !job.progress().complete() && !canWorkOn(job)) {
      problems.add(
          DECRYPTION_WAITING.problem(
              ("the decryption of the %s needs an instance with Plaintext.WRITE. To cancel it, stop"
                      + " such instances and send {\"action\": \"reencrypt\"}.")
                  .formatted(String.join(", ", job.decrypts()))));
    } else if (looked) {
      triggers.attention(job).ifPresent(problems::add);
    }
    if (job != null) {
      writers.attention(job).ifPresent(problems::add);
      failures
          .of(job)
          .forEach(
              column ->
                  problems.add(OpenFailures.ROWS_FAILED.problem(OpenFailures.attention(column))));
    }
    return problems;
  }

  @Override
  public @Nullable LatchkeyException failure() {
    return failure;
  }

  @Override
  public void referencesRemain(long key) {
    Following engine = following;
    if (triggers.referencesRemain(key) && engine != null) {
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
      if (before == null || !Objects.equals(before.getMessage(), ex.getMessage())) {
        logger.warn("{}: its progress is unknown: {}", description(), ex.getMessage());
      }
    }
    boolean open = stored != null && !stored.state().progress().complete();
    return new Step(open ? heartbeat : interval, false);
  }

  private void resumeIfPossible() {
    Stored found = load();
    due(found)
        // rows must not move to a key that a restart would lose
        .filter(next -> keys.isStoredIn(keysets))
        .ifPresent(next -> claim(next, found == null ? 0 : found.generation()));
  }

  /** What there is to do without a request. */
  private Optional<JobState> due(@Nullable Stored found) {
    if (found == null) {
      return triggers.due(null, Duration.ZERO).map(by -> JobState.requested(by, clock.instant()));
    }
    JobState last = found.state();
    if (!last.progress().complete()) {
      return last.isClaimable(found.age())
              && canWorkOn(last)
              && writers.reasonToWait(last).isEmpty()
          ? Optional.of(last)
          : Optional.empty();
    }
    return triggers
        .due(last, found.age())
        .map(by -> requested(by, List.of(), last))
        .or(() -> rest(last));
  }

  /** Continues a re-encryption that has left out data which this instance has. */
  private Optional<JobState> rest(JobState last) {
    return Collections.disjoint(last.skipped(), keys.ownData())
        ? Optional.empty()
        : Optional.of(
            last.beginning(scope(triggers.precedesRotation(last) ? null : last.skipped())));
  }

  /** A position says that all before it is done, which holds only for the same data and key. */
  private JobState resumable(JobState state) {
    JobState.Scope scope = state.scope();
    if (scope == null
        || (!state.decryptsData()
            && (!LateWriters.continues(state, digest()) || triggers.precedesRotation(state)))) {
      return state.beginning(scope(null));
    }
    Position position = state.progress().position();
    List<String> names = names();
    boolean ambiguous =
        position != null
            && names.stream()
                .filter(position.data()::contains) // it may also name a tenant
                .anyMatch(name -> Collections.frequency(names, name) > 1);
    return ambiguous ? state.beginning(scope) : state;
  }

  private JobState.Scope scope(@Nullable List<String> skipped) {
    return new JobState.Scope(
        keys.metadata().active().id(), writers.marked(digest()), skipped, plain());
  }

  private String digest() {
    String modes = plain().isEmpty() ? "" : " " + plain();
    return UUID.nameUUIDFromBytes(
            (names() + " " + new TreeSet<>(keys.ownData()) + modes).getBytes(UTF_8))
        .toString();
  }

  private List<String> names() {
    return data.stream()
        .sorted(Comparator.comparing(Reencryption::what))
        .flatMap(Reencryption::inOrder)
        .map(Reencryption::what)
        .toList();
  }

  private void claim(JobState found, long generation) {
    JobState state = resumable(found);
    String instance = InstanceName.get();
    save(state.claimedBy(instance, heartbeat), generation);
    logger.info(
        "{}: {} on {} (requested by {}){}",
        description(),
        state.progress().read() == 0 ? "started" : "resumed after " + state.progress(),
        instance,
        state.by(),
        state.decryptsData() ? ", to decrypt the " + String.join(", ", state.decrypts()) : "");
    ReencryptionWork next =
        new ReencryptionWork(
            state.decryptsData() ? decrypting(state.decrypts()) : data, state.progress());
    Thread thread = DaemonThreads.named("latchkey-reencrypt").newThread(() -> run(state, next));
    work = next;
    worker = thread;
    thread.start();
  }

  private List<Reencryption<?>> decrypting(List<String> names) {
    return data.stream()
        .filter(each -> each.writesPlaintext() && names.contains(each.what()))
        .<Reencryption<?>>map(Reencryption::decrypting)
        .toList();
  }

  private void run(JobState state, ReencryptionWork next) {
    writers.examine(state, data);
    next.run();
    Following engine = following;
    if (engine != null) {
      engine.wake(); // report the end
    }
  }

  /** The progress as of now is at least what was done when the work ended. */
  private void report(ReencryptionWork running) {
    boolean ended = running.hasEnded();
    JobProgress progress = running.progress();
    Stored claimed = Objects.requireNonNull(stored);
    if (progress.complete()) {
      keys.readData();
    }
    try {
      save(reached(claimed.state(), progress), claimed.generation());
    } catch (WriteConflictException ex) {
      Stored found = load();
      if (found == null || !Objects.equals(found.state().instance(), claimed.state().instance())) {
        logger.info("{}: another instance has taken over", description());
        end();
        return;
      }
      save(reached(found.state(), progress), found.generation()); // the last response was lost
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

  /**
   * If the keyset has rotated meanwhile, the first rows need it again: any instance starts over.
   */
  private JobState reached(JobState state, JobProgress progress) {
    if (!progress.complete() || state.decryptsData()) {
      return state.with(progress);
    }
    return triggers.precedesRotation(state)
        ? state.claimedBy(null, heartbeat).beginning(scope(null))
        : writers
            .heldBack(state, progress)
            .map(state.claimedBy(null, heartbeat)::with)
            .orElseGet(() -> state.with(progress).lacking(keys.missingData()));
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
        logger.warn("{}: {}, but {}", description(), progress, JobState.lacks(skipped));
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
          reached(claimed.state().claimedBy(null, heartbeat), running.progress()),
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
    StoredDocument document = documents.load(keyset).orElse(null);
    if (document == null) {
      looked = true;
      return null;
    }
    Duration age = Duration.between(document.createdAt(), document.readAt());
    Stored found = new Stored(parse(document), document.generation(), age);
    if (isNewEnd(found) && !found.state().skipped().isEmpty()) {
      keys.readData(); // the names may be newer than those that this instance knows
    }
    accept(found);
    return found;
  }

  private void accept(Stored next) {
    if (isNewEnd(next)) {
      failures.expire();
      triggers.completed();
      keys.reencrypted();
      if (looked) {
        keys.rowsRead();
        afterRun.accept(visited(next.state()));
      }
    }
    stored = next;
    looked = true;
  }

  /** An earlier version stored no columns. */
  private Set<String> visited(JobState job) {
    List<DataProgress> columns = job.progress().columns();
    return Set.copyOf(
        columns.isEmpty() ? names() : columns.stream().map(DataProgress::name).toList());
  }

  private boolean isNewEnd(Stored next) {
    Stored before = stored;
    return next.state().progress().complete()
        && (before == null || before.generation() != next.generation());
  }

  private JobState parse(StoredDocument document) {
    String unreadable =
        "%s is not the progress of a re-encryption that this version of Latchkey can read"
            .formatted(documents.location(keyset));
    try {
      if (JobState.isNewer(document.content())) {
        throw new NewerFormatException(unreadable);
      }
      return JobState.read(document.content());
    } catch (JacksonException ex) {
      throw new LatchkeyException(unreadable, "Update all instances to the same version.");
    }
  }

  private void save(JobState state, long generation) {
    StoredDocument saved = documents.save(keyset, state.write(), generation);
    accept(new Stored(state, saved.generation(), Duration.ZERO));
  }
}
