package dev.latchkey.fields.internal.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.internal.codec.FieldCodec;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Reading, writing and searching agree on the plaintext of a value. */
class PlaintextSpellingsTests {

  static Stream<Object> values() {
    return Stream.of(
        "text",
        'x',
        true,
        false,
        (byte) 1,
        (short) -2,
        3,
        4L,
        BigInteger.TEN,
        new UUID(0xabc, 2),
        DayOfWeek.FRIDAY,
        LocalDate.of(2026, 5, 4));
  }

  @ParameterizedTest
  @MethodSource("values")
  void searchFindsWhatIsWrittenAndOnlyWhatReadsAsTheValue(Object value) {
    assertAgreement(value.getClass(), value);
  }

  @ParameterizedTest
  @CsvSource({"True, true", "tRuE, true", "Y, true", "False, false", "falsE, false", "n, false"})
  void searchFindsABooleanInEveryLetterCase(String text, boolean value) {
    assertThat(PlaintextSpellings.of(Boolean.class, StoredForm.TEXT).of(value)).contains(text);
  }

  private static <T> void assertAgreement(Class<T> type, Object value) {
    FieldCodec<T> codec = FieldCodec.of(type);
    PlaintextReader<T> reader = new PlaintextReader<>(codec, Conventions.JDBC);
    byte[] written =
        new PlaintextWriter<>(reader).convert(codec.write(type.cast(value)), StoredForm.TEXT);
    PlaintextSpellings spellings = PlaintextSpellings.of(type, StoredForm.TEXT);

    assertThat(spellings.of(value))
        .hasSize(spellings.count())
        .contains(new String(written, UTF_8))
        .<Object>map(text -> codec.read(reader.convert(text.toString().getBytes(UTF_8))))
        .containsOnly(value);
  }
}
