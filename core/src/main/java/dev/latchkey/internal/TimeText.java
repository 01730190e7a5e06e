package dev.latchkey.internal;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.stream.Stream;

/** Writes times for people, in the same way on the page, in the log and in a terminal. */
public final class TimeText {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("d MMM uuuu HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

  private TimeText() {}

  /** Formats a time, such as {@code 3 Mar 2027 02:30 UTC}. */
  public static String of(Instant time) {
    return withoutZone(time) + " UTC";
  }

  /** Formats a time, followed by its distance from now. */
  public static String of(Instant time, Instant now) {
    return "%s (%s)".formatted(of(time), distance(time, now));
  }

  /** Formats a time in UTC, for a text that names the zone elsewhere. */
  public static String withoutZone(Instant time) {
    return TIME.format(time);
  }

  /** Formats the distance from now, such as {@code in 12 minutes} or {@code 3 days ago}. */
  public static String distance(Instant time, Instant now) {
    String text = between(time, now);
    return time.isAfter(now) ? "in " + text : text + " ago";
  }

  /** Formats the time between two instants, such as {@code 12 minutes}. */
  public static String between(Instant one, Instant other) {
    Duration length = Duration.between(one, other).abs();
    ChronoUnit unit =
        Stream.of(ChronoUnit.DAYS, ChronoUnit.HOURS, ChronoUnit.MINUTES)
            .filter(each -> length.dividedBy(each.getDuration()) >= 2)
            .findFirst()
            .orElse(ChronoUnit.SECONDS);
    long count = length.plus(unit.getDuration().dividedBy(2)).dividedBy(unit.getDuration());
    return count <= 1 ? "1 second" : count + " " + unit.name().toLowerCase(Locale.ROOT);
  }
}
