package dev.latchkey.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.Aead;
import java.security.GeneralSecurityException;
import java.util.Base64;
import org.springframework.security.crypto.encrypt.BytesEncryptor;
import org.springframework.security.crypto.encrypt.TextEncryptor;
import org.springframework.util.Assert;

/**
 * Spring Security's encryptors over a keyset whose keys rotate. Inject it for a keyset with an
 * {@code Aead}, as {@code @RotatingKey("orders") KeysetEncryptors encryptors}.
 *
 * <p>The purpose is the associated data, in UTF-8: what one purpose encrypted does not decrypt for
 * another.
 *
 * @since 0.1
 */
public final class KeysetEncryptors {

  private final Aead aead;

  KeysetEncryptors(Aead aead) {
    this.aead = aead;
  }

  /** Encrypts text to Base64. */
  public TextEncryptor text(String purpose) {
    BytesEncryptor bytes = bytes(purpose);
    return new TextEncryptor() {
      @Override
      public String encrypt(String text) {
        return Base64.getEncoder().encodeToString(bytes.encrypt(text.getBytes(UTF_8)));
      }

      @Override
      public String decrypt(String encrypted) {
        return new String(bytes.decrypt(Base64.getDecoder().decode(encrypted)), UTF_8);
      }
    };
  }

  /** Encrypts bytes. */
  public BytesEncryptor bytes(String purpose) {
    Assert.hasText(purpose, "'purpose' must not be empty");
    byte[] associatedData = purpose.getBytes(UTF_8);
    return new BytesEncryptor() {
      @Override
      public byte[] encrypt(byte[] bytes) {
        try {
          return aead.encrypt(bytes, associatedData);
        } catch (GeneralSecurityException ex) {
          throw new IllegalStateException("Cannot encrypt for purpose '%s'".formatted(purpose), ex);
        }
      }

      @Override
      public byte[] decrypt(byte[] encrypted) {
        try {
          return aead.decrypt(encrypted, associatedData);
        } catch (GeneralSecurityException ex) {
          throw new IllegalStateException(
              ("Cannot decrypt for purpose '%s': encrypted for another purpose, with"
                      + " another keyset, or changed")
                  .formatted(purpose),
              ex);
        }
      }
    };
  }
}
