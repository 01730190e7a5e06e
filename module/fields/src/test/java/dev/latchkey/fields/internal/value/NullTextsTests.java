package dev.latchkey.fields.internal.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Converters that encrypt null, and converters that return null instead of failing. */
class NullTextsTests {

  @Test
  void takesOnlyTheTextOfTheCurrentTenantForNull() {
    AtomicReference<String> tenant = new AtomicReference<>();
    FormerCipher converter =
        OldCipher.converter(
            "Old",
            value -> tenant.get().concat(":" + value),
            stored -> stored.equals(tenant.get() + ":value") ? "value" : null);
    assertThat(converter.standsForNull("a:null")).isFalse();

    for (String each : List.of("a", "b")) {
      tenant.set(each);
      assertThat(List.of("a:value", "a:null", "b:value", "b:null", "damaged", each + ":null  "))
          .filteredOn(converter::standsForNull)
          .containsExactly(each + ":null", each + ":null  ");
      assertThat(converter.textOfNull()).isEqualTo(each + ":null");
    }
  }

  @Test
  void stopsAskingAConverterThatDoesNotEncryptNull() {
    AtomicInteger calls = new AtomicInteger();
    FormerCipher converter =
        OldCipher.converter("Old", value -> null, it -> calls.incrementAndGet());
    assertThat(converter.standsForNull("first")).isFalse();
    calls.set(0);

    assertThat(converter.standsForNull("second")).isFalse();
    assertThat(calls).hasValue(0);
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"CBC,ISO-8859-1", "CTR,UTF-8", "GCM,UTF-8"})
  void leavesEveryRowOfAnotherKeyAlthoughItsFailuresLookLikeNull(String mode, String charset) {
    OldCipher own = new OldCipher(mode, charset, 1);
    OldCipher other = new OldCipher(mode, charset, 2);
    for (ValueCipher<?> column :
        List.of(
            OldCipher.column(hidingFailures(own, text -> text)),
            OldCipher.column(Integer.class, hidingFailures(own, Integer::valueOf)))) {
      DoubtfulRows rows = new DoubtfulRows(column);

      IntStream.range(0, 3_000).forEach(id -> rows.add(id, other.encrypt(1_000 + id)));

      assertThat(rows.finish()).hasSize(3_000);
    }
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource({"CBC,UTF-8", "CTR,ISO-8859-1"})
  void leavesEveryRowOfAnotherKeyWithTheOtherCharset(String mode, String charset) {
    leavesEveryRowOfAnotherKeyAlthoughItsFailuresLookLikeNull(mode, charset);
  }

  @Test
  void doesNotWriteWithAKeyThatMostlyReadsNull() {
    OldCipher own = new OldCipher("CBC", "UTF-8", 1);
    OldCipher other = new OldCipher("CBC", "UTF-8", 2);
    FormerCipher converter = hidingFailures(own, text -> text);
    ValueCipher<String> column = OldCipher.column(converter);
    ConverterTrial trial = new ConverterTrial(column, converter);

    List.of(column.toText("a"), own.encrypt("b"), other.encrypt("c"), other.encrypt("d"))
        .forEach(each -> trial.add(each.getBytes(UTF_8), () -> "1"));

    assertThatThrownBy(() -> trial.require("rows", /* decrypts= */ true))
        .hasMessageStartingWith("Nothing was written");
  }

  private static FormerCipher hidingFailures(OldCipher cipher, Function<String, Object> parser) {
    return OldCipher.converter(
        "Old",
        value -> cipher.encrypt(String.valueOf(value)),
        stored -> {
          try {
            String text = cipher.decrypt(stored);
            return text.equals("null") ? null : parser.apply(text);
          } catch (RuntimeException ex) {
            return null;
          }
        });
  }
}
