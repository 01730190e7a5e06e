package dev.latchkey.fields.internal.value;

import static dev.latchkey.fields.internal.value.StoredForm.TEXT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.key.live.Reencryptor;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.test.internal.RotatingKeyset;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

/** What a job learns about a column, and how it converts the values to and from plaintext. */
class StoredValuesTests {

  private static final byte[] NO_ROW = new byte[0];

  private final RotatingKeyset keys = new RotatingKeyset("AES256_GCM");
  private final OldCipher old = new OldCipher("GCM", "UTF-8", 1);
  private final byte[] plaintext = "DE02".getBytes(UTF_8);
  private final byte[] ciphertext = column(Plaintext.REFUSE).toText("DE02").getBytes(UTF_8);

  @Test
  void reportsTheModeOfItsColumn() {
    assertThat(List.of(Plaintext.values()))
        .filteredOn(mode -> values(mode).acceptsPlaintext())
        .containsExactlyInAnyOrder(Plaintext.ACCEPT, Plaintext.WRITE);
    assertThat(List.of(Plaintext.values()))
        .filteredOn(mode -> values(mode).writesPlaintext())
        .containsExactly(Plaintext.WRITE);
  }

  @Test
  void namesTheConverterThatWroteWhatIsNotACiphertext() {
    FormerCipher converter = OldCipher.converter("Old", old::encrypt, old::decrypt);
    StoredValues values = StoredValues.of(column(Plaintext.ACCEPT).withFormer(converter), TEXT);

    assertThat(values.foreignWriter()).hasValue("Old");
    assertThat(values.isForeign(old.encrypt("DE02").getBytes(UTF_8))).isTrue();
    assertThat(values.isForeign(ciphertext)).isFalse();
    assertThat(values(Plaintext.ACCEPT).foreignWriter()).isEmpty();
  }

  @Test
  void namesTheKeyOfACiphertextEvenIfItsKeysetLacksIt() {
    StoredValues values = values(Plaintext.REFUSE);
    RotatingKeyset other = new RotatingKeyset("AES256_GCM");
    byte[] foreign = column(other, Plaintext.REFUSE).toText("DE02").getBytes(UTF_8);

    assertThat(values.keyNamedBy(ciphertext)).isEqualTo(keys.primaryKeyId());
    assertThat(values.keyNamedBy(foreign)).isEqualTo(other.primaryKeyId());
    assertThat(values.keyId(foreign)).isEmpty();
  }

  @Test
  void decryptsCiphertextsAndLeavesPlaintext() throws Exception {
    StoredValues decrypting = values(Plaintext.WRITE).decrypting();

    assertThat(decrypting.reencrypt(ciphertext, NO_ROW)).isEqualTo(plaintext);
    assertThat(decrypting.reencrypt(plaintext, NO_ROW)).isSameAs(plaintext);
  }

  @Test
  void refusesToDecryptAColumnThatIsStillWrittenEncrypted() {
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> values(Plaintext.ACCEPT).decrypting())
        .withMessageContaining("customer.iban cannot be decrypted");
  }

  @Test
  void callsTheConverterAsTheTenantOfTheRow() throws Exception {
    AtomicBoolean isTenant = new AtomicBoolean();
    Route route =
        new Route(
            new SimpleDriverDataSource(),
            "acme",
            task -> {
              isTenant.set(true);
              task.run();
              isTenant.set(false);
            },
            /* setup= */ null,
            /* hasReplicas= */ false);
    FormerCipher converter =
        OldCipher.converter("Old", old::encrypt, text -> isTenant.get() ? old.decrypt(text) : null);
    Reencryptor job =
        StoredValues.of(column(Plaintext.ACCEPT).withFormer(converter), TEXT).on(route);

    byte[] moved = job.reencrypt(old.encrypt("DE02").getBytes(UTF_8), NO_ROW);

    assertThat(column(Plaintext.REFUSE).read(moved, TEXT)).isEqualTo("DE02");
  }

  private StoredValues values(Plaintext mode) {
    return StoredValues.of(column(mode), TEXT);
  }

  private ValueCipher<String> column(Plaintext mode) {
    return column(keys, mode);
  }

  private static ValueCipher<String> column(RotatingKeyset keys, Plaintext mode) {
    ColumnCiphers ciphers = ColumnCiphers.of(keys.registry());
    Context context = Context.of(ciphers.keys(RotatingKeyset.ID.name()), "customer", "iban");
    return ciphers.cipher("customer.iban", String.class, List.of(context), Conventions.JDBC, mode);
  }
}
