package dev.latchkey.internal;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Gives a deadline to calls that have none, by running them on other threads. A call is interrupted
 * once its caller stops waiting.
 */
public final class TimedCalls implements AutoCloseable {

  private static final int IDLE_SECONDS = 10;

  private final ThreadPoolExecutor threads;

  private TimedCalls(ThreadPoolExecutor threads) {
    this.threads = threads;
    threads.allowCoreThreadTimeOut(true);
  }

  /** Starts each call immediately, however many earlier calls hang. */
  public static TimedCalls unlimited(String threadName) {
    return new TimedCalls(
        new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            DaemonThreads.named(threadName)));
  }

  /**
   * Runs a limited number of calls at a time, including overdue ones. Other calls wait in order,
   * within their deadline.
   */
  public static TimedCalls atMost(int calls, String threadName) {
    return new TimedCalls(
        new ThreadPoolExecutor(
            calls,
            calls,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            DaemonThreads.named(threadName)));
  }

  /**
   * Runs a call, and waits for its result.
   *
   * @throws ExecutionException if the call throws an exception. An {@link Error} is thrown as it is
   */
  public <T> T within(Duration deadline, Callable<T> call)
      throws ExecutionException, InterruptedException, TimeoutException {
    FutureTask<T> task = new FutureTask<>(call);
    threads.execute(task);
    try {
      return task.get(deadline.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException ex) {
      if (ex.getCause() instanceof Error error) {
        throw error;
      }
      throw ex;
    } finally {
      if (task.cancel(true)) {
        threads.remove(task);
      }
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
