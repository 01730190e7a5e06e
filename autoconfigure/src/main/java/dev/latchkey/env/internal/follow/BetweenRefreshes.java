package dev.latchkey.env.internal.follow;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/** Reads problems between two refreshes of beans. */
public final class BetweenRefreshes {

  private static final Duration LONGEST_REFRESH = Duration.ofSeconds(2);

  /** Most refreshes end within this time, and a health probe allows a second. */
  private static final Duration WAIT = Duration.ofMillis(500);

  private final Lock refreshing;
  private final ProblemSource source;
  private List<Problem> last = List.of();
  private @Nullable Long busySince;

  public BetweenRefreshes(Lock refreshing, ProblemSource source) {
    this.refreshing = refreshing;
    this.source = source;
  }

  /** The current problems. During a refresh, the last ones, until the refresh takes too long. */
  public synchronized List<Problem> get() {
    if (lock()) {
      try {
        busySince = null;
        last = source.problems();
        return last;
      } finally {
        refreshing.unlock();
      }
    }
    long now = System.nanoTime();
    if (busySince == null) {
      busySince = now;
    }
    return now - busySince < LONGEST_REFRESH.toNanos() ? last : source.problems();
  }

  /** Tries to acquire the lock. Only the first caller during a refresh waits. */
  private boolean lock() {
    try {
      return refreshing.tryLock(busySince == null ? WAIT.toMillis() : 0, TimeUnit.MILLISECONDS);
    } catch (InterruptedException ex) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
