package dev.latchkey.key.rotation.internal.remote;

import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.Backoff;
import dev.latchkey.internal.DurationText;
import dev.latchkey.internal.Durations;
import dev.latchkey.internal.problem.Outage;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits for a new key of a KMS that is eventually consistent. For any other KMS, it does not wait.
 */
record ConsistencyWait(Kms kms, Clock clock) {

  private static final Logger logger = LoggerFactory.getLogger(ConsistencyWait.class);

  private static final Duration BRIEF = Duration.ofSeconds(5);
  private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

  /** Retries for a short time, for a step that the next refresh tries again. */
  <T> T briefly(Supplier<T> attempt) {
    return atMost(brief(), failure -> true, attempt);
  }

  private Duration brief() {
    return Collections.min(List.of(BRIEF, kms.keys().consistencyDelay()));
  }

  /** Waits fully for a key that lags, but only briefly for a KMS that is down or throttles. */
  <T> T unlessDown(Supplier<T> attempt) {
    return atMost(
        kms.keys().consistencyDelay(),
        failure -> !Outage.isBehind(failure),
        () -> atMost(brief(), Outage::isBehind, attempt));
  }

  /** Retries for the whole consistency delay, for a step that nothing repeats. */
  <T> T fully(Supplier<T> attempt) {
    return atMost(kms.keys().consistencyDelay(), failure -> true, attempt);
  }

  private <T> T atMost(
      Duration limit, Predicate<StoreUnavailableException> mayEnd, Supplier<T> attempt) {
    Instant start = clock.instant();
    Duration waited = Duration.ZERO; // the clock of an application's test may be fixed
    for (int failures = 0; ; failures++) {
      boolean isLast =
          waited.compareTo(limit) >= 0 || !Durations.isWithin(limit, start, clock.instant());
      try {
        return attempt.get();
      } catch (StoreUnavailableException ex) {
        Duration pause = Backoff.doubled(FIRST_PAUSE, failures, LONGEST_PAUSE);
        if (isLast || !mayEnd.test(ex) || !Backoff.sleep(pause)) {
          throw ex;
        }
        if (failures == 0) {
          logger.info(
              "Keyset {}: waiting up to {} for a new key: {}",
              kms.keyset().name(),
              DurationText.of(limit),
              ex.getMessage());
        }
        waited = waited.plus(pause);
      }
    }
  }
}
