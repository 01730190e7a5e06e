package dev.latchkey.samples.recipes.persons;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.RegistryConfiguration;
import com.google.crypto.tink.TinkProtoKeysetFormat;
import com.google.crypto.tink.aead.AeadConfig;
import com.google.crypto.tink.aead.PredefinedAeadParameters;
import dev.latchkey.fields.annotation.Encrypted;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

@Entity
class PersonKey {

  static {
    try {
      AeadConfig.register();
    } catch (GeneralSecurityException ex) {
      throw new IllegalStateException(ex);
    }
  }

  @Id UUID person;

  @Version @Nullable Long version;

  @Column(length = 4000)
  @Encrypted(value = "persons", bindTo = "person")
  private byte @Nullable [] keyset;

  protected PersonKey() {}

  PersonKey(UUID person) throws GeneralSecurityException {
    this.person = person;
    addKeyTo(KeysetHandle.newBuilder());
  }

  /** Empty once the person is forgotten. */
  Optional<Aead> aead() throws GeneralSecurityException {
    return keyset == null
        ? Optional.empty()
        : Optional.of(parse(keyset).getPrimitive(RegistryConfiguration.get(), Aead.class));
  }

  void forget() {
    keyset = null;
  }

  /** Adds a key for new data. Earlier data still decrypts. */
  void renew() throws GeneralSecurityException {
    if (keyset != null) {
      addKeyTo(KeysetHandle.newBuilder(parse(keyset)));
    }
  }

  private void addKeyTo(KeysetHandle.Builder keys) throws GeneralSecurityException {
    // Nothing counts the uses of this key, so it needs a longer nonce than AES-GCM has.
    var algorithm = PredefinedAeadParameters.XAES_256_GCM_192_BIT_NONCE;
    keys.addEntry(KeysetHandle.generateEntryFromParameters(algorithm).withRandomId().makePrimary());
    keyset =
        TinkProtoKeysetFormat.serializeKeyset(
            keys.build(), InsecureSecretKeyAccess.get(), RegistryConfiguration.get());
  }

  private static KeysetHandle parse(byte[] bytes) throws GeneralSecurityException {
    return TinkProtoKeysetFormat.parseKeyset(
        bytes, InsecureSecretKeyAccess.get(), RegistryConfiguration.get());
  }
}
