package dev.latchkey.fields.internal.value;

import static java.time.temporal.TemporalQueries.localDate;
import static java.time.temporal.TemporalQueries.localTime;
import static java.time.temporal.TemporalQueries.offset;
import static java.util.Objects.requireNonNullElse;

import dev.latchkey.fields.internal.codec.UnfaithfulValueException;
import java.sql.Time;
import java.sql.Timestamp;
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
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.time.temporal.TemporalAccessor;
import java.util.Calendar;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.Locale;
import java.util.Set;
import java.util.SimpleTimeZone;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;

/** Reads dates and times in the text of SQL, as JDBC would have read them from their column. */
public record PlaintextTimes(Conventions conventions) {

  private static final DateTimeFormatter SQL =
      new DateTimeFormatterBuilder()
          .appendOptional(DateTimeFormatter.ISO_LOCAL_DATE)
          .appendPattern("[ ]['T']")
          .appendOptional(DateTimeFormatter.ISO_LOCAL_TIME)
          .optionalStart()
          .appendOffset("+HH:mm:ss", "Z")
          .toFormatter(Locale.ROOT)
          .withResolverStyle(ResolverStyle.STRICT);

  private static final Set<Class<?>> LOCAL =
      Set.of(LocalDate.class, LocalTime.class, LocalDateTime.class);

  private static final Set<Class<?>> ZONED =
      Set.of(Instant.class, OffsetDateTime.class, ZonedDateTime.class, OffsetTime.class);

  private static final int NANOS_PER_MILLI = 1_000_000;

  /** The parts of the text. Without a date it is the first day of 1970, as in JDBC. */
  private record Parts(LocalDateTime local, boolean hasTime, @Nullable ZoneOffset offset) {}

  /**
   * Parses a date or time; returns null for another type, or for a text that is not in SQL's
   * format.
   */
  public @Nullable Object read(Class<?> type, String text) {
    boolean isLegacy = Date.class.isAssignableFrom(type) || Calendar.class.isAssignableFrom(type);
    if (!isLegacy && !LOCAL.contains(type) && !ZONED.contains(type)) {
      return null;
    }
    if (text.matches("[-\\d.]+") && !text.matches(".+-.+")) {
      throw new UnfaithfulValueException(
          "it is a number, not a date or time", "Update the column to ISO 8601.");
    }
    Parts parts = parse(text);
    if (parts == null) {
      return null;
    }
    if (isLegacy) {
      return legacy(type, timestamp(parts));
    }
    return LOCAL.contains(type) ? local(type, parts) : zoned(type, parts);
  }

  private static @Nullable Parts parse(String text) {
    TemporalAccessor parsed;
    try {
      parsed = SQL.parse(text);
    } catch (DateTimeParseException ex) {
      return null;
    }
    LocalDate date = parsed.query(localDate());
    LocalTime time = parsed.query(localTime());
    if (time == null && date == null) {
      return null;
    }
    return new Parts(
        requireNonNullElse(date, LocalDate.EPOCH)
            .atTime(requireNonNullElse(time, LocalTime.MIDNIGHT)),
        time != null,
        parsed.query(offset()));
  }

  /**
   * Creates a timestamp with a calendar, as drivers do. Before 1582, the result differs from {@code
   * java.time}.
   */
  private Timestamp timestamp(Parts parts) {
    if (!conventions.isApplication()) {
      throw new UnfaithfulValueException(
          "it depends on the time zone of the application",
          "Run the application with --latchkey.action=reencrypt.");
    }
    ZoneId zone = parts.offset;
    if (zone == null) {
      zone = parts.hasTime ? conventions.timestamps() : null; // a date has no time zone
    }
    TimeZone timeZone =
        zone instanceof ZoneOffset offset
            ? new SimpleTimeZone(offset.getTotalSeconds() * 1000, offset.getId())
            : zone == null ? TimeZone.getDefault() : TimeZone.getTimeZone(zone);
    LocalDateTime local = parts.local;
    Calendar calendar = new GregorianCalendar(timeZone);
    calendar.clear();
    calendar.set(
        local.getYear(),
        local.getMonthValue() - 1,
        local.getDayOfMonth(),
        local.getHour(),
        local.getMinute(),
        local.getSecond());
    Timestamp timestamp = new Timestamp(calendar.getTimeInMillis());
    timestamp.setNanos(local.getNano());
    return timestamp;
  }

  @SuppressWarnings("JavaUtilDate") // the type of the attribute
  private static Object legacy(Class<?> type, Timestamp timestamp) {
    long millis = timestamp.getTime();
    if (Calendar.class.isAssignableFrom(type)) {
      Calendar calendar = new GregorianCalendar();
      calendar.setTimeInMillis(millis);
      return calendar;
    }
    if (type == java.sql.Date.class) {
      return new java.sql.Date(millis);
    }
    if (type == Time.class) {
      return new Time(millis);
    }
    return type == Timestamp.class || timestamp.getNanos() % NANOS_PER_MILLI != 0
        ? timestamp
        : new Date(millis);
  }

  private Object local(Class<?> type, Parts parts) {
    boolean isShifted = parts.hasTime && (parts.offset != null || conventions.timestamps() != null);
    LocalDateTime local = isShifted ? timestamp(parts).toLocalDateTime() : parts.local;
    if (type == LocalDate.class) {
      if (!parts.local.toLocalTime().equals(LocalTime.MIDNIGHT)) {
        throw new UnfaithfulValueException(
            "it has a time of day", "Update the column to dates, or use LocalDateTime.");
      }
      return parts.local.toLocalDate();
    }
    return type == LocalTime.class ? local.toLocalTime() : local;
  }

  private Object zoned(Class<?> type, Parts parts) {
    if (type == OffsetTime.class && parts.offset == null && conventions.hasUtcTimes()) {
      // Hibernate shifts it twice: to UTC, and again as if that were a time of the JVM
      Timestamp shifted = timestamp(new Parts(parts.local, true, ZoneOffset.UTC));
      return shifted.toLocalDateTime().toLocalTime().atOffset(ZoneOffset.UTC);
    }
    ZoneId unstated =
        type == Instant.class
            ? conventions.instants()
            : type == OffsetTime.class ? null : conventions.offsetTimes();
    ZoneId zone = parts.offset != null ? parts.offset : unstated;
    if (zone == null) {
      throw new UnfaithfulValueException(
          "it is a time without a time zone",
          "Update the column to times with an offset, such as 2026-05-04 10:00:00+00.");
    }
    ZonedDateTime time = parts.local.atZone(zone);
    if (type == Instant.class) {
      return time.toInstant();
    }
    if (parts.offset != null && !conventions.keepsOffsets()) {
      time = time.withZoneSameInstant(ZoneOffset.UTC);
    }
    if (type == ZonedDateTime.class) {
      return time;
    }
    return type == OffsetTime.class
        ? time.toOffsetDateTime().toOffsetTime()
        : time.toOffsetDateTime();
  }
}
