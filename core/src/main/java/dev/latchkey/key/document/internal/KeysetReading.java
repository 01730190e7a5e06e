package dev.latchkey.key.document.internal;

import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.internal.KeysetSnapshot;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The response of a store to a read of a keyset.
 *
 * @param snapshot the newest generation
 * @param wrappedBy the version of the key-encryption key that wrapped it; null if that is unknown,
 *     or if the generation was held before
 * @param readAt when the store answered, by the store's clock
 * @param size the size of its document, in bytes
 * @param provedAt as of when the store is proven to have held nothing newer, by its clock; null if
 *     it is not proven
 */
public record KeysetReading(
    KeysetSnapshot snapshot,
    @Nullable KekVersion wrappedBy,
    Instant readAt,
    int size,
    @Nullable Instant provedAt) {

  static KeysetReading of(
      StoredDocument stored, KeysetSnapshot snapshot, @Nullable KekVersion wrappedBy) {
    return new KeysetReading(
        snapshot, wrappedBy, stored.readAt(), stored.content().length(), stored.provedAt());
  }

  /** Whether a stored document is the one in use, or an older one from a node that may lag. */
  static boolean isNoNews(StoredDocument stored, KeysetSnapshot held) {
    return isAt(stored, held) || (!stored.proved() && stored.generation() < held.generation());
  }

  /** Whether a stored document is the one that a snapshot was read from. */
  static boolean isAt(StoredDocument stored, KeysetSnapshot snapshot) {
    return snapshot.generation() == stored.generation()
        && snapshot.createdAt().equals(stored.createdAt());
  }

  public boolean proved() {
    return provedAt != null;
  }
}
