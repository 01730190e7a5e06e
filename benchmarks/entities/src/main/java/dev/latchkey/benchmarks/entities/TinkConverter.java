package dev.latchkey.benchmarks.entities;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.RegistryConfiguration;
import com.google.crypto.tink.aead.AeadConfig;
import com.google.crypto.tink.aead.PredefinedAeadParameters;
import jakarta.persistence.AttributeConverter;
import java.security.GeneralSecurityException;
import java.util.Base64;

/**
 * Encrypts an attribute without Latchkey: bound to its column, and distinguished from plaintext.
 */
final class TinkConverter implements AttributeConverter<String, String> {

  private static final String MARKER = "lk:";

  private final byte[] associatedData = "by_hand iban".getBytes(UTF_8);
  private final Aead aead;

  TinkConverter() throws GeneralSecurityException {
    AeadConfig.register();
    aead =
        KeysetHandle.generateNew(PredefinedAeadParameters.AES256_GCM, RegistryConfiguration.get())
            .getPrimitive(RegistryConfiguration.get(), Aead.class);
  }

  @Override
  public String convertToDatabaseColumn(String value) {
    try {
      return MARKER
          + Base64.getEncoder().encodeToString(aead.encrypt(value.getBytes(UTF_8), associatedData));
    } catch (GeneralSecurityException ex) {
      throw new IllegalStateException(ex);
    }
  }

  @Override
  public String convertToEntityAttribute(String stored) {
    if (!stored.startsWith(MARKER)) {
      throw new IllegalStateException("Not encrypted");
    }
    try {
      byte[] ciphertext = Base64.getDecoder().decode(stored.substring(MARKER.length()));
      return new String(aead.decrypt(ciphertext, associatedData), UTF_8);
    } catch (GeneralSecurityException ex) {
      throw new IllegalStateException(ex);
    }
  }
}
