package dev.latchkey.fields.internal.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.latchkey.fields.internal.codec.FieldCodec;
import dev.latchkey.fields.internal.codec.UnfaithfulValueException;
import java.math.BigDecimal;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.Date;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The plaintext is gone once it is encrypted, so a value that is misread is lost. */
@SuppressWarnings("JavaUtilDate") // the types of attributes
class PlaintextReaderTests {

  private static final ZoneId TOKYO = ZoneId.of("Asia/Tokyo");
  private static final Instant TIME = Instant.parse("2026-05-04T01:02:03Z");

  private static final Conventions JDBC = Conventions.JDBC;
  private static final Conventions HIBERNATE =
      new Conventions(
          /* isApplication= */ true,
          TOKYO,
          ZoneOffset.UTC,
          TOKYO,
          /* hasUtcTimes= */ true,
          /* keepsOffsets= */ false,
          /* hasNanosecondDurations= */ true,
          /* hasOrdinals= */ false,
          /* written= */ null,
          /* json= */ null);
  private static final Conventions TOOL = Conventions.ofTool(null);

  static Stream<Arguments> certain() {
    LocalDateTime here = LocalDateTime.ofInstant(TIME, ZoneId.systemDefault());
    return Stream.of(
        arguments(JDBC, "t", true),
        arguments(JDBC, "N ", false),
        arguments(JDBC, "", ' '),
        arguments(JDBC, "x", 'x'),
        arguments(JDBC, "\"x\"", 'x'),
        arguments(JDBC, "pin ", "pin ".toCharArray()),
        arguments(JDBC, "7.0", 7),
        arguments(JDBC, "text ", "text "),
        arguments(JDBC, "ab", new byte[] {'a', 'b'}),
        arguments(JDBC, "[1]", new int[] {1}),
        arguments(
            JDBC, "2026-05-04T03:02:03Z[UTC]", TIME.plusSeconds(7200).atZone(ZoneId.of("UTC"))),
        arguments(JDBC, "0.1", 0.1),
        arguments(JDBC, "0.1", 0.1f),
        arguments(JDBC, "7.50", new BigDecimal("7.50")),
        arguments(JDBC, "0", DayOfWeek.MONDAY),
        arguments(JDBC, "6", DayOfWeek.SUNDAY),
        arguments(JDBC, "FRIDAY  ", DayOfWeek.FRIDAY),
        arguments(JDBC, "PT90S", Duration.ofSeconds(90)),
        arguments(HIBERNATE, "90000000001", Duration.ofSeconds(90, 1)),
        arguments(JDBC, "00000000-0000-0001-0000-000000000002", new UUID(1, 2)),
        arguments(JDBC, "\0\0\0\0\0\0\0\1\0\0\0\0\0\0\0\2", new UUID(1, 2)),
        arguments(TOOL, "2026-05-04 00:00:00", LocalDate.of(2026, 5, 4)),
        arguments(TOOL, "10:02:03", LocalTime.of(10, 2, 3)),
        arguments(HIBERNATE, "2026-05-04", LocalDateTime.parse("2026-05-04T00:00")),
        arguments(HIBERNATE, "2026-05-04 10:02:03", here),
        arguments(JDBC, "2026-05-04 03:02:03+02", here),
        arguments(HIBERNATE, "2026-05-04 01:02:03", TIME),
        arguments(HIBERNATE, "2026-05-04 10:02:03", TIME.atZone(TOKYO)),
        arguments(JDBC, "2026-05-04 03:02:03+02", TIME.atOffset(ZoneOffset.ofHours(2))),
        arguments(HIBERNATE, "2026-05-04 03:02:03+02", TIME.atOffset(ZoneOffset.UTC)),
        arguments(JDBC, "03:02:03+02", OffsetTime.parse("03:02:03+02:00")),
        arguments(
            HIBERNATE,
            "00:00:00",
            LocalTime.ofInstant(Instant.EPOCH, ZoneId.systemDefault()).atOffset(ZoneOffset.UTC)),
        arguments(HIBERNATE, "2026-05-04 10:02:03.004", Date.from(TIME.plusMillis(4))),
        arguments(JDBC, "2026-05-04 03:02:03.000004+02", Timestamp.from(TIME.plusNanos(4000))),
        arguments(JDBC, "2026-05-04 03:02:03+02", Timestamp.from(TIME)),
        arguments(HIBERNATE, "1500-05-04", java.sql.Date.valueOf("1500-05-04")),
        arguments(JDBC, "10:02:03", Time.valueOf("10:02:03")));
  }

  @ParameterizedTest
  @MethodSource("certain")
  void readsWhatTheDatabaseMadeOfAValue(Conventions conventions, String text, Object value) {
    assertThat(read(conventions, value.getClass(), text)).isEqualTo(value).hasSameClassAs(value);
  }

  @Test
  void keepsTheWholeTimeOfADateAndACalendar() {
    assertThat(read(HIBERNATE, Date.class, "2026-05-04 10:02:03.000004").toInstant())
        .isEqualTo(TIME.plusNanos(4000));
    assertThat(read(HIBERNATE, Calendar.class, "2026-05-04 10:02:03").toInstant()).isEqualTo(TIME);
  }

  static Stream<Arguments> uncertain() {
    return Stream.of(
        arguments(HIBERNATE, "1", DayOfWeek.class, "not a constant"),
        arguments(JDBC, "-1", DayOfWeek.class, "not a constant"),
        arguments(HIBERNATE, "1.5", Duration.class, "without a unit"),
        arguments(JDBC, "20260504", LocalDate.class, "it is a number"),
        arguments(JDBC, "10:02:03", OffsetTime.class, "without a time zone"),
        arguments(TOOL, "2026-05-04 10:02:03", Date.class, "time zone of the application"));
  }

  @ParameterizedTest
  @MethodSource("uncertain")
  void refusesWhatCouldMeanTwoThings(
      Conventions conventions, String text, Class<?> type, String reason) {
    assertThatExceptionOfType(UnfaithfulValueException.class)
        .isThrownBy(() -> read(conventions, type, text))
        .withMessageContaining(reason);
  }

  @Test
  void takesNoOtherNumberForABooleanOrAConstant() {
    assertThatIllegalArgumentException().isThrownBy(() -> read(JDBC, Boolean.class, "2"));
    assertThatIllegalArgumentException().isThrownBy(() -> read(JDBC, DayOfWeek.class, "7"));
  }

  @Test
  void refusesTextThatIsNotUtf8() {
    PlaintextReader<String> reader = new PlaintextReader<>(FieldCodec.of(String.class), JDBC);

    assertThatExceptionOfType(UnfaithfulValueException.class)
        .isThrownBy(() -> reader.convert(new byte[] {'M', (byte) 0xfc}))
        .withMessageContaining("not UTF-8");
  }

  private static <T> T read(Conventions conventions, Class<T> type, String text) {
    FieldCodec<T> codec = FieldCodec.of(type);
    return codec.read(new PlaintextReader<>(codec, conventions).convert(text.getBytes(UTF_8)));
  }
}
