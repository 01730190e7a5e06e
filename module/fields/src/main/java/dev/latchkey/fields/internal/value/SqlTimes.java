package dev.latchkey.fields.internal.value;

import static java.util.Objects.requireNonNullElse;

import java.sql.Time;
import java.sql.Timestamp;
import java.text.SimpleDateFormat;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.Calendar;
import java.util.Date;
import java.util.Locale;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;

/** Writes dates and times in the text of SQL, which {@link PlaintextTimes} reads. */
@SuppressWarnings("JavaUtilDate") // the types of attributes
record SqlTimes(Conventions conventions) {

  private static final DateTimeFormatter FRACTION =
      new DateTimeFormatterBuilder()
          .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
          .toFormatter(Locale.ROOT);

  private static final DateTimeFormatter OFFSET =
      new DateTimeFormatterBuilder().appendOffset("+HH:mm:ss", "+00").toFormatter(Locale.ROOT);

  private static final String DATE = "yyyy-MM-dd";
  private static final String TIME = "HH:mm:ss";

  /** Formats a date or time; returns null for another type. */
  @Nullable String write(Class<?> type, Object value) {
    ZoneId jdbc = conventions.timestamps();
    return switch (value) {
      case LocalDate date -> date.toString();
      case LocalTime time ->
          jdbc == null
              ? text(time)
              : timestamp(Timestamp.valueOf(time.atDate(LocalDate.EPOCH)), TIME);
      case LocalDateTime time ->
          jdbc == null ? text(time) : timestamp(Timestamp.valueOf(time), DATE + " " + TIME);
      case Instant instant ->
          zoned(
              instant.atOffset(ZoneOffset.UTC),
              conventions.requireWritten().instantsWithoutOffset());
      case OffsetDateTime time -> zoned(time, conventions.requireWritten().timesWithoutOffset());
      case ZonedDateTime time ->
          zoned(time.toOffsetDateTime(), conventions.requireWritten().timesWithoutOffset());
      case OffsetTime time -> text(time.toLocalTime()) + OFFSET.format(time);
      case Calendar calendar ->
          timestamp(new Timestamp(calendar.getTimeInMillis()), DATE + " " + TIME);
      case Date date when type == java.sql.Date.class ->
          new SimpleDateFormat(DATE, Locale.ROOT).format(date);
      case Date date ->
          timestamp(
              date instanceof Timestamp exact ? exact : new Timestamp(date.getTime()),
              type == Time.class ? TIME : DATE + " " + TIME);
      case null, default -> null;
    };
  }

  /**
   * Formats a timestamp with a calendar, as drivers do. Before 1582, the result differs from {@code
   * java.time}.
   */
  private String timestamp(Timestamp time, String pattern) {
    SimpleDateFormat format = new SimpleDateFormat(pattern, Locale.ROOT);
    format.setTimeZone(
        TimeZone.getTimeZone(requireNonNullElse(conventions.timestamps(), ZoneId.systemDefault())));
    return format.format(time) + FRACTION.format(LocalTime.ofNanoOfDay(time.getNanos()));
  }

  private static String zoned(OffsetDateTime time, @Nullable ZoneId unstated) {
    return unstated == null
        ? text(time.toLocalDateTime()) + OFFSET.format(time)
        : text(time.atZoneSameInstant(unstated).toLocalDateTime());
  }

  private static String text(LocalDateTime time) {
    return time.toLocalDate() + " " + text(time.toLocalTime());
  }

  private static String text(LocalTime time) {
    return DateTimeFormatter.ISO_LOCAL_TIME.format(time);
  }
}
