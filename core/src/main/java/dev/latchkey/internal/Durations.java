package dev.latchkey.internal;

import dev.latchkey.LatchkeyException;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Compares durations, and validates those in settings. */
public final class Durations {

  private Durations() {}

  /**
   * Whether two readings of a clock are less than a duration apart, in either direction. A pause
   * that waited for a later time would last for as long as the clock was set back.
   *
   * @param then null if there is no earlier reading
   */
  public static boolean isWithin(Duration duration, @Nullable Instant then, Instant now) {
    return then != null && Duration.between(then, now).abs().compareTo(duration) < 0;
  }

  /** Refuses a duration shorter than a millisecond. */
  public static void requirePositive(String property, @Nullable Duration duration) {
    if (duration != null && duration.compareTo(Duration.ofMillis(1)) < 0) {
      throw new LatchkeyException(
          "Invalid %s '%s': expected a positive duration"
              .formatted(property, DurationText.of(duration)),
          "Set it to a positive duration, such as 5s, or remove it.");
    }
  }

  public static void requireNotNegative(String property, @Nullable Duration duration) {
    if (duration != null && duration.isNegative()) {
      throw new LatchkeyException(
          "Invalid %s '%s': expected zero or more".formatted(property, DurationText.of(duration)),
          "Set it to a duration of zero or more, or remove it.");
    }
  }
}
