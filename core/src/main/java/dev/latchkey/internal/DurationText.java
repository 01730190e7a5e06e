package dev.latchkey.internal;

import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * Writes durations as properties do, such as {@code 90d} and {@code 12h20m}.
 *
 * @since 0.1
 */
public final class DurationText {

  private static final Duration SHORTEST_IN_DAYS = Duration.ofDays(2);

  private DurationText() {}

  /** The text of a duration, to the millisecond. */
  public static String of(Duration duration) {
    Duration length = duration.abs();
    long days = length.compareTo(SHORTEST_IN_DAYS) < 0 ? 0 : length.toDays();
    String text =
        part(days, "d")
            + part(length.toHours() - 24 * days, "h")
            + part(length.toMinutesPart(), "m")
            + part(length.toSecondsPart(), "s")
            + part(length.toMillisPart(), "ms");
    return text.isEmpty() ? "0s" : (duration.isNegative() ? "-" : "") + text;
  }

  /** The text of a measured duration, rounded to a unit that suits its length. */
  public static String rounded(Duration duration) {
    Duration length = duration.abs();
    ChronoUnit unit =
        length.compareTo(SHORTEST_IN_DAYS) >= 0
            ? ChronoUnit.HOURS
            : length.toHours() > 0
                ? ChronoUnit.MINUTES
                : length.toSeconds() > 0 ? ChronoUnit.SECONDS : ChronoUnit.MILLIS;
    Duration rounded = length.plus(unit.getDuration().dividedBy(2)).truncatedTo(unit);
    return of(duration.isNegative() ? rounded.negated() : rounded);
  }

  private static String part(long number, String unit) {
    return number == 0 ? "" : number + unit;
  }
}
