package dev.latchkey.fields.internal.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.test.internal.RotatingKeyset;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each converter here has a wrong key, and hides that in another way. */
class ConverterTrialTests {

  private static final List<String> OLD_ROWS =
      IntStream.range(0, 50).mapToObj("enc:bm90IGEgdmFsdWUgYXQgYWxs%04d"::formatted).toList();

  private final ColumnCiphers ciphers =
      ColumnCiphers.of(new RotatingKeyset("AES256_GCM").registry());

  /** Has no {@code equals}. */
  public static final class Address {
    public String city = "";
  }

  @Test
  void refusesAConverterThatReturnsTheTextWithoutItsPrefix() {
    assertRefused(cipher(String.class, stored -> stored.substring(4)), OLD_ROWS);
  }

  @Test
  void refusesAConverterThatReturnsTheTextWithARemark() {
    assertRefused(cipher(String.class, stored -> "[unreadable] " + stored), OLD_ROWS);
  }

  @Test
  void refusesAConverterThatReturnsANewEmptyObject() {
    assertRefused(cipher(Address.class, stored -> new Address()), OLD_ROWS);
  }

  @Test
  void refusesBytesOfWhichOnlyAFewHaveValidPadding() {
    assertRefused(
        cipher(
            byte[].class,
            stored -> stored.equals(OLD_ROWS.get(7)) ? new byte[] {-7, 3} : stored.getBytes(UTF_8)),
        OLD_ROWS);
  }

  @Test
  void refusesGarbageAmongTheLastRowsOfARun() {
    ValueCipher<String> cipher =
        cipher(String.class, stored -> stored.equals(OLD_ROWS.get(7)) ? "a" + (char) 0x91 : stored);
    List<String> moved = Collections.nCopies(100, cipher.toText("moved"));

    assertRefused(cipher, Stream.concat(moved.stream(), OLD_ROWS.stream()).toList());
  }

  @Test
  void movesObjectsWithoutEqualsAndShortValuesThatTheTextContains() {
    ValueCipher<Address> addresses =
        cipher(
            Address.class,
            stored -> {
              Address address = new Address();
              address.city = OLD_ROWS.contains(stored) ? "Bonn" : "";
              return address;
            });
    ValueCipher<String> codes =
        cipher(String.class, stored -> OLD_ROWS.contains(stored) ? "00" : stored);

    require(addresses, OLD_ROWS);
    require(codes, OLD_ROWS);

    assertThat(addresses.uncounted().fromText(OLD_ROWS.get(0)).city).isEqualTo("Bonn");
    assertThat(codes.uncounted().fromText(OLD_ROWS.get(0))).isEqualTo("00");
  }

  private static void assertRefused(ValueCipher<?> cipher, List<String> rows) {
    assertThatThrownBy(() -> require(cipher, rows))
        .hasMessageContaining("probably lacks the old key");
  }

  private static void require(ValueCipher<?> cipher, List<String> rows) {
    ConverterTrial trial = new ConverterTrial(cipher, cipher.former());
    rows.forEach(each -> trial.add(each.getBytes(UTF_8), () -> "1"));
    trial.require("rows of customer.iban", /* decrypts= */ false);
  }

  private <T> ValueCipher<T> cipher(Class<T> type, Function<String, Object> decrypt) {
    Context column = Context.of(ciphers.keys(RotatingKeyset.ID.name()), "customer", "iban");
    return ciphers
        .<T>cipher("customer.iban", type, List.of(column), Conventions.JDBC, Plaintext.ACCEPT)
        .withFormer(OldCipher.converter("Old", value -> "unused", decrypt));
  }
}
