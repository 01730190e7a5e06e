package dev.latchkey.key.rotation.internal.plan;

import dev.latchkey.internal.DurationText;
import dev.latchkey.internal.Durations;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.KeysetStore;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Whether the time can be trusted to end the use of a key, which may lose data. Two clocks must
 * agree: the store's and this instance's. Where both are one, as in an embedded store, that clock
 * must not have jumped: a clock that measures only durations shows that it did.
 */
public final class ClockTrust {

  /** How long nothing ends after a jump, so that a person can notice it. */
  private static final Duration QUIET = Duration.ofHours(24);

  private final Clock clock;
  private final LongSupplier nanoTime;
  private final Duration maxDifference;
  private final boolean onlyClock;
  private Instant lastTime;
  private long lastNanos;
  private @Nullable Long jumpedAt;
  private Duration jump = Duration.ZERO;
  private Duration difference = Duration.ZERO;

  /**
   * @param clock this instance's clock
   * @param nanoTime measures durations, as {@link System#nanoTime()} does
   * @param maxDifference how far clocks may differ, and how far one may jump
   * @param shared whether other processes use the store: an embedded one has no clock of its own
   */
  public ClockTrust(
      Clock clock,
      LongSupplier nanoTime,
      Duration maxDifference,
      KeysetStore store,
      boolean shared) {
    this.clock = clock;
    this.nanoTime = nanoTime;
    this.maxDifference = maxDifference;
    this.onlyClock = !shared || !store.hasOwnClock();
    this.lastTime = clock.instant();
    this.lastNanos = nanoTime.getAsLong();
  }

  /** Compares the clocks at each response of the store. */
  public synchronized void observe(Instant storeTime) {
    Instant time = clock.instant();
    long nanos = nanoTime.getAsLong();
    notice(Duration.between(lastTime, time).minusNanos(nanos - lastNanos), Duration.ZERO);
    lastTime = time;
    lastNanos = nanos;
    difference = Duration.between(time, storeTime);
  }

  /**
   * Compares the only clock with the times that earlier processes stored. A clock before the newest
   * one was set back, or is not set yet, as after the start of a machine that does not keep the
   * time. A clock long after it may be ahead. So may a clock whose jump an earlier process has
   * already stored, since it promotes keys regardless: the pause that began then continues.
   *
   * @param longestGap how long a running application stores no time at most, or null
   */
  public synchronized void observeEarlier(KeysetMetadata keyset, @Nullable Duration longestGap) {
    List<Instant> stored =
        keyset.keys().stream().flatMap(key -> key.times().values().stream()).sorted().toList();
    Instant now = clock.instant();
    for (int i = 1; longestGap != null && i < stored.size(); i++) {
      Instant later = stored.get(i);
      Duration gap = Duration.between(stored.get(i - 1), later);
      // an application that runs daily takes each step up to a day late
      if (gap.compareTo(longestGap.plusDays(1)) > 0 && Durations.isWithin(QUIET, later, now)) {
        notice(gap, Duration.between(later, now));
      }
    }
    Duration since = Duration.between(stored.getLast(), now);
    if (since.isNegative() || (longestGap != null && since.compareTo(longestGap) > 0)) {
      notice(since, Duration.ZERO);
    }
  }

  private void notice(Duration drift, Duration ago) {
    if (onlyClock && exceeds(drift)) {
      jumpedAt = nanoTime.getAsLong() - ago.toNanos();
      jump = drift;
    }
  }

  /** Why no key's use may end now, or null. */
  public synchronized @Nullable String doubt() {
    if (exceeds(difference)) {
      return "the store's clock is %s %s this instance's"
          .formatted(
              DurationText.rounded(difference.abs()),
              difference.isNegative() ? "behind" : "ahead of");
    }
    if (jumpedAt != null && nanoTime.getAsLong() - jumpedAt < QUIET.toNanos()) {
      return jump.isNegative()
          ? "the clock was set back by %s".formatted(DurationText.rounded(jump.abs()))
          : "the clock went forward by %s: it was set, or this application did not run"
              .formatted(DurationText.rounded(jump));
    }
    return null;
  }

  /** Whether a time cannot be one that a right clock has shown. */
  boolean isInFuture(Instant time, Instant storeNow) {
    return time.isAfter(storeNow.plus(maxDifference));
  }

  private boolean exceeds(Duration duration) {
    return duration.abs().compareTo(maxDifference) > 0;
  }
}
