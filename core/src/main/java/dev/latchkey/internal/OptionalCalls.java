package dev.latchkey.internal;

import dev.latchkey.LatchkeyException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends requests to a store that their callers can do without. Unlike with {@link TimedCalls}, a
 * request continues after its caller has stopped waiting. Until it ends, no other one is sent.
 */
public final class OptionalCalls {

  private volatile Future<?> overdue = CompletableFuture.completedFuture(null);

  /** Runs a call on another thread, and returns why it has not succeeded in time. */
  public Optional<LatchkeyException> attempt(Duration wait, Runnable call) {
    if (overdue.isDone()) {
      FutureTask<Boolean> task = new FutureTask<>(call, true);
      DaemonThreads.named("latchkey-optional").newThread(task).start();
      try {
        task.get(wait.toNanos(), TimeUnit.NANOSECONDS);
        return Optional.empty();
      } catch (ExecutionException ex) {
        return Optional.of(printable(ex.getCause() instanceof Exception cause ? cause : ex));
      } catch (TimeoutException ex) {
        overdue = task;
      } catch (InterruptedException ex) {
        Thread.currentThread().interrupt();
      }
    }
    return Optional.of(
        new LatchkeyException("The store has not responded in time", "Try again later."));
  }

  /** The message of a failure in an application's own store may contain a secret. */
  public static LatchkeyException printable(Exception failure) {
    return failure instanceof LatchkeyException known
        ? known
        : new LatchkeyException(
            "The store has failed with " + failure.getClass().getName(), "Check the store.");
  }
}
