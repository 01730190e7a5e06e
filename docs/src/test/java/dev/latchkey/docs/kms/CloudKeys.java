package dev.latchkey.docs.kms;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.KmsClient;
import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeyEncryptionKeys;
import java.io.IOException;
import java.security.GeneralSecurityException;

/** A KMS of an application's own, which sends whole documents to the cloud. */
class CloudKeys implements KeyEncryptionKeys {

  private static final String KEY =
      "gcp-kms://projects/shop/locations/europe/keyRings/%s/cryptoKeys/%s";

  private final KmsClient client;

  CloudKeys(KmsClient client) {
    this.client = client;
  }

  @Override
  public Aead forKeyset(KeysetId keyset) {
    try {
      return new CloudKey(client.getAead(KEY.formatted(keyset.owner(), keyset.name())));
    } catch (GeneralSecurityException ex) {
      throw new LatchkeyException(
          "No client for the KMS key of keyset " + keyset, "Check the name of the key.", ex);
    }
  }

  /** An operator creates the keys. */
  @Override
  public void createIfAbsent(KeysetId keyset) {}

  private record CloudKey(Aead key) implements Aead {

    @Override
    public byte[] encrypt(byte[] text, byte[] associatedData) throws GeneralSecurityException {
      try {
        return key.encrypt(text, associatedData);
      } catch (GeneralSecurityException ex) {
        throw unavailable(ex);
      }
    }

    @Override
    public byte[] decrypt(byte[] text, byte[] associatedData) throws GeneralSecurityException {
      try {
        return key.decrypt(text, associatedData);
      } catch (GeneralSecurityException ex) {
        if (ex.getCause() instanceof IOException) {
          throw unavailable(ex);
        }
        throw ex;
      }
    }

    private static RuntimeException unavailable(GeneralSecurityException ex) {
      return new StoreUnavailableException(
          "The KMS does not answer", "Check the network and the permissions.", ex);
    }
  }
}
