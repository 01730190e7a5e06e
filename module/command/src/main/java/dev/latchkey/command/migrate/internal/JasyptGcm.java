package dev.latchkey.command.migrate.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Decrypts the default format of jasypt-spring-boot 7, which is AES-GCM with a key from PBKDF2. A
 * message is a header, a nonce and the ciphertext. The header is authenticated, and consists of a
 * mark, the number of iterations and the salt.
 */
@AccessesKeyMaterial
final class JasyptGcm {

  private static final byte[] MARK = {'J', 'S', 'B', 2};
  private static final int HEADER = 24;
  private static final int NONCE = 12;

  private final char[] password;
  private final JasyptSettings settings;

  /** A key takes about a second to derive, and the values of one encryptor share their key. */
  private final Map<String, Key> keys = new HashMap<>();

  JasyptGcm(char[] password, JasyptSettings settings) {
    this.password = password;
    this.settings = settings;
  }

  static boolean isFormatOf(byte[] message) {
    return message.length > HEADER + NONCE
        && Arrays.equals(message, 0, MARK.length, MARK, 0, MARK.length);
  }

  /** Returns empty if the password is wrong, or the message was changed. */
  Optional<String> decrypt(byte[] message) {
    return settings.keyDerivations().stream()
        .flatMap(each -> decrypt(message, each).stream())
        .findFirst();
  }

  private Optional<String> decrypt(byte[] message, String derivation) {
    int iterations = ByteBuffer.wrap(message).getInt(MARK.length);
    if (iterations < 1 || iterations > settings.maxIterations()) {
      return Optional.empty();
    }
    byte[] salt = Arrays.copyOfRange(message, MARK.length + Integer.BYTES, HEADER);
    try {
      Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
      cipher.init(
          Cipher.DECRYPT_MODE,
          key(derivation, salt, iterations),
          new GCMParameterSpec(128, message, HEADER, NONCE));
      cipher.updateAAD(message, 0, HEADER);
      int start = HEADER + NONCE;
      return Optional.of(new String(cipher.doFinal(message, start, message.length - start), UTF_8));
    } catch (GeneralSecurityException _) {
      return Optional.empty();
    }
  }

  private Key key(String derivation, byte[] salt, int iterations) throws GeneralSecurityException {
    String name = derivation + Arrays.toString(salt) + iterations;
    Key key = keys.get(name);
    if (key == null) {
      PBEKeySpec spec = new PBEKeySpec(password, salt, iterations, 256);
      byte[] bytes = SecretKeyFactory.getInstance(derivation).generateSecret(spec).getEncoded();
      key = new SecretKeySpec(bytes, "AES");
      keys.put(name, key);
    }
    return key;
  }
}
