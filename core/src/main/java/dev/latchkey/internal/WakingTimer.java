package dev.latchkey.internal;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;

/**
 * Runs tasks on time although the machine sleeps. An executor does not count the time for which a
 * laptop or a virtual machine is suspended, but leases and tokens expire meanwhile. So a long delay
 * also ends when the clock has passed its end.
 *
 * @param interval how often to look at the clock during a long delay
 */
public record WakingTimer(ScheduledExecutorService executor, Clock clock, Duration interval) {

  public WakingTimer(ScheduledExecutorService executor, Clock clock) {
    this(executor, clock, Duration.ofSeconds(30));
  }

  /**
   * Runs a task once, unless the result is canceled before.
   *
   * @throws java.util.concurrent.RejectedExecutionException if the executor has been shut down
   */
  public ScheduledFuture<?> schedule(Runnable task, Duration delay) {
    Runnable once = new FutureTask<>(task, true);
    Instant due = clock.instant().plus(delay);
    ScheduledFuture<?> timed = executor.schedule(once, delay.toMillis(), MILLISECONDS);
    watch(once, timed, due);
    return timed;
  }

  private void watch(Runnable task, ScheduledFuture<?> timed, Instant due) {
    if (!timed.isDone() && timed.getDelay(MILLISECONDS) > interval.toMillis()) {
      Future<?> ignored =
          executor.schedule(() -> runIfDue(task, timed, due), interval.toMillis(), MILLISECONDS);
    }
  }

  private void runIfDue(Runnable task, ScheduledFuture<?> timed, Instant due) {
    if (clock.instant().isBefore(due)) {
      watch(task, timed, due);
    } else if (timed.cancel(false)) {
      task.run();
    }
  }
}
