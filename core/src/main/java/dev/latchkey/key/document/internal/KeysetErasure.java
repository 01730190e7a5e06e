package dev.latchkey.key.document.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeyDestruction;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.Closing;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.ErasureStep;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.OperatorNeededException;
import dev.latchkey.key.document.StoredDocument;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Makes the older generations of a keyset unusable, in the store and in its KMS.
 *
 * @param check sees the newest document and its metadata before each step, and throws to prevent it
 */
public record KeysetErasure(
    KeysetStore store,
    KeyEncryptionKeys keyEncryptionKeys,
    BiConsumer<StoredDocument, KeysetMetadata> check) {

  public KeysetErasure(KeysetStore store, KeyEncryptionKeys keyEncryptionKeys) {
    this(store, keyEncryptionKeys, (stored, claimed) -> {});
  }

  /**
   * Ensures that the next generation is wrapped by a newer version of the key-encryption key than
   * all generations in the store.
   *
   * @return see {@link KeyEncryptionKeys#fence}
   * @throws OperatorNeededException if an operator must do a part of it
   */
  public String fence(KeysetId keyset) {
    return keyEncryptionKeys.fence(keyset, wrapped(keyset, stored(keyset)));
  }

  /**
   * Erases every generation before the fence, and what could unwrap a copy of it.
   *
   * @param onTrust whether to assume done what the application may not verify
   * @return empty if the newest generation is not beyond the fence and must be written again
   * @throws OperatorNeededException if an operator must do a part of it
   * @throws LatchkeyException if it cannot be done or verified
   */
  public Optional<Erased> erase(KeysetId keyset, KeyDestruction.Fence fence, boolean onTrust) {
    StoredDocument newest = stored(keyset);
    if (newest.generation() < fence.generation() // the store was restored from backup
        || !keyEncryptionKeys.isBeyond(fence.retained(), wrapped(keyset, newest))) {
      return Optional.empty();
    }
    Erased stored;
    try {
      stored = store.erase(keyset, fence.generation());
    } catch (OperatorNeededException ex) {
      try {
        keyEncryptionKeys.end(keyset, fence.retained(), onTrust);
      } catch (OperatorNeededException more) {
        throw ex.and(more);
      }
      throw ex;
    }
    return Optional.of(
        stored.and(keyEncryptionKeys.end(keyset, fence.retained(), onTrust)).and(elsewhere()));
  }

  /** Lists the steps that {@link #fence} and {@link #erase} may need from an operator, in order. */
  public List<ErasureStep> steps(KeysetId keyset) {
    return Stream.of(
            keyEncryptionKeys.stepsToFence(keyset),
            store.stepsToErase(keyset),
            keyEncryptionKeys.stepsToEnd(keyset))
        .flatMap(List::stream)
        .toList();
  }

  private static Erased elsewhere() {
    return new Erased(
        List.of(),
        List.of(
            "the memory of processes that had the key, until it is used for something else or they"
                + " end; their heap dumps and core dumps",
            "swap space, and images of suspended machines",
            "files of the action 'backup' from before the destruction, until their private key is destroyed"));
  }

  /**
   * Whether a generation from before a time could still be restored.
   *
   * @see KeyEncryptionKeys#closing
   */
  public Closing closing(KeysetId keyset, Instant before) {
    return keyEncryptionKeys.closing(keyset, before, wrapped(keyset, stored(keyset)));
  }

  private byte[] wrapped(KeysetId keyset, StoredDocument stored) {
    return KeysetRepository.document(store, keyEncryptionKeys, keyset).wrapped(stored);
  }

  private StoredDocument stored(KeysetId keyset) {
    StoredDocument stored = store.load(keyset).orElseThrow(() -> gone(keyset));
    KeysetRepository.document(store, keyEncryptionKeys, keyset)
        .claimed(stored)
        .ifPresent(claimed -> check.accept(stored, claimed));
    return stored;
  }

  private LatchkeyException gone(KeysetId keyset) {
    return new LatchkeyException(
        "Keyset %s is gone from %s".formatted(keyset.name(), store.location(keyset)),
        "DO NOT RESTART: restore it from the memory of this instance.");
  }
}
