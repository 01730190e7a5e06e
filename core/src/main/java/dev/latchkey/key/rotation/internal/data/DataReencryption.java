package dev.latchkey.key.rotation.internal.data;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.column.ColumnPair;
import dev.latchkey.key.rotation.internal.column.IndexKeys;
import dev.latchkey.key.rotation.internal.column.RowCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Re-encrypts the stored data of an application that is encrypted with one keyset. */
public interface DataReencryption {

  /** The runs of a keyset that has no data to re-encrypt. */
  DataReencryption NONE = new DataReencryption() {};

  /**
   * Starts or resumes a re-encryption on this instance, or changes the rate of one that is running.
   *
   * @param by who requests it
   * @param rate the most rows per second from now on; 0 for no limit, and null to keep the rate
   * @throws LatchkeyException if the request cannot be stored
   */
  default void start(String by, @Nullable Long rate) {
    throw new LatchkeyException("This data cannot be re-encrypted", "Move it with your own code.");
  }

  /** Stops an unfinished run on all instances, until it is requested again. */
  default RunPause pause(String by) {
    return RunPause.NO_RUN;
  }

  /**
   * Starts a run that decrypts the data which is written as plaintext.
   *
   * @throws LatchkeyException also if a re-encryption is running
   */
  default void decrypt(String by, @Nullable Long rate) {
    throw new LatchkeyException("This data cannot be decrypted", "Decrypt it with your own code.");
  }

  /** The progress, as far as this instance knows; null if it was never requested. */
  default KeysetStatus.@Nullable Reencryption status() {
    return null;
  }

  /** The converter whose text some data has instead of plaintext, if there is one. */
  default Optional<String> converterOf(String name) {
    return Optional.empty();
  }

  /** Whether a run follows each rotation without a request. */
  default boolean isAutomatic() {
    return false;
  }

  /** What the last run is doing. Takes no lock, and does not access the store. */
  default RunState state() {
    return RunState.NONE;
  }

  /** Lists the problems of the re-encryption. Does not access the store. */
  default List<Problem> attention() {
    return List.of();
  }

  /** Returns the last failure to read or write the progress, or null. */
  default @Nullable LatchkeyException failure() {
    return null;
  }

  /** A count has found data that is still encrypted with an older key. Returns immediately. */
  default void referencesRemain(long key) {}

  /** Whether the rows allow a step away from these keys. Does not access the store. */
  default RowCheck rowCheck(IndexKeys keys) {
    return RowCheck.NOT_BEGUN;
  }

  /** Sets the check that a step waits for, or null. Returns immediately. */
  default void requireCheck(RowCheck.@Nullable Due check) {}

  /** Looks for work now. Returns immediately. */
  default void wake() {}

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

    /** Whether the keys in use are current, and the store has no newer active key or spare. */
    default boolean isCurrentIn(KeysetStore store) {
      return isStoredIn(store);
    }

    /** The indexes of this instance that have a next column. */
    default List<ColumnPair> pairs() {
      return List.of();
    }

    /** Whether there are such indexes, and all unique indexes reject duplicates during a run. */
    default boolean rejectsDuplicates() {
      return false;
    }

    /**
     * The unique columns that no next column guards, by their names in a run. Empty unless an older
     * key may have rows. Sends no query.
     */
    default Map<String, OlderRows> uniqueColumns() {
      return Map.of();
    }

    /**
     * Whether a search compares only ciphertexts of the active key, and older keys may have rows.
     */
    default boolean searchesMissOlderRows() {
      return false;
    }

    /** Whether a key is compromised, and no count has shown that it has no data. */
    default boolean mayUseCompromisedKey() {
      return false;
    }

    /** How long a step of such a keyset waits for all instances. */
    default Duration settlingTime() {
      return Duration.ZERO;
    }

    /**
     * How many rows had an older key in the counts since the last run. Always 0 in an action, which
     * starts no run unasked. Sends no query.
     */
    default long olderRows() {
      return 0;
    }

    /** The stored names of the data that this instance has. */
    Set<String> ownData();

    /** The names of data to re-encrypt that only other instances have, as of the last read. */
    Set<String> missingData();

    /**
     * Reads the stored names of the data again, if the application may.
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

    /** Called when the result of a run is known, for which a step may be waiting. */
    default void proceed() {}

    /** Counts the data in the background, so that the status shows what each key has. */
    default void countSoon() {}

    /** Whether a column has no count in the background, as with a {@code Reencryption} bean. */
    default boolean hasUnwatchedColumn() {
      return false;
    }
  }
}
