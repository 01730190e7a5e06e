package dev.latchkey.follow.internal;

import dev.latchkey.internal.DaemonThreads;
import dev.latchkey.internal.WakingTimer;
import java.time.Clock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Follows any number of subjects on one pool of daemon threads. A step gets a new thread if all
 * others are busy, so a slow store or a slow step never delays another subject. Each subject takes
 * one step at a time. Threads end while there is nothing to do.
 */
public final class Followers implements AutoCloseable {

  private final Clock clock;
  private final ScheduledThreadPoolExecutor timer;
  private final ThreadPoolExecutor workers;
  private final CompletableFuture<Boolean> inUse = new CompletableFuture<>();

  /** Starts no thread until the first step is due. */
  public Followers(Clock clock) {
    this.clock = clock;
    this.timer = DaemonThreads.executor("latchkey-timer", 1);
    this.timer.setRemoveOnCancelPolicy(true);
    this.workers =
        new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            10,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            DaemonThreads.named("latchkey-follow"));
  }

  /** Adds a subject. Its first step is due when {@link Following#start(Duration)} says so. */
  public Following follow(Followed subject) {
    inUse.complete(true);
    return new Following(subject, new WakingTimer(timer, clock), workers, clock);
  }

  /** Runs a task when the first subject is added, or now if there has been one. */
  public void onceInUse(Runnable task) {
    CompletableFuture<?> ignored = inUse.thenRun(task);
  }

  /** Runs short tasks for the subjects on the same threads. */
  public Executor executor() {
    return workers;
  }

  /** Takes no further step, and interrupts those that are running. */
  @Override
  public void close() {
    timer.shutdownNow();
    workers.shutdownNow();
  }
}
