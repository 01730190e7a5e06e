package dev.latchkey.reencryption;

import dev.latchkey.LatchkeyException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.follow.internal.Followed;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.follow.internal.Following;
import dev.latchkey.follow.internal.Step;
import dev.latchkey.internal.DaemonThreads;
import dev.latchkey.internal.Durations;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.document.internal.CompanionDocuments;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.DataReencryption;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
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

  private static final Logger logger = LoggerFactory.getLogger(ReencryptionJob.class);

  private static final Duration LONGEST_HEARTBEAT = Duration.ofSeconds(10);

  /** How long stopping waits for the current batch. */
  private static final Duration BATCH_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

  private final KeysetId keyset;
  private final List<Reencryption<?>> data;
  private final KeysetStore documents;
  private final Duration interval;
  private final Duration heartbeat;
  private final Clock clock;
  private volatile @Nullable Following following;
  private volatile @Nullable Stored stored;
  private volatile @Nullable ReencryptionWork work;
  private @Nullable Thread worker;
  private @Nullable Instant loggedAt;
  private @Nullable String problem;

  /** The newest known document. */
  private record Stored(JobState state, long generation, Duration age) {}

  /**
   * @param interval how often an instance looks for work
   */
  ReencryptionJob(
      KeysetId keyset,
      List<Reencryption<?>> data,
      KeysetStore keysets,
      Duration interval,
      Clock clock) {
    this.keyset = keyset;
    this.data = data;
    this.documents = new CompanionDocuments(keysets, ReencryptionDocument.KIND);
    this.interval = interval;
    this.heartbeat = Collections.min(List.of(interval, LONGEST_HEARTBEAT));
    this.clock = clock;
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
  public synchronized void start(String by) {
    if (work != null) {
      return;
    }
    Stored found = load();
    if (found == null || found.state().progress().complete()) {
      claim(JobState.requested(by, clock.instant()), found == null ? 0 : found.generation());
    } else if (found.state().isClaimable(found.age())) {
      claim(found.state(), found.generation());
    } // else another instance works on it
    Following engine = following;
    if (engine != null) {
      engine.start(heartbeat);
    }
  }

  @Override
  public KeysetStatus.@Nullable Reencryption status() {
    Stored known = stored;
    ReencryptionWork running = work;
    if (known == null) {
      return null;
    }
    return (running == null ? known.state() : known.state().with(running.progress())).status();
  }

  @Override
  public String description() {
    return "Re-encryption with keyset " + keyset.name();
  }

  /** Reports the progress of this instance, or looks whether there is something to resume. */
  @Override
  public synchronized Step step() {
    try {
      if (work != null) {
        report(work);
      } else {
        resumeIfPossible();
      }
      problem = null;
    } catch (WriteConflictException ex) {
      logger.debug("{}: another instance was first", description());
    } catch (LatchkeyException ex) {
      if (!Objects.equals(problem, ex.getMessage())) {
        problem = ex.getMessage();
        logger.warn("{}: its progress is unknown: {}", description(), problem);
      }
    }
    boolean open = stored != null && !stored.state().progress().complete();
    return new Step(open ? heartbeat : interval, false);
  }

  private void resumeIfPossible() {
    Stored found = load();
    if (found != null && found.state().isClaimable(found.age())) {
      claim(found.state(), found.generation());
    }
  }

  private void claim(JobState state, long generation) {
    String instance = instance();
    save(state.claimedBy(instance, heartbeat), generation);
    logger.info(
        "{}: {} on {} (requested by {})",
        description(),
        state.progress().read() == 0 ? "started" : "resumed after " + state.progress(),
        instance,
        state.by());
    ReencryptionWork next = new ReencryptionWork(data, state.progress());
    Thread thread = DaemonThreads.named("latchkey-reencrypt").newThread(() -> run(next));
    work = next;
    worker = thread;
    thread.start();
  }

  private void run(ReencryptionWork next) {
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
    try {
      save(claimed.state().with(progress), claimed.generation());
    } catch (WriteConflictException ex) {
      Stored found = load();
      if (found == null || !Objects.equals(found.state().instance(), claimed.state().instance())) {
        logger.info("{}: another instance has taken over", description());
        end();
        return;
      }
      save(found.state().with(progress), found.generation()); // the last response was lost
    }
    if (ended) {
      end();
    }
    log(progress, ended);
  }

  private void log(JobProgress progress, boolean ended) {
    Instant now = clock.instant();
    if (ended || !Durations.isWithin(LOG_INTERVAL, loggedAt, now)) {
      loggedAt = now;
      logger.info("{}: {}{}", description(), progress.complete() ? "done: " : "", progress);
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
          claimed.state().claimedBy(null, heartbeat).with(running.progress()),
          claimed.generation());
      logger.info("{}: left to other instances after {}", description(), running.progress());
    } catch (InterruptedException ex) {
      Thread.currentThread().interrupt();
    } catch (LatchkeyException ex) {
      logger.debug("{}: another instance resumes later", description());
    }
  }

  /** Looked up only when needed, since that may ask a name server. */
  private static String instance() {
    long process = ProcessHandle.current().pid();
    try {
      return "%s/%s".formatted(InetAddress.getLocalHost().getHostName(), process);
    } catch (UnknownHostException ex) {
      return "process " + process;
    }
  }

  private @Nullable Stored load() {
    StoredDocument document = documents.load(keyset).orElse(null);
    if (document == null) {
      return null;
    }
    Duration age = Duration.between(document.createdAt(), document.readAt());
    stored = new Stored(parse(document), document.generation(), age);
    return stored;
  }

  private JobState parse(StoredDocument document) {
    try {
      return JobState.read(document.content());
    } catch (JacksonException ex) {
      throw new LatchkeyException(
          "%s is not the progress of a re-encryption that this version of Latchkey can read"
              .formatted(documents.location(keyset)),
          "Update all instances to the same version.");
    }
  }

  private void save(JobState state, long generation) {
    StoredDocument saved = documents.save(keyset, state.write(), generation);
    stored = new Stored(state, saved.generation(), Duration.ZERO);
  }
}
