package dev.latchkey.file.internal;

import com.google.crypto.tink.Aead;
import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.KeyEncryptionKeys;
import java.util.Optional;

/** The key-encryption keys that are derived from a key, which was read from a file. */
record DerivedKeys(StoreKey key, KeyFile file) implements KeyEncryptionKeys {

  @Override
  public Aead forKeyset(KeysetId keyset) {
    return key.aead("keyset " + keyset);
  }

  /** Does nothing: a derived key always exists, and AES-GCM binds associated data. */
  @Override
  public void createIfAbsent(KeysetId keyset) {}

  @Override
  public Optional<KekVersion> versionOf(KeysetId keyset, byte[] wrapped) {
    return Optional.of(new KekVersion("file", key.id(), null));
  }

  /** There is never another version, but the next startup needs the file. */
  @Override
  public Optional<KekVersion> newestVersion(KeysetId keyset) {
    if (file.read().map(StoreKey::id).filter(key.id()::equals).isEmpty()) {
      throw new LatchkeyException(
          "Key %s, which wraps keyset %s, is no longer at %s"
              .formatted(key.id(), keyset, file.path()),
          "DO NOT RESTART until you have restored the key file: no other key opens the keyset.");
    }
    return Optional.empty();
  }
}
