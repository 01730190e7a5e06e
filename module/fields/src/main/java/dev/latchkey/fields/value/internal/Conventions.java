package dev.latchkey.fields.value.internal;

import dev.latchkey.fields.internal.UnfaithfulValueException;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * What the text of a column does not say about the plaintext that was written into it.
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
    @Nullable Written written) {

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

  /** Those of code that uses JDBC directly. */
  public static final Conventions JDBC =
      new Conventions(
          true, null, null, null, false, true, false, true, new Written(false, true, null, null));

  /** Those of a tool, which does not know how the application writes. */
  public Conventions(
      boolean isApplication,
      @Nullable ZoneId timestamps,
      @Nullable ZoneId instants,
      @Nullable ZoneId offsetTimes,
      boolean hasUtcTimes,
      boolean keepsOffsets,
      boolean hasNanosecondDurations,
      boolean hasOrdinals) {
    this(
        isApplication,
        timestamps,
        instants,
        offsetTimes,
        hasUtcTimes,
        keepsOffsets,
        hasNanosecondDurations,
        hasOrdinals,
        null);
  }

  Written requireWritten() {
    if (written == null) {
      throw new UnfaithfulValueException(
          "its plaintext depends on the mapping and the settings of the application",
          "Request decrypt at the application's rotation endpoint.");
    }
    return written;
  }
}
