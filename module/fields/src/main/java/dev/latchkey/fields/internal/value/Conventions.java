package dev.latchkey.fields.internal.value;

import dev.latchkey.fields.internal.codec.UnfaithfulValueException;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * The rules by which plaintext was written into a column, which its text does not show.
 *
 * @param isApplication whether the time zone of this JVM is that of the application
 * @param timestamps time zone in which JDBC wrote timestamps; null for that of the JVM
 * @param instants time zone of an {@code Instant} without an offset; null if it is unknown
 * @param offsetTimes time zone of an {@code OffsetDateTime} or {@code ZonedDateTime} without an
 *     offset; null if it is unknown
 * @param hasUtcTimes whether an {@code OffsetTime} without an offset is as Hibernate normalizes it
 * @param keepsOffsets whether an offset in the text is that of the value, and not that of the
 *     session that converted the column
 * @param hasNanosecondDurations whether a duration that is a number counts nanoseconds
 * @param hasOrdinals whether an enum constant that is a number is its position
 * @param written which of the forms that are read the application writes; null if that is unknown
 * @param json the framework's mapper for the attribute; null if it has none
 */
public record Conventions(
    boolean isApplication,
    @Nullable ZoneId timestamps,
    @Nullable ZoneId instants,
    @Nullable ZoneId offsetTimes,
    boolean hasUtcTimes,
    boolean keepsOffsets,
    boolean hasNanosecondDurations,
    boolean hasOrdinals,
    @Nullable Written written,
    @Nullable JsonColumn json) {

  /**
   * How the application would write plaintext without Latchkey.
   *
   * @param hasOrdinals whether an enum constant is its position, and not its name
   * @param hasBooleanWords whether a boolean is {@code true} or {@code false}, and not a digit
   * @param instantsWithoutOffset time zone of an {@code Instant}; null if it has an offset
   * @param timesWithoutOffset the same for an {@code OffsetDateTime} or {@code ZonedDateTime}
   */
  public record Written(
      boolean hasOrdinals,
      boolean hasBooleanWords,
      @Nullable ZoneId instantsWithoutOffset,
      @Nullable ZoneId timesWithoutOffset) {}

  /** The conventions of code that uses JDBC directly. */
  public static final Conventions JDBC =
      ofJdbc(
          /* isApplication= */ true,
          /* timestamps= */ null,
          new Written(
              /* hasOrdinals= */ false,
              /* hasBooleanWords= */ true,
              /* instantsWithoutOffset= */ null,
              /* timesWithoutOffset= */ null));

  /**
   * Returns the conventions of a tool, which knows neither the application's time zone nor how the
   * application writes.
   *
   * @param timestamps the time zone that is configured for JDBC, if any
   */
  public static Conventions ofTool(@Nullable ZoneId timestamps) {
    return ofJdbc(/* isApplication= */ false, timestamps, /* written= */ null);
  }

  private static Conventions ofJdbc(
      boolean isApplication, @Nullable ZoneId timestamps, @Nullable Written written) {
    return new Conventions(
        isApplication,
        timestamps,
        /* instants= */ null,
        /* offsetTimes= */ null,
        /* hasUtcTimes= */ false,
        /* keepsOffsets= */ true,
        /* hasNanosecondDurations= */ false,
        /* hasOrdinals= */ true,
        written,
        /* json= */ null);
  }

  /** Returns the conventions of an application that maps the column with Hibernate. */
  public static Conventions ofHibernate(
      @Nullable ZoneId timestamps,
      @Nullable ZoneId instants,
      @Nullable ZoneId offsetTimes,
      boolean hasUtcTimes,
      boolean keepsOffsets,
      Written written) {
    return new Conventions(
        /* isApplication= */ true,
        timestamps,
        instants,
        offsetTimes,
        hasUtcTimes,
        keepsOffsets,
        /* hasNanosecondDurations= */ true,
        written.hasOrdinals(),
        written,
        /* json= */ null);
  }

  /** Returns these conventions with the framework's mapper for JSON. */
  public Conventions with(@Nullable JsonColumn mapper) {
    return new Conventions(
        isApplication,
        timestamps,
        instants,
        offsetTimes,
        hasUtcTimes,
        keepsOffsets,
        hasNanosecondDurations,
        hasOrdinals,
        written,
        mapper);
  }

  public Written requireWritten() {
    if (written == null) {
      throw new UnfaithfulValueException(
          "its plaintext depends on the mapping and the settings of the application",
          "Run the application with --latchkey.action=decrypt.");
    }
    return written;
  }
}
