package dev.latchkey.fields.internal.value;

import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.internal.value.ConverterInstances.Instance;
import dev.latchkey.test.internal.RotatingKeyset;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * AES with a vector before each ciphertext, in Base64. Its texts are the same in every test run.
 */
final class OldCipher {

  private final String mode;
  private final Charset charset;
  private final SecretKeySpec key;
  private final Random random = new Random(1);

  OldCipher(String mode, String charset, int key) {
    this.mode = mode;
    this.charset = Charset.forName(charset);
    this.key = new SecretKeySpec(ByteBuffer.allocate(16).putInt(key).array(), "AES");
  }

  /** Wraps two methods that all threads can share. */
  static FormerCipher converter(
      String name,
      Function<@Nullable Object, @Nullable Object> encrypt,
      Function<@Nullable String, @Nullable Object> decrypt) {
    return new FormerCipher(
        name,
        new ConverterInstances(
            () -> new Instance(encrypt, decrypt), () -> new Instance(encrypt, decrypt)));
  }

  /** The cipher with which a run reads a column of text in the mode accept. */
  static ValueCipher<String> column(FormerCipher converter) {
    return column(String.class, converter);
  }

  static <T> ValueCipher<T> column(Class<T> type, FormerCipher converter) {
    ColumnCiphers ciphers = ColumnCiphers.of(new RotatingKeyset("AES256_GCM").registry());
    Context column = Context.of(ciphers.keys(RotatingKeyset.ID.name()), "customer", "iban");
    return ciphers
        .<T>cipher("customer.iban", type, List.of(column), Conventions.JDBC, Plaintext.ACCEPT)
        .withFormer(converter)
        .uncounted();
  }

  String encrypt(Object value) {
    byte[] vector = new byte[16];
    random.nextBytes(vector);
    byte[] sealed = apply(Cipher.ENCRYPT_MODE, vector, value.toString().getBytes(charset));
    return Base64.getEncoder()
        .encodeToString(ByteBuffer.allocate(16 + sealed.length).put(vector).put(sealed).array());
  }

  String decrypt(String stored) {
    byte[] all = Base64.getDecoder().decode(stored);
    return new String(
        apply(Cipher.DECRYPT_MODE, Arrays.copyOf(all, 16), Arrays.copyOfRange(all, 16, all.length)),
        charset);
  }

  /** Returns what it cannot decrypt. */
  String tolerate(String stored, String prefix) {
    try {
      return stored.startsWith(prefix) ? decrypt(stored.substring(prefix.length())) : stored;
    } catch (RuntimeException ex) {
      return stored;
    }
  }

  private byte[] apply(int direction, byte[] vector, byte[] input) {
    try {
      Cipher aes =
          Cipher.getInstance("AES/" + mode + (mode.equals("CBC") ? "/PKCS5Padding" : "/NoPadding"));
      aes.init(
          direction,
          key,
          mode.equals("GCM") ? new GCMParameterSpec(128, vector) : new IvParameterSpec(vector));
      return aes.doFinal(input);
    } catch (GeneralSecurityException ex) {
      throw new IllegalStateException(ex);
    }
  }
}
