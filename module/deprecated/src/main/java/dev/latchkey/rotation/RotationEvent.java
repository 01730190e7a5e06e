package dev.latchkey.rotation;

import dev.latchkey.keyset.KeyDestruction;
import dev.latchkey.keyset.KeyState;
import dev.latchkey.keyset.KeysetId;
import org.jspecify.annotations.Nullable;

/**
 * Something that happened to a keyset. Latchkey publishes it in addition to its successor.
 *
 * @deprecated use {@link dev.latchkey.key.rotation.RotationEvent}
 */
@Deprecated(since = "0.1")
public sealed interface RotationEvent {

  /** The keyset. */
  KeysetId keyset();

  /** This instance created the keyset. */
  record KeysetCreated(KeysetId keyset, long activeKey) implements RotationEvent {}

  /** This instance or another one promoted a key. */
  record KeysetRotated(KeysetId keyset, long activeKey, long previousKey)
      implements RotationEvent {}

  /** A key changed its state, or was added to the keyset. */
  record KeyStateChanged(KeysetId keyset, long key, @Nullable KeyState from, KeyState to)
      implements RotationEvent {}

  /** A key was marked as compromised. */
  record KeyCompromised(KeysetId keyset, long key, boolean active) implements RotationEvent {}

  /** The former name of {@code KeyUsageLimitApproaching}. */
  record KeyWearsOut(KeysetId keyset, long key, long operations, long maxOperations)
      implements RotationEvent {}

  /** The bytes of a key are verified to be gone wherever they can be reached. */
  record KeyDestroyed(KeysetId keyset, long key, String by, KeyDestruction.Receipt receipt)
      implements RotationEvent {}

  /** An instance wrote the keys in its memory back to the store. */
  record KeysetRestored(KeysetId keyset, long generation) implements RotationEvent {}

  /** The keyset could not be refreshed or rotated. */
  record KeysetRefreshFailed(KeysetId keyset, String problem) implements RotationEvent {}

  /** The keyset was refreshed again after a failure. */
  record KeysetRefreshRecovered(KeysetId keyset) implements RotationEvent {}

  /** The freshness of the keys in use changed. */
  record KeysetFreshnessChanged(KeysetId keyset, Freshness.State state) implements RotationEvent {}

  /** A party other than its owner changed the public half of the keyset. */
  record PublicHalfChanged(KeysetId keyset, String location) implements RotationEvent {}
}
