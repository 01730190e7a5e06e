package dev.latchkey.test.internal;

import dev.latchkey.StoreUnavailableException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A service that counts its requests, and fails or waits as a test requires. Any thread can change
 * the script.
 *
 * @param <R> the kinds of requests
 */
public abstract class Scripted<R extends Enum<R>> {

  private final Map<R, Integer> counts = new ConcurrentHashMap<>();
  private final Map<R, Runnable> beforeEach = new ConcurrentHashMap<>();
  private final Map<R, Runnable> beforeNext = new ConcurrentHashMap<>();
  private final Map<R, RuntimeException> failures = new ConcurrentHashMap<>();
  private volatile @Nullable RuntimeException failureOfAll;

  /** Is unavailable until {@link #recover}. */
  public final void beginOutage() {
    fail(new StoreUnavailableException("The store is out", "Wait."));
  }

  /** Fails all requests until {@link #recover}. */
  public final void fail(RuntimeException failure) {
    failureOfAll = failure;
  }

  /** Fails the requests of one kind until {@link #recover}. */
  public final void fail(R request, RuntimeException failure) {
    failures.put(request, failure);
  }

  public final void recover() {
    failureOfAll = null;
    failures.clear();
  }

  /** Replaces the action that runs before each request of a kind. It may throw. */
  public final void beforeEach(R request, Runnable action) {
    beforeEach.put(request, action);
  }

  /** Runs an action once, such as the write of another instance. It may throw. */
  public final void beforeNext(R request, Runnable action) {
    beforeNext.put(request, action);
  }

  /** Includes the requests that failed. */
  public final int count(R request) {
    return counts.getOrDefault(request, 0);
  }

  protected final void receive(R request) {
    counts.merge(request, 1, Integer::sum);
    RuntimeException failure = failures.getOrDefault(request, failureOfAll);
    if (failure != null) {
      throw failure;
    }
    beforeEach.getOrDefault(request, () -> {}).run();
    Runnable once = beforeNext.remove(request);
    if (once != null) {
      once.run();
    }
  }
}
