package dev.latchkey.key.live.internal;

import com.google.crypto.tink.KeysetHandle;
import dev.latchkey.LatchkeyException;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import dev.latchkey.key.internal.KeyIds;
import java.security.GeneralSecurityException;
import org.jspecify.annotations.Nullable;

/** The primitives of one generation of a keyset, and the counters of its keys; immutable. */
@AccessesKeyMaterial
final class Generation {

  private final Object[] primitives;
  private final long spareId;
  private final KeyIndex.Key active;
  private final KeyIndex keys;

  private final UsageCounters.Counter unnamed;
  private final @Nullable LatchkeyException refusal;

  /**
   * @param primitives Tink's primitives, in the order of the slots
   * @param spareId the key that is promoted next, or {@link KeyIds#NONE}
   * @param refusal why its keys must not be used, or null
   */
  Generation(
      Object[] primitives,
      KeysetHandle keyset,
      long spareId,
      UsageCounters usage,
      @Nullable LatchkeyException refusal)
      throws GeneralSecurityException {
    this.primitives = primitives;
    this.spareId = spareId;
    this.refusal = refusal;
    this.active = KeyIndex.Key.of(keyset.getPrimary(), usage);
    this.keys = new KeyIndex(keyset, usage);
    this.unnamed = usage.unnamed();
  }

  Object primitive(int slot) {
    requireNo(refusal);
    return primitives[slot];
  }

  static void requireNo(@Nullable LatchkeyException refusal) {
    if (refusal != null) {
      throw new IllegalStateException(refusal.getMessage(), refusal);
    }
  }

  long activeId() {
    return active.id();
  }

  long spareId() {
    return spareId;
  }

  KeyIndex.Key active() {
    requireNo(refusal);
    return active;
  }

  /** The key with an id, if its output carries it. */
  KeyIndex.@Nullable Key find(long keyId) {
    return keys.find(keyId);
  }

  /** Whether a key is the spare, and its output carries its id. */
  boolean isSpare(long keyId) {
    return keyId == spareId && identifies(keyId);
  }

  /** Whether this generation holds a key whose output carries its id. */
  boolean identifies(long keyId) {
    return find(keyId) != null;
  }

  /** Whether an id names a key that a newer generation may hold. */
  boolean lacks(long keyId) {
    return keyId != KeyIds.NONE && !keys.isEmpty() && !identifies(keyId);
  }

  void countProtected() {
    active.counter().countProtected();
  }

  /** Counts a successful use of the key with this id, or else of a key without an id. */
  void countProcessed(long keyId) {
    KeyIndex.Key key = find(keyId);
    (key != null ? key.counter() : unnamed).countProcessed();
  }
}
