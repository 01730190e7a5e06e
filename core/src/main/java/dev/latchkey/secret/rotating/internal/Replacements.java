package dev.latchkey.secret.rotating.internal;

import dev.latchkey.follow.internal.Pacing;
import java.time.Duration;
import java.time.Instant;
import java.util.random.RandomGenerator;

/**
 * Limits how often a rejected value is replaced with another version. If a server rejects both
 * versions, they would otherwise alternate as fast as clients log in.
 */
final class Replacements {

  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

  /** A replacement after this time belongs to another rotation. */
  private static final Duration CALM = Duration.ofMinutes(1);

  private final Pacing pacing;
  private Instant last = Instant.MIN;
  private Duration pause = Duration.ZERO;

  Replacements(RandomGenerator random) {
    this.pacing = new Pacing(random);
  }

  boolean isAllowed(Instant now) {
    return !isWithin(pause, now);
  }

  /** Records a replacement. The pause doubles with each one that follows the last. */
  void record(Instant now) {
    if (!isWithin(CALM, now)) {
      pacing.succeeded();
    }
    last = now;
    pause = pacing.backoff(LONGEST_PAUSE);
  }

  /** A clock that was set back does not prolong the time. */
  private boolean isWithin(Duration time, Instant now) {
    return !now.isBefore(last) && now.isBefore(last.plus(time));
  }
}
