package dev.latchkey.key.internal;

import com.google.crypto.tink.KeysetHandle;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.SigningKey;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The next generation of a keyset, not yet written.
 *
 * @param metadata the metadata of all keys; a state entered here has no time yet
 * @param handle the Tink keyset of all keys that are not destroyed
 * @param destroyedInKms see {@link KeysetSnapshot#destroyedInKms()}
 */
@AccessesKeyMaterial
public record KeysetDraft(
    KeysetMetadata metadata, KeysetHandle handle, Map<Long, SigningKey> destroyedInKms) {

  /** Documents keep times in milliseconds. Sums of such times and durations do not overflow. */
  private static final Duration LONGEST = Duration.ofMillis(Long.MAX_VALUE);

  public KeysetDraft(KeysetMetadata metadata, KeysetHandle handle) {
    this(metadata, handle, Map.of());
  }

  /** Whether any of its keys is in a KMS, or is being destroyed there. */
  public boolean hasRemoteKeys() {
    return !destroyedInKms.isEmpty() || !TinkKeys.remoteKeys(handle).isEmpty();
  }

  /**
   * Finds what proves that this is not a keyset as it was written.
   *
   * @param keyset the expected id
   * @param generation the generation that it was read as
   */
  public Optional<String> contradiction(KeysetId keyset, long generation) {
    Set<Long> described = new HashSet<>();
    metadata.keys().stream()
        .filter(key -> key.state() != KeyState.DESTROYED)
        .forEach(key -> described.add(key.id()));
    return contradictionIn(metadata, keyset, generation)
        .or(() -> Optional.of("describes other keys than it holds").filter(_ -> !holds(described)));
  }

  /** Finds a {@linkplain #contradiction contradiction} that the metadata alone shows. */
  public static Optional<String> contradictionIn(
      KeysetMetadata metadata, KeysetId keyset, long generation) {
    if (!metadata.owner().equals(keyset.owner()) || !metadata.name().equals(keyset.name())) {
      return Optional.of("describes keyset %s/%s".formatted(metadata.owner(), metadata.name()));
    }
    for (KeyMetadata key : metadata.keys()) {
      if (key.publishedAt() == null && key.firstGeneration() != generation) {
        return Optional.of("does not say when key %s was published".formatted(key.id()));
      }
      if (key.propagation().compareTo(LONGEST) > 0
          || !key.times().values().stream().allMatch(KeysetDraft::isInRange)) {
        return Optional.of("has an invalid time for key %s".formatted(key.id()));
      }
    }
    return Optional.empty();
  }

  private static boolean isInRange(@Nullable Instant time) {
    return time != null && Math.abs(time.getEpochSecond()) <= LONGEST.getSeconds();
  }

  private boolean holds(Set<Long> described) {
    Set<Long> held = new HashSet<>();
    try {
      for (int i = 0; i < handle.size(); i++) {
        held.add(Integer.toUnsignedLong(handle.getAt(i).getId()));
      }
      return handle.size() == described.size()
          && described.equals(held)
          && metadata.active().id() == Integer.toUnsignedLong(handle.getPrimary().getId());
    } catch (IllegalStateException ex) {
      return false; // the primary key is missing or disabled
    }
  }

  @Override
  public String toString() {
    return "KeysetDraft[%s/%s]".formatted(metadata.owner(), metadata.name());
  }
}
