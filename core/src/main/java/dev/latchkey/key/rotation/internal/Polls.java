package dev.latchkey.key.rotation.internal;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * When an instance polls the keysets of an owner: at the interval, from a random time within the
 * first one, so that instances that start together are spread.
 *
 * <p>Startup has just read the keysets, so a poll within the first half of the interval is
 * postponed by that half. A short job or a test then sees no poll, unless a step is due.
 */
final class Polls {

  private final Duration interval;
  private final Duration half;
  private final Duration first;
  private final BooleanSupplier stepIsDue;
  private final Runnable poll;
  private boolean early;
  private boolean postponed;

  Polls(Duration interval, RandomGenerator random, BooleanSupplier stepIsDue, Runnable poll) {
    this.interval = interval;
    this.half = interval.dividedBy(2);
    this.first = Duration.ofMillis(random.nextLong(interval.toMillis() + 1));
    this.stepIsDue = stepIsDue;
    this.poll = poll;
    this.early = first.compareTo(half) < 0;
  }

  /** How long to wait until the first call of {@link #next()}. */
  Duration first() {
    return first;
  }

  /** Polls unless it is too early, and returns how long to wait until the next call. */
  Duration next() {
    if (early) {
      early = false;
      postponed = !stepIsDue.getAsBoolean();
      if (postponed) {
        return half;
      }
    }
    poll.run();
    Duration delay = postponed ? half : interval;
    postponed = false;
    return delay;
  }
}
