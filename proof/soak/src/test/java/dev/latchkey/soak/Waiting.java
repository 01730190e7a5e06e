package dev.latchkey.soak;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.core.ConditionTimeoutException;

/** Waits without failing, so that the soak can continue and report everything at its end. */
final class Waiting {

  private Waiting() {}

  /** Returns whether the condition held in time. */
  static boolean until(Duration limit, Callable<Boolean> condition) {
    try {
      await()
          .dontCatchUncaughtExceptions()
          .pollInSameThread()
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(250))
          .atMost(limit)
          .until(condition);
      return true;
    } catch (ConditionTimeoutException ex) {
      return false;
    }
  }

  /** Lets a fault, or the calm after it, last. */
  static void seconds(int seconds) {
    until(Duration.ofSeconds(seconds), () -> false);
  }
}
