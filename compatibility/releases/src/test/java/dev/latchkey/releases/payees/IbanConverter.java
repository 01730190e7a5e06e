package dev.latchkey.releases.payees;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.subtle.AesGcmJce;
import jakarta.persistence.AttributeConverter;
import java.security.GeneralSecurityException;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;

/** Encrypts with a key of the application's own, and stores null as an empty text. */
class IbanConverter implements AttributeConverter<String, String> {

  private final Aead aead;

  IbanConverter(@Value("${old-key}") String key) throws GeneralSecurityException {
    this.aead = new AesGcmJce(key.getBytes(UTF_8));
  }

  @Override
  public String convertToDatabaseColumn(@Nullable String value) {
    try {
      return value == null
          ? ""
          : Base64.getEncoder().encodeToString(aead.encrypt(value.getBytes(UTF_8), new byte[0]));
    } catch (GeneralSecurityException ex) {
      throw new IllegalStateException(ex);
    }
  }

  @Override
  public @Nullable String convertToEntityAttribute(@Nullable String stored) {
    try {
      return stored == null || stored.isEmpty()
          ? null
          : new String(aead.decrypt(Base64.getDecoder().decode(stored), new byte[0]), UTF_8);
    } catch (GeneralSecurityException ex) {
      throw new IllegalStateException(ex);
    }
  }
}
