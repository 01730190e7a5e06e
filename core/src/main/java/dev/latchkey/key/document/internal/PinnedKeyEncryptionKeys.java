package dev.latchkey.key.document.internal;

import com.google.crypto.tink.Aead;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.KeyEncryptionKeys;
import java.util.Optional;

/**
 * Key-encryption keys that each process is given, so that instances may disagree about the newest.
 * Every write keeps the key of the document that it follows. Only the first document and a
 * requested rewrap use {@link #forKeyset}, which wraps with the {@linkplain #preferred preferred}
 * key.
 */
public interface PinnedKeyEncryptionKeys extends KeyEncryptionKeys {

  /** Like {@link #forKeyset}, but wraps with a key that {@link #versionOf} has named. */
  Aead keeping(KeysetId keyset, KekVersion key);

  /**
   * The key of a document, if the keyset was rewrapped from {@code held} to it, and not also the
   * other way. Performs no I/O, and is authentic only if the document opens.
   */
  Optional<KekVersion> successorOf(KeysetId keyset, KekVersion held, byte[] wrapped);

  /** The key that a rewrap moves a keyset to. Performs no I/O once a keyset is open. */
  Optional<KekVersion> preferred();
}
