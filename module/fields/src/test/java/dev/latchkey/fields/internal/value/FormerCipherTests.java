package dev.latchkey.fields.internal.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.fields.internal.value.ConverterInstances.Instance;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which results of a converter a run takes for the value of a row. */
class FormerCipherTests {

  private final OldCipher own = new OldCipher("CBC", "UTF-8", 1);
  private final OldCipher other = new OldCipher("CBC", "UTF-8", 2);

  @Test
  void refusesTwoDifferentReadings() {
    AtomicInteger calls = new AtomicInteger();
    FormerCipher racing =
        OldCipher.converter(
            "Old",
            own::encrypt,
            stored -> calls.getAndIncrement() == 0 ? "neighbor" : own.decrypt(stored));
    ValueCipher<String> column = OldCipher.column(racing);

    assertThatThrownBy(() -> column.fromText(own.encrypt("value")))
        .hasMessageContaining("two different values");
    assertThat(column.fromText(own.encrypt("value"))).isEqualTo("value");
  }

  @Test
  void givesOverlappingCallsTheirOwnInstancesAndReusesThem() {
    Supplier<Instance> factory = () -> new Instance(own::encrypt, own::decrypt);
    Instance shared = factory.get();
    ConverterInstances instances = new ConverterInstances(() -> shared, factory);

    List<?> used =
        (List<?>) instances.callAlone(one -> instances.callAlone(two -> List.of(shared, one, two)));

    assertThat(used).doesNotHaveDuplicates();
    assertThat(instances.callAlone(it -> it)).isIn(used.subList(1, 3));
  }

  @ParameterizedTest
  @CsvSource({"'',''", "enc:,enc:", "v2:,v1:", "{aes},{aes}"})
  void takesConfirmedPlaintextButNoCiphertextOfAnotherKey(String prefix, String otherPrefix) {
    FormerCipher converter =
        OldCipher.converter(
            "Old", value -> prefix + own.encrypt(value), stored -> own.tolerate(stored, prefix));
    ValueCipher<String> column = OldCipher.column(converter);
    assertThatThrownBy(() -> column.fromText("Anna"))
        .hasMessageContaining("--latchkey.accept-unchanged=true");

    converter.acceptUnchanged();

    for (String each :
        List.of(
            "Anna",
            "a@example.org",
            "note: call back",
            "4111111111111111",
            "ES9121000418450200051332",
            "a long text ".repeat(30))) {
      assertThat(column.fromText(each)).isEqualTo(each);
    }
    for (int length = 0; length < 200; length++) {
      String foreign = otherPrefix + other.encrypt("x".repeat(length));
      assertThatThrownBy(() -> column.fromText(foreign))
          .hasMessageContaining("Old returned")
          .hasMessageNotContaining("accept-unchanged");
    }
  }

  @Test
  void takesConfirmedPlaintextOfAnotherType() {
    FormerCipher converter =
        OldCipher.converter(
            "Old", own::encrypt, stored -> LocalDate.parse(own.tolerate(stored, "")));
    converter.acceptUnchanged();

    assertThat(OldCipher.column(LocalDate.class, converter).fromText("1999-12-31"))
        .isEqualTo("1999-12-31");
  }

  @Test
  void takesOnlyTextThatComesBackExactly() {
    FormerCipher converter =
        OldCipher.converter("Old", own::encrypt, stored -> own.tolerate(stored, "").strip());
    converter.acceptUnchanged();

    assertThatThrownBy(() -> OldCipher.column(converter).fromText(" text with a margin "))
        .hasMessageContaining("or nearly so");
  }

  @Test
  void refusesTheConfirmationIfTheConverterDoesNotEncrypt() {
    FormerCipher converter = OldCipher.converter("Old", value -> value, stored -> stored);
    converter.acceptUnchanged();
    ConverterTrial trial = new ConverterTrial(OldCipher.column(converter), converter);

    assertThatThrownBy(() -> trial.add("plain text".getBytes(UTF_8), () -> "1"))
        .hasMessageContaining("does not encrypt a test value");
  }

  @Test
  void storesNullForAConverterThatReadsIt() {
    FormerCipher converter = OldCipher.converter("Old", value -> "none", stored -> null);

    assertThat(converter.readsAsNull(" ")).isTrue();
    assertThat(converter.readsAsNull("none")).isFalse();
    assertThat(converter.textOfNull()).isNull();
  }
}
