package dev.latchkey.key.live.internal;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.KeyStatus;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.aead.AesGcmKey;
import com.google.crypto.tink.subtle.AesGcmJce;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.security.GeneralSecurityException;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a generation whose output carries their id, by that id; immutable. A {@code Map}
 * would allocate a {@code Long} for every decryption, so this is a table with linear probing.
 */
@AccessesKeyMaterial
final class KeyIndex {

  /** Its length is a power of two, and more than half of it is empty. */
  private final @Nullable Key[] table;

  private final boolean empty;

  KeyIndex(KeysetHandle keyset, UsageCounters usage) throws GeneralSecurityException {
    this.table = new Key[4 * Integer.highestOneBit(keyset.size())];
    boolean none = true;
    for (int i = 0; i < keyset.size(); i++) {
      KeysetHandle.Entry entry = keyset.getAt(i);
      if (entry.getKey().getIdRequirementOrNull() != null) {
        Key key = Key.of(entry, usage);
        table[position(key.id())] = key;
        none = false;
      }
    }
    this.empty = none;
  }

  boolean isEmpty() {
    return empty;
  }

  @Nullable Key find(long id) {
    return table[position(id)];
  }

  /** Where a key is, or would be. Ids are random, so their low bits serve as the hash. */
  private int position(long id) {
    int last = table.length - 1;
    int position = (int) id & last;
    for (Key key = table[position]; key != null && key.id() != id; key = table[position]) {
      position = (position + 1) & last;
    }
    return position;
  }

  /**
   * A key, whether it is enabled or not.
   *
   * @param aesGcm the primitive that Tink itself would use for it; null unless it is an enabled key
   *     of AES-GCM
   */
  record Key(long id, UsageCounters.Counter counter, @Nullable Aead aesGcm) {

    static Key of(KeysetHandle.Entry entry, UsageCounters usage) throws GeneralSecurityException {
      long id = Integer.toUnsignedLong(entry.getId());
      return new Key(
          id,
          usage.counter(id),
          entry.getStatus() == KeyStatus.ENABLED && entry.getKey() instanceof AesGcmKey key
              ? AesGcmJce.create(key)
              : null);
    }
  }
}
