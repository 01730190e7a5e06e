package dev.latchkey.key.rotation.internal.data;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.rotation.KeysetStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Re-encrypts the stored data of an application that is encrypted with one keyset. */
public interface DataReencryption {

  /**
   * Starts on this instance, unless an instance is working on it.
   *
   * @param by who requests it
   * @throws LatchkeyException if the request cannot be stored
   */
  void start(String by);

  /**
   * The same for a run that decrypts the data which is written as plaintext.
   *
   * @throws LatchkeyException also if a re-encryption is running
   */
  default void decrypt(String by) {
    throw new LatchkeyException("This data cannot be decrypted", "Decrypt it with your own code.");
  }

  /** The progress, as far as this instance knows; null if it was never requested. */
  KeysetStatus.@Nullable Reencryption status();

  /** What an operator has to do about it. Does not access the store. */
  default List<Problem> attention() {
    return List.of();
  }

  /** Why its progress could not be read or written the last time, or null. */
  default @Nullable LatchkeyException failure() {
    return null;
  }

  /** A count has found data that is still encrypted with an older key. Returns immediately. */
  default void referencesRemain(long key) {}

  /** What a re-encryption needs to know about its keyset. No method waits for a refresh. */
  interface Keyset {

    /** The keys in use. */
    KeysetMetadata metadata();

    /**
     * Reads whether the store holds the keys in use. After a restore from backup, they may exist
     * only in memory.
     *
     * @param store the store itself, not a cache of it
     * @throws dev.latchkey.StoreUnavailableException if the store does not answer
     */
    boolean isStoredIn(KeysetStore store);

    /** The stored names of the data that this instance has. */
    Set<String> ownData();

    /** The names of data to re-encrypt that only other instances have, as of the last read. */
    Set<String> missingData();

    /**
     * Reads those names again, if the application may.
     *
     * @throws dev.latchkey.StoreUnavailableException if the store does not answer
     */
    void readData();

    /**
     * Until when another instance may compute an index with an older key. Empty if that time is
     * over, or if nothing relies on equal outputs of the keyset.
     *
     * @param atLeast the least time after a rotation, however short the emergency propagation is
     */
    default Optional<Instant> olderOutputsUntil(Duration atLeast) {
      return Optional.empty();
    }

    /** Called when an instance has completed a re-encryption, so that keys are counted again. */
    void reencrypted();

    /** Called when a run that this instance has followed has read all rows. */
    default void rowsRead() {}

    /** Counts the data in the background, so that the status shows what each key has. */
    default void countSoon() {}
  }
}
