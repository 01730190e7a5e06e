package dev.latchkey.fields.internal.value;

import static dev.latchkey.fields.internal.value.StoredForm.BYTES;
import static dev.latchkey.fields.internal.value.StoredForm.TEXT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.test.internal.RotatingKeyset;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;

/** How a cipher writes and reads plaintext, or the text of a former converter in its place. */
class PlainFormTests {

  private final ColumnCiphers ciphers =
      ColumnCiphers.of(new RotatingKeyset("AES256_GCM").registry());
  private final OldCipher old = new OldCipher("GCM", "UTF-8", 1);
  private final FormerCipher converter =
      OldCipher.converter(
          "Old",
          value -> value == null ? "" : old.encrypt(value),
          stored -> stored.isEmpty() ? null : old.decrypt(stored));

  @Test
  void measuresPlaintextInTheUnitOfItsColumn() {
    ValueCipher<String> writing = column(Plaintext.WRITE);

    assertThat(writing.size("a€😀", TEXT)).isEqualTo(3);
    assertThat(TEXT.unit()).isEqualTo("characters");
    assertThat(writing.size("a€😀", BYTES)).isEqualTo(8);
    assertThat(BYTES.unit()).isEqualTo("bytes");
  }

  @Test
  void writesBytesThatAreNotTextOnlyToAColumnOfBytes() {
    ValueCipher<byte[]> writing = column(byte[].class, Plaintext.WRITE);
    byte[] value = {-1, -2};

    assertThat(writing.toBytes(value)).isEqualTo(value);
    assertThatIllegalStateException()
        .isThrownBy(() -> writing.toText(value))
        .withMessageContaining("customer.iban");
  }

  @Test
  void writesNoPlaintextThatBeginsLikeACiphertext() {
    ValueCipher<String> writing = column(Plaintext.WRITE);

    assertThat(writing.toText("lk")).isEqualTo("lk");
    for (String value : List.of("lk:", "lk:canary")) {
      assertThatIllegalStateException()
          .isThrownBy(() -> writing.toText(value))
          .withMessageContaining("begins like a ciphertext")
          .withMessageNotContaining("canary");
    }
  }

  @Test
  void writesTheTextOfTheConverterInsteadOfTheValue() {
    String stored = column(Plaintext.WRITE).withFormer(converter).toText("DE02");

    assertThat(old.decrypt(stored)).isEqualTo("DE02");
  }

  @Test
  void countsWhatTheApplicationReadsThroughTheConverterButNotWhatAJobReads() {
    LongAdder reads = new LongAdder();
    ValueCipher<String> accepting =
        column(Plaintext.ACCEPT).withFormer(converter).with(reads, false);
    String stored = old.encrypt("DE02");

    assertThat(accepting.uncounted().fromText(stored)).isEqualTo("DE02");
    assertThat(reads.sum()).isZero();
    assertThat(accepting.fromText(stored)).isEqualTo("DE02");
    assertThat(reads.sum()).isOne();
  }

  @Test
  void namesTheConverterOfAColumnThatRefusesItsText() {
    ValueCipher<String> refusing = column(Plaintext.REFUSE).withFormer(converter);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> refusing.fromText(old.encrypt("DE02")))
        .withMessageContaining("To read it with Old, use Plaintext.ACCEPT");
  }

  @Test
  void advisesNamingAConverterOnlyIfThereIsNone() {
    ValueCipher<String> refusing = column(Plaintext.REFUSE);

    assertThat(refusing.adviceOnOtherCode()).startsWith(" ").contains("@Formerly");
    assertThat(refusing.withFormer(converter).adviceOnOtherCode()).isEmpty();
  }

  @Test
  void takesTheConvertersTextOfNullForNullOnlyWhileItIsAccepted() {
    ValueCipher<String> accepting = column(Plaintext.ACCEPT).withFormer(converter);

    assertThat(accepting.standsForNull(new byte[0])).isTrue();
    assertThat(accepting.standsForNull(old.encrypt("DE02").getBytes(UTF_8))).isFalse();
    assertThat(accepting.standsForNull(accepting.toText("DE02"))).isFalse();
    assertThat(column(Plaintext.REFUSE).withFormer(converter).standsForNull("")).isFalse();
    assertThat(column(Plaintext.ACCEPT).standsForNull("")).isFalse();
    assertThat(column(Plaintext.ACCEPT).standsForNull(new byte[0])).isFalse();
  }

  @Test
  void storesATextForNullOnlyWhileTheConverterWrites() {
    assertThat(column(Plaintext.WRITE).withFormer(converter).textOfNull()).isEmpty();
    assertThat(column(Plaintext.ACCEPT).withFormer(converter).textOfNull()).isNull();
    assertThat(column(Plaintext.WRITE).textOfNull()).isNull();
  }

  private ValueCipher<String> column(Plaintext mode) {
    return column(String.class, mode);
  }

  private <T> ValueCipher<T> column(Class<T> type, Plaintext mode) {
    Context context = Context.of(ciphers.keys(RotatingKeyset.ID.name()), "customer", "iban");
    return ciphers.cipher("customer.iban", type, List.of(context), Conventions.JDBC, mode);
  }
}
