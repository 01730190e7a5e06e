package dev.latchkey.releases.payees;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.subtle.AesGcmJce;
import com.google.crypto.tink.subtle.AesSiv;
import jakarta.persistence.AttributeConverter;
import java.security.GeneralSecurityException;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;

/**
 * Encrypts with a key of the application's own, and stores null as an empty text. With the property
 * {@code encrypts-null}, it stores null as a constant ciphertext instead, and fails on NULL.
 */
class IbanConverter implements AttributeConverter<String, String> {

  private final Aead aead;
  private final String textOfNull;

  IbanConverter(
      @Value("${old-key}") String key, @Value("${encrypts-null:false}") boolean encryptsNull)
      throws GeneralSecurityException {
    this.aead = new AesGcmJce(key.getBytes(UTF_8));
    this.textOfNull =
        encryptsNull
            ? Base64.getEncoder()
                .encodeToString(
                    new AesSiv(key.repeat(4).getBytes(UTF_8))
                        .encryptDeterministically("null".getBytes(UTF_8), new byte[0]))
            : "";
  }

  @Override
  public String convertToDatabaseColumn(@Nullable String value) {
    try {
      return value == null
          ? textOfNull
          : Base64.getEncoder().encodeToString(aead.encrypt(value.getBytes(UTF_8), new byte[0]));
    } catch (GeneralSecurityException ex) {
      throw new IllegalStateException(ex);
    }
  }

  @Override
  public @Nullable String convertToEntityAttribute(@Nullable String stored) {
    if (stored == null && !textOfNull.isEmpty()) {
      throw new IllegalArgumentException("This converter never stores NULL");
    }
    try {
      return stored == null || stored.equals(textOfNull)
          ? null
          : new String(aead.decrypt(Base64.getDecoder().decode(stored), new byte[0]), UTF_8);
    } catch (GeneralSecurityException ex) {
      throw new IllegalStateException(ex);
    }
  }
}
