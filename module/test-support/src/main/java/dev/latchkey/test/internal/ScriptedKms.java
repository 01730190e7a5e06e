package dev.latchkey.test.internal;

import com.google.crypto.tink.Aead;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import java.security.GeneralSecurityException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A KMS in memory whose failures a test scripts. Override a method to change anything else. */
public class ScriptedKms extends Scripted<ScriptedKms.Request> implements KeyEncryptionKeys {

  public enum Request {
    CREATE,
    WRAP,
    UNWRAP,
    NEWEST_VERSION,
    FENCE,
    END
  }

  private final KeyEncryptionKeys keys = new MemoryKeyEncryptionKeys();
  private volatile @Nullable KekVersion version;

  /** Names this version as the newest, and as the one that wrapped each document. */
  public final void reportVersion(KekVersion version) {
    this.version = version;
  }

  @Override
  public Aead forKeyset(KeysetId keyset) {
    return new Aead() {
      @Override
      public byte[] encrypt(byte[] text, byte[] associatedData) throws GeneralSecurityException {
        receive(Request.WRAP);
        return keys.forKeyset(keyset).encrypt(text, associatedData);
      }

      @Override
      public byte[] decrypt(byte[] text, byte[] associatedData) throws GeneralSecurityException {
        receive(Request.UNWRAP);
        return keys.forKeyset(keyset).decrypt(text, associatedData);
      }
    };
  }

  @Override
  public void createIfAbsent(KeysetId keyset) {
    receive(Request.CREATE);
    keys.createIfAbsent(keyset);
  }

  @Override
  public Optional<KekVersion> versionOf(KeysetId keyset, byte[] wrapped) {
    return Optional.ofNullable(version);
  }

  @Override
  public Optional<KekVersion> newestVersion(KeysetId keyset) {
    receive(Request.NEWEST_VERSION);
    return Optional.ofNullable(version);
  }

  @Override
  public String fence(KeysetId keyset, byte[] wrapped) {
    receive(Request.FENCE);
    return keys.fence(keyset, wrapped);
  }

  @Override
  public Erased end(KeysetId keyset, String retained, boolean onTrust) {
    receive(Request.END);
    return keys.end(keyset, retained, onTrust);
  }
}
