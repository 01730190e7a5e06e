package dev.latchkey.fields.internal.value;

import static dev.latchkey.fields.internal.value.StoredForm.BYTES;
import static dev.latchkey.fields.internal.value.StoredForm.TEXT;
import static dev.latchkey.key.KeyState.DISABLED;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.key.live.Reencryptor;
import dev.latchkey.test.internal.RotatingKeyset;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ValueCipherTests {

  private static final String IBAN = "DE02120300000000202051";

  private final RotatingKeyset keys = new RotatingKeyset("AES256_GCM");
  private final ColumnCiphers ciphers = ColumnCiphers.of(keys.registry());
  private final Context column = context(keys, "iban");
  private final ValueCipher<String> cipher = cipher(false, column);

  @Test
  void hidesAValueAndRefusesEveryChangedBit() {
    byte[] stored = cipher.toBytes(IBAN);

    assertThat(new String(stored, ISO_8859_1)).doesNotContain(IBAN);
    for (int bit = 0; bit < stored.length * 8; bit++) {
      byte[] changed = stored.clone();
      changed[bit / 8] ^= (byte) (1 << (bit % 8));
      assertThatIllegalStateException().isThrownBy(() -> cipher.read(changed, BYTES));
    }
  }

  /** A database may cut off a value whose size was underestimated. */
  @ParameterizedTest
  @EnumSource(StoredForm.class)
  void knowsTheRoomThatAValueTakes(StoredForm form) {
    for (String value : List.of("", "a", "ü", "€")) {
      int stored = stored(cipher, value, form).length;

      assertThat(cipher.size(value, form)).isEqualTo(stored);
      assertThat(form.size(form.longest(stored))).isEqualTo(stored);
      assertThat(form.size(form.longest(stored) + 1)).isGreaterThan(stored);
    }
  }

  @Test
  void knowsTheOverheadOfTheActiveKey() {
    assertThat(cipher.overhead()).isEqualTo(StoredForm.LEAST_OVERHEAD);

    keys.rotate("AES256_CTR_HMAC_SHA256");
    keys.rotate();

    assertThat(cipher.overhead()).isEqualTo(cipher.toBytes("").length);
  }

  @ParameterizedTest
  @EnumSource(StoredForm.class)
  void movesValuesOfEarlierContextsToTheCurrentOne(StoredForm form) throws Exception {
    Context renamed = context(keys, "account");
    Context ofAnotherKeyset = context(new RotatingKeyset("AES256_GCM"), "iban");
    ValueCipher<String> all = cipher(false, column, renamed, ofAnotherKeyset);
    ValueCipher<String> row = all.in(all.contexts().stream().map(each -> each.boundTo(7)).toList());
    Reencryptor job = StoredValues.of(all, column.keys(), form, plaintext -> {});
    byte[] contexts = StoredValues.contextsOf(row);

    for (Context earlier : List.of(renamed, ofAnotherKeyset)) {
      byte[] old = stored(cipher(false, earlier.boundTo(7)), IBAN, form);
      byte[] moved = job.reencrypt(old, contexts);

      assertThat(row.read(old, form)).isEqualTo(IBAN);
      assertThat(cipher(false, column.boundTo(7)).read(moved, form)).isEqualTo(IBAN);
      assertThat(job.reencrypt(moved, contexts)).isSameAs(moved);
    }
  }

  @ParameterizedTest
  @EnumSource(StoredForm.class)
  void namesTheKeyOfAValueThatIsCutOff(StoredForm form) {
    long old = keys.primaryKeyId();
    byte[] stored = stored(cipher, IBAN, form);
    byte[] start = Arrays.copyOf(stored, 11);
    Reencryptor job = StoredValues.of(cipher, form);
    assertThat(job.usesPrimaryKey(stored)).isTrue();
    assertThat(cipher.opens(stored, form)).isTrue();

    keys.rotate();

    assertThat(job.keyId(start)).hasValue(old);
    assertThat(job.keyId("lk:???????????".getBytes(UTF_8))).isEmpty();
    assertThat(job.identifies(old)).isTrue();
    assertThat(job.usesPrimaryKey(stored)).isFalse();
    assertThat(cipher.opens(start, form)).isFalse();
  }

  @Test
  void knowsWhetherTheKeyOfAValueDecrypts() {
    long old = keys.primaryKeyId();
    byte[] stored = stored(cipher, IBAN, TEXT);
    keys.rotate();
    assertThat(cipher.hasEnabledKey(stored, TEXT)).isTrue();
    assertThat(cipher.hasEnabledKey(IBAN.getBytes(UTF_8), TEXT)).isFalse();

    keys.edit(editor -> editor.bring(old, DISABLED));

    assertThat(cipher.hasEnabledKey(stored, TEXT)).isFalse();
  }

  @Test
  void leavesPlaintextThatItsGuardRefuses() throws Exception {
    StoredValues.Guard guard =
        plaintext -> {
          throw new IllegalStateException("It is the number of a large object");
        };
    Reencryptor accepting = StoredValues.of(cipher(true, column), column.keys(), TEXT, guard);
    Reencryptor refusing = StoredValues.of(cipher, column.keys(), TEXT, guard);
    byte[] plaintext = "16384".getBytes(UTF_8);
    byte[] ciphertext = stored(cipher, IBAN, TEXT);

    assertThat(accepting.reencrypt(ciphertext, new byte[0])).isSameAs(ciphertext);
    assertThatExceptionOfType(GeneralSecurityException.class)
        .isThrownBy(() -> accepting.reencrypt(plaintext, new byte[0]))
        .withMessageContaining("large object");
    assertThatExceptionOfType(GeneralSecurityException.class)
        .isThrownBy(() -> refusing.reencrypt(plaintext, new byte[0]))
        .withMessageContaining("is not encrypted");
  }

  @Test
  void takesOnlyWhatIsShorterThanAnyCiphertextForPlaintext() {
    byte[] shortest = cipher(false, context(new RotatingKeyset("AES256_GCM"), "iban")).toBytes("");

    assertThat(cipher.isPlaintext(shortest, BYTES)).isFalse();
    assertThat(cipher.isPlaintext(Arrays.copyOf(shortest, shortest.length - 1), BYTES)).isTrue();
    assertThat(cipher.isPlaintext("lk2:".getBytes(UTF_8), TEXT)).isFalse();
    assertThat(cipher.isPlaintext("lk2".getBytes(UTF_8), TEXT)).isTrue();
  }

  @Test
  void recognizesTextInAColumnOfBytes() {
    assertThat(StoredForm.of(stored(cipher, IBAN, TEXT), TEXT)).isEqualTo(TEXT);
    assertThat(StoredForm.of(stored(cipher, IBAN, BYTES), TEXT)).isEqualTo(BYTES);
    assertThat(StoredForm.of(stored(cipher, IBAN, TEXT), BYTES)).isEqualTo(BYTES);
  }

  @ParameterizedTest
  @EnumSource(StoredForm.class)
  void countsPlaintextThatIsReadButNotThatWhichAJobEncrypts(StoredForm form) throws Exception {
    LongAdder reads = new LongAdder();
    ValueCipher<String> accepting = cipher.with(reads, false);
    byte[] plaintext = IBAN.getBytes(UTF_8);

    assertThat(accepting.read(plaintext, form)).isEqualTo(IBAN);
    assertThat(accepting.uncounted().read(plaintext, form)).isEqualTo(IBAN);
    byte[] encrypted = StoredValues.of(accepting, form).reencrypt(plaintext, new byte[0]);

    assertThat(cipher.read(encrypted, form)).isEqualTo(IBAN);
    assertThat(reads.sum()).isOne();
    assertThatExceptionOfType(
            form == TEXT ? IllegalArgumentException.class : IllegalStateException.class)
        .isThrownBy(() -> cipher.read(plaintext, form))
        .withMessageContaining("is not encrypted");
  }

  @Test
  void reencryptsTheValueOfARowWithoutUsingItsKey() throws Exception {
    ValueCipher<String> row = cipher(false, column.boundTo(7));
    byte[] old = row.toBytes(IBAN);
    keys.rotate();
    Reencryptor job = StoredValues.of(cipher, BYTES);

    byte[] moved = job.reencrypt(old, row.associatedData());

    assertThat(keys.registry().usage(job.keyset()).usage().values())
        .isNotEmpty()
        .allMatch(usage -> usage.processedCount() == 0);
    assertThat(job.needsReencryption(moved)).as("it may belong to an earlier context").isTrue();
    assertThat(job.keyId(moved)).hasValue(job.primaryKeyId());
    assertThat(row.read(moved, BYTES)).isEqualTo(IBAN);
  }

  @Test
  void takesNoCiphertextOfOtherCodeOrALaterFormatForPlaintext() {
    ValueCipher<String> accepting = cipher(true, column);
    String bare = Base64.getEncoder().encodeToString(cipher.toBytes(IBAN));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> accepting.fromText(bare))
        .withMessageContaining("other code wrote it");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> accepting.fromText("lk2:" + bare))
        .withMessageContaining("upgrade");
    assertThat(accepting.fromText("lk:" + bare + "  ")).isEqualTo(IBAN);
    for (String text : List.of("", "A", "A?????????")) {
      assertThat(accepting.fromText(text)).isEqualTo(text);
    }
  }

  private static byte[] stored(ValueCipher<String> cipher, String value, StoredForm form) {
    return form == TEXT ? cipher.toText(value).getBytes(UTF_8) : cipher.toBytes(value);
  }

  private static Context context(RotatingKeyset keys, String column) {
    return Context.of(
        ColumnCiphers.of(keys.registry()).keys(RotatingKeyset.ID.name()), "customer", column);
  }

  private ValueCipher<String> cipher(boolean acceptsPlaintext, Context... contexts) {
    return ciphers.cipher(
        "customer.iban",
        String.class,
        List.of(contexts),
        Conventions.JDBC,
        acceptsPlaintext ? Plaintext.ACCEPT : Plaintext.REFUSE);
  }
}
