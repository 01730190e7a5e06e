package dev.latchkey.key.rotation;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.latchkey.key.KeyUsage;
import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.KekVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The status of a keyset. Holds no key material.
 *
 * <p>Only Latchkey creates this record and those in it. A later version can add components, so read
 * them by name, and use neither a constructor nor a record pattern.
 *
 * @param id the owner and name of the keyset
 * @param access what the application may do with the keyset
 * @param template the template that new keys are created from
 * @param policy how the keyset rotates
 * @param createIfAbsent whether the application creates the keyset if it never existed
 * @param generation the generation in use
 * @param metadata the keys of that generation
 * @param next the next step, and what blocks it
 * @param freshness how far the keys in use may lag behind the store
 * @param frozen whether the store was rolled back or replaced, so that it no longer follows the
 *     keys in use, or holds a document of the keyset that only a newer version of Latchkey can
 *     read. Nothing is written over what it holds
 * @param problem why it is frozen, or why the last attempt to read or rotate failed; or null
 * @param counts what this instance has done since it started
 * @param usage how often this instance used each key, by key id
 * @param activeKeyTotal how often all instances used the active key; empty if unknown
 * @param openDestructions what the destruction of a key waits for, by key id, as far as this
 *     instance has tried
 * @param closingCommands the commands for an operator, in order, without which a document from
 *     before a compromise could be restored
 * @param wrapping the key-encryption key of the generation in use, or null if it has no name
 * @param reencryption the last re-encryption of stored data that was requested, or null
 * @param dataProblems what an operator has to do about the data that is encrypted with the keyset
 * @param data the stored data of this instance that is encrypted with the keyset
 * @param references the last count of that data on this instance, by key id
 * @param signing the keys that are in a KMS; null if all keys are local
 * @since 0.1
 */
public record KeysetStatus(
    KeysetId id,
    KeysetAccess access,
    KeysetTemplate template,
    RotationPolicy policy,
    boolean createIfAbsent,
    long generation,
    KeysetMetadata metadata,
    NextStep next,
    Freshness freshness,
    boolean frozen,
    @Nullable String problem,
    Counts counts,
    Map<Long, KeyUsage> usage,
    OptionalLong activeKeyTotal,
    Map<Long, OpenDestruction> openDestructions,
    List<String> closingCommands,
    @Nullable Wrapping wrapping,
    @Nullable Reencryption reencryption,
    List<String> dataProblems,
    List<Data> data,
    Map<Long, References> references,
    @Nullable Signing signing) {

  public KeysetStatus {
    dataProblems = List.copyOf(dataProblems);
    data = List.copyOf(data);
    references = Map.copyOf(references);
  }

  /**
   * What this instance has done since it started.
   *
   * @param refreshes the number of successful refreshes
   * @param failures the number of failed refreshes
   * @param rotations how often another key became active, whichever instance promoted it
   * @param failedRotations how often this instance failed to promote a key
   * @param rewraps how often another version of the key-encryption key wrapped the keyset,
   *     whichever instance wrote it
   */
  public record Counts(
      long refreshes, long failures, long rotations, long failedRotations, long rewraps) {}

  /**
   * The key-encryption key of a keyset.
   *
   * @param document the version that wrapped the generation in use
   * @param newest the newest version that this instance knows of; null if it has not looked yet
   */
  public record Wrapping(KekVersion document, @Nullable KekVersion newest) {

    /** Whether no newer version is known. */
    public boolean isCurrent() {
      return newest == null || newest.equals(document);
    }
  }

  /**
   * The next step of a keyset.
   *
   * @param action what happens
   * @param key the id of the key that it concerns, or null
   * @param at when it is due, by the store's clock; null if it never is
   * @param blockedBy what prevents it, or null
   */
  public record NextStep(
      Action action, @Nullable Long key, @Nullable Instant at, @Nullable String blockedBy) {

    /** The steps that Latchkey takes automatically. */
    public enum Action {
      /**
       * Make the spare the active key, and publish a new spare unless an index has a next column.
       */
      PROMOTE,
      /** Publish a spare. */
      ADD_SPARE,
      /** Replace times in the future, which a wrong clock has left, by the present. */
      CORRECT_TIMES,
      /** Stop a retired key from decrypting and verifying; can be undone. */
      DISABLE,
      /** Stop a retired key from doing anything until it is destroyed; can be undone. */
      SCHEDULE_DESTROY,
      /** Erase the bytes of a scheduled key; cannot be undone. */
      DESTROY,
      /** Nothing, until an operator requests it. */
      NONE
    }

    /** Whether it is due now. */
    public boolean isDue(Instant storeNow) {
      return action != Action.NONE && blockedBy == null && at != null && !storeNow.isBefore(at);
    }

    /** This step, prevented by something other than its time. */
    public NextStep blocked(String by) {
      return (action == Action.NONE || blockedBy != null)
          ? this
          : new NextStep(action, key, at, by);
    }
  }

  /**
   * How much older than the keys in the store the keys in use may be.
   *
   * @param state the assessment
   * @param lastProvedRead when a response of the store was last proven to be its newest, by the
   *     store's clock; null if none was since startup
   * @param age how long ago that was; counts from startup if no response was proven since then
   */
  public record Freshness(State state, @Nullable Instant lastProvedRead, Duration age) {

    /** From the best to the worst. */
    public enum State {
      /** The last answer is proven to be the store's newest. */
      PROVEN,
      /** The last answer may be outdated, for example from a node that is cut off. */
      UNPROVEN,
      /** No response was proven for longer than {@code latchkey.rotation.max-staleness}. */
      STALE
    }
  }

  /**
   * Stored data that is encrypted with a keyset.
   *
   * @param name what it is, such as {@code rows of customer.iban}
   * @param reencryptable whether the action {@code reencrypt} moves it to the active key
   * @param acceptsPlaintext whether values that are not encrypted are still read from it
   * @param writesPlaintext whether new values are stored without encryption
   */
  public record Data(
      String name, boolean reencryptable, boolean acceptsPlaintext, boolean writesPlaintext) {}

  /**
   * How much stored data was encrypted with a key when it was last counted.
   *
   * @param count the sum for all data that was counted
   * @param complete whether all data of this instance was counted; otherwise, there may be more
   * @param byData the count for each {@link Data#name() name}
   */
  public record References(
      long count, Instant countedAt, boolean complete, Map<String, Long> byData) {

    public References {
      byData = Map.copyOf(byData);
    }
  }

  /**
   * Progress of the re-encryption of an application's stored data. One instance works on it; if
   * that one ends, another resumes.
   *
   * @param by who requested it
   * @param startedAt when it was requested
   * @param instance the instance that works on it, or was the last to do so; null if it waits for
   *     one, and {@code paused} if an operator has paused it
   * @param data what is being re-encrypted, such as {@code rows of customer.iban}; null before the
   *     first row and once everything is done
   * @param complete whether everything is done, and no rotation has outdated that
   * @param read how many values were read; a row counts once for each of its columns
   * @param reencrypted how many of them were re-encrypted
   * @param failed how many of them could not be read or stored, and were left unchanged
   * @param remaining how many values are still to be read; null if unknown
   * @param perSecond how many values the instance reads per second
   * @param problem why it is interrupted, or null
   * @param key the id of the key that it encrypts with; null if the version that ran it did not
   *     store it
   * @param outdated whether it has ended, and since then another key has become active, or a column
   *     is no longer written as plaintext
   * @param action {@code reencrypt}, or {@code decrypt} if it turns columns back into plaintext
   * @param rows the same figures for whole rows; null if the version that ran it did not store them
   * @param failures the first rows that were left unchanged
   * @param triggers the triggers that its updates fire, which may copy the old values elsewhere
   * @param rate the limit in rows per second; null if no limit applies
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Reencryption(
      String by,
      Instant startedAt,
      @Nullable String instance,
      @Nullable String data,
      boolean complete,
      long read,
      long reencrypted,
      long failed,
      @Nullable Long remaining,
      long perSecond,
      @Nullable String problem,
      @Nullable String key,
      boolean outdated,
      String action,
      @Nullable Rows rows,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Failure> failures,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> triggers,
      @Nullable Long rate) {

    public Reencryption {
      failures = List.copyOf(failures);
      triggers = List.copyOf(triggers);
    }

    /**
     * The progress in rows. A table counts with the column that has the most rows.
     *
     * @param remaining null if unknown
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Rows(
        long read, long changed, long failed, @Nullable Long remaining, long perSecond) {}

    /**
     * A row that was left unchanged.
     *
     * @param data its column and tenant, such as {@code rows of customer.iban}
     * @param reason never contains the value
     */
    public record Failure(String data, String id, String reason) {}
  }

  /**
   * What the destruction of a key waits for.
   *
   * @param reason why it does not proceed
   * @param fix how to fix it
   * @param commands the commands for an operator, in order; empty if no command helps
   */
  public record OpenDestruction(String reason, String fix, List<String> commands) {

    public OpenDestruction {
      commands = List.copyOf(commands);
    }
  }

  /**
   * A keyset whose private keys are in a KMS, or are moving there.
   *
   * @param privateKeys where the private half of each key is, by key id: its reference in the KMS,
   *     or {@link #LOCAL}
   * @param unused the references of keys that the KMS has for the keyset and that the keyset does
   *     not contain, such as those of a write that failed
   * @param failing whether the active key is lost, or a signature has failed since the last check
   * @param signatures how many signatures the KMS has created for this instance
   * @param failures how many signatures have failed on this instance
   */
  public record Signing(
      Map<Long, String> privateKeys,
      List<String> unused,
      boolean failing,
      long signatures,
      long failures) {

    /** The location of a key that is in the keyset's document, and in the memory of instances. */
    public static final String LOCAL = "local";

    public Signing {
      privateKeys = Collections.unmodifiableMap(new LinkedHashMap<>(privateKeys));
      unused = List.copyOf(unused);
    }
  }
}
