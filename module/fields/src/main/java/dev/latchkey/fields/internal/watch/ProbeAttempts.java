package dev.latchkey.fields.internal.watch;

import dev.latchkey.follow.internal.Following;
import dev.latchkey.internal.Backoff;
import dev.latchkey.sql.internal.dialect.RowErrors;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs one probe in the background when searches ask for it, with growing pauses. */
final class ProbeAttempts {

  /** How long a probe may take. */
  static final Duration TIMEOUT = Duration.ofSeconds(2);

  private static final Duration LEAST_PAUSE = Duration.ofSeconds(1);

  private static final Duration LONGEST_PAUSE = Duration.ofHours(1);

  private final Runnable probe;
  private final Executor background;
  private final Clock clock;

  private CompletableFuture<@Nullable Void> attempt = CompletableFuture.completedFuture(null);
  private @Nullable Instant awaitedUntil;
  private Instant restedAt = Instant.MIN;
  private int attempts;
  private @Nullable RuntimeException failure;

  ProbeAttempts(Runnable probe, Executor background, Clock clock) {
    this.probe = probe;
    this.background = background;
    this.clock = clock;
  }

  /**
   * Starts an attempt, unless one is running or has just ended.
   *
   * @param isUrgent whether searches fail until it succeeds, so that the pause does not grow
   */
  synchronized CompletableFuture<@Nullable Void> start(boolean isUrgent) {
    Duration pause =
        Backoff.doubled(LEAST_PAUSE, isUrgent ? 0 : Math.max(0, attempts - 1), LONGEST_PAUSE);
    if (attempt.isDone() && clock.instant().isAfter(restedAt.plus(pause))) {
      awaitedUntil = null;
      attempt = CompletableFuture.runAsync(this::run, background);
    }
    return attempt;
  }

  /**
   * Starts the probe if it is due, and waits for its result. All callers share one deadline, and
   * none waits after a timeout.
   */
  void await(boolean isUrgent) {
    CompletableFuture<@Nullable Void> running;
    Duration left;
    synchronized (this) {
      running = start(isUrgent);
      Instant now = clock.instant();
      if (awaitedUntil == null) {
        awaitedUntil = failure != null && RowErrors.isTimeout(failure) ? now : now.plus(TIMEOUT);
      }
      left = Duration.between(now, awaitedUntil);
    }
    Following.await(left, Stream.of(running));
  }

  private void run() {
    RuntimeException failed = null;
    try {
      probe.run();
    } catch (RuntimeException ex) {
      failed = ex;
    }
    synchronized (this) {
      failure = failed;
      attempts++;
      restedAt = clock.instant();
    }
  }

  /** Why a repeated attempt has failed. */
  synchronized Optional<RuntimeException> failure() {
    return Optional.ofNullable(failure).filter(it -> attempts > 1);
  }
}
