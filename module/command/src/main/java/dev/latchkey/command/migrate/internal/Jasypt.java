package dev.latchkey.command.migrate.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.LatchkeyException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.PBEParameterSpec;
import org.springframework.core.env.Environment;

/**
 * Decrypts values as jasypt's starter for Spring Boot does. A value is the salt, the initialization
 * vector if the algorithm has one, and the ciphertext.
 */
public final class Jasypt {

  private static final String PREFIX = "jasypt.encryptor.";

  private final char[] password;
  private final String algorithm;
  private final int iterations;
  private final boolean isHexadecimal;
  private final boolean hasVector;

  public Jasypt(char[] password, Environment environment) {
    this.password = password;
    this.algorithm = environment.getProperty(PREFIX + "algorithm", "PBEWITHHMACSHA512ANDAES_256");
    this.iterations =
        environment.getProperty(PREFIX + "key-obtention-iterations", Integer.class, 1000);
    this.isHexadecimal =
        environment
            .getProperty(PREFIX + "string-output-type", "base64")
            .toLowerCase(Locale.ROOT)
            .startsWith("hex");
    boolean isAes = algorithm.toUpperCase(Locale.ROOT).contains("AES");
    this.hasVector =
        !environment
            .getProperty(PREFIX + "iv-generator-classname", isAes ? "RandomIvGenerator" : "No")
            .contains("No");
  }

  /**
   * @param encrypted a value without its prefix and suffix
   * @param location where the value is, for messages
   */
  public String decrypt(String encrypted, String location) {
    try {
      ByteBuffer message = ByteBuffer.wrap(decoded(encrypted.strip()));
      Cipher cipher = Cipher.getInstance(algorithm);
      byte[] salt = new byte[cipher.getBlockSize()];
      message.get(salt);
      PBEParameterSpec parameters = new PBEParameterSpec(salt, iterations);
      if (hasVector) {
        byte[] vector = new byte[cipher.getBlockSize()];
        message.get(vector);
        parameters = new PBEParameterSpec(salt, iterations, new IvParameterSpec(vector));
      }
      cipher.init(
          Cipher.DECRYPT_MODE,
          SecretKeyFactory.getInstance(algorithm).generateSecret(new PBEKeySpec(password)),
          parameters);
      byte[] ciphertext = new byte[message.remaining()];
      message.get(ciphertext);
      return text(cipher.doFinal(ciphertext));
    } catch (GeneralSecurityException | CharacterCodingException | RuntimeException ex) {
      throw new LatchkeyException(
          "%s cannot be decrypted with this password and %s".formatted(location, algorithm),
          "Check the password, and jasypt.encryptor.* in the configuration.");
    }
  }

  private byte[] decoded(String text) {
    return isHexadecimal
        ? HexFormat.of().parseHex(text.toLowerCase(Locale.ROOT))
        : Base64.getMimeDecoder().decode(text);
  }

  /**
   * Decodes a decrypted value. Without the correct initialization vector, decryption succeeds, but
   * the text is garbled.
   */
  private static String text(byte[] plaintext) throws CharacterCodingException {
    String text = UTF_8.newDecoder().decode(ByteBuffer.wrap(plaintext)).toString();
    if (text.chars()
        .anyMatch(each -> Character.isISOControl(each) && !Character.isWhitespace(each))) {
      throw new CharacterCodingException();
    }
    return text;
  }
}
