package dev.latchkey.key.rotation.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.document.internal.KeysetRepository.StoredState;
import dev.latchkey.key.internal.KeyLife;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.key.rotation.internal.plan.Step;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes one keyset from the memory of this instance into a store that was restored from a backup,
 * merged with what that holds: no key is lost, and no destroyed or compromised key protects again.
 */
final class Restorer {

  /** How often it is tried if other instances write at the same time. */
  private static final int ATTEMPTS = 5;

  private final FollowedKeyset keyset;
  private final KeysetWriter writer;
  private final KeysetRepository repository;
  private final Receipts receipts;
  private final KeptKeys keptKeys;
  private final RotationEvents events;
  private volatile @Nullable String failure;

  Restorer(
      FollowedKeyset keyset,
      KeysetWriter writer,
      KeysetRepository repository,
      Receipts receipts,
      KeptKeys keptKeys,
      RotationEvents events) {
    this.keyset = keyset;
    this.writer = writer;
    this.repository = repository;
    this.receipts = receipts;
    this.keptKeys = keptKeys;
    this.events = events;
  }

  /** The problem of a frozen keyset, followed by why the last restore did not end it. */
  Problem withFailure(Problem problem) {
    String failed = failure;
    return failed == null
        ? problem
        : problem.with(
            problem
                .remedy()
                .withText(it -> it.then(Text.of("The last 'restore' failed: %s", failed))));
  }

  void failed(LatchkeyException ex) {
    failure = RotationEvents.text(ex);
  }

  /** Called when the keyset follows the store. */
  void forgetFailure() {
    failure = null;
  }

  /**
   * Restores the keyset.
   *
   * @param force whether to restore even if what the store holds does not open: keys that only the
   *     store knows are lost then
   * @return what an operator should know about it, if anything
   * @throws RotationRefusedException if there is nothing to restore, or something may be lost
   * @throws WriteConflictException if other instances keep writing at the same time
   * @throws dev.latchkey.StoreUnavailableException if the store does not respond, or its response
   *     is not proven to be its newest
   */
  Optional<String> restore(boolean force) {
    for (int attempt = 1; ; attempt++) {
      try {
        Optional<String> note = writeUnion(force);
        events.performed(KeyAction.RESTORE, null, force);
        return note;
      } catch (WriteConflictException ex) {
        if (isFollowing() && !keptKeys.hasAnyInMemory(keyset.metadata())) {
          return Optional.empty(); // another instance did what was requested
        }
        if (attempt == ATTEMPTS) {
          throw ex;
        }
      }
    }
  }

  private boolean isFollowing() {
    try {
      keyset.followProved();
      return true;
    } catch (RotationRefusedException ex) {
      return false;
    }
  }

  private Optional<String> writeUnion(boolean force) {
    StoredState state =
        repository
            .storedState(keyset.id(), keyset.held().snapshot(), keyset.wrappedBy())
            .orElse(null);
    if (state != null && !state.proved()) {
      throw keyset.notProved();
    }
    KeysetSnapshot stored = state == null ? null : state.opened();
    boolean follows = stored != null && stored.succeeds(keyset.held().snapshot());
    if (follows) {
      keyset.follow();
    }
    Instant storeNow = state == null ? keyset.storeTime() : state.readAt();
    KeysetSnapshot known = keyset.held().snapshot().with(receipts::in);
    KeysetSnapshot held = keptKeys.withThoseInMemory(known, storeNow);
    if (follows && held == known) {
      throw new Step.Block(
              "the store holds generation %s, and nothing in memory is newer"
                  .formatted(known.generation()),
              "There is nothing to restore: this instance follows the store.")
          .refusal(keyset.id());
    }
    RotationRefusedException refusal = state == null ? null : refusal(state, held.metadata());
    if (refusal != null && !force) {
      throw refusal;
    }
    long generation = state == null ? 0 : state.generation();
    Map<Long, Instant> kept =
        stored == null ? Map.of() : keptKeys.of(held.metadata(), stored.metadata(), storeNow);
    KeysetEditor union = KeysetEditor.restore(held, stored, generation, kept);
    if (stored != null) {
      keptKeys
          .scheduledTooEarly(held.metadata(), stored.metadata(), storeNow)
          .forEach(union::restartWait);
    }
    KekVersion rewrappedTo = state == null ? null : state.rewrappedTo();
    write(generation, union, rewrappedTo != null ? rewrappedTo : keyset.wrappedBy());
    return note(refusal, known.metadata());
  }

  private void write(long storedGeneration, KeysetEditor union, @Nullable KekVersion wrappedBy) {
    failure = null;
    try {
      writer.writeOver(storedGeneration, union, wrappedBy);
    } catch (WriteConflictException ex) {
      throw ex;
    } catch (LatchkeyException ex) {
      failed(ex);
      throw ex;
    }
  }

  private @Nullable RotationRefusedException refusal(StoredState state, KeysetMetadata held) {
    LatchkeyException unopened = state.unopened();
    KeysetMetadata older = state.older();
    return unopened == null || (older != null && addsNothing(older, held))
        ? null
        : doesNotOpen(unopened);
  }

  /** Whether an older generation adds neither a key nor a compromise to what is in memory. */
  private static boolean addsNothing(KeysetMetadata older, KeysetMetadata held) {
    return older.destroyed().stream().allMatch(held::isErased)
        && older.keys().stream()
            .allMatch(
                key ->
                    held.isErased(key.id())
                        || held.find(key.id())
                            .filter(ours -> ours.compromised() || !key.compromised())
                            .filter(
                                ours ->
                                    key.state() != KeyState.DESTROYED
                                        || ours.state() == KeyState.DESTROYED)
                            .isPresent());
  }

  private RotationRefusedException doesNotOpen(LatchkeyException unopened) {
    return new Step.Block(
            unopened.getMessage() + ": it may hold keys that are not in memory",
            Remedy.act(
                Text.of(
                    "Restore the key-encryption key that opens the document, or use %s to overwrite it with what is in memory; keys that only the store knows are lost then.",
                    Text.FORCE)))
        .refusal(keyset.id());
  }

  /** What was risked, and which destroyed keys may be stored again. */
  private Optional<String> note(@Nullable RotationRefusedException refusal, KeysetMetadata before) {
    String note =
        Stream.concat(
                Stream.ofNullable(refusal).map(LatchkeyException::getMessage),
                keyset.metadata().keys().stream().flatMap(key -> note(key, before).stream()))
            .collect(Collectors.joining("; "));
    return note.isEmpty() ? Optional.empty() : Optional.of(note);
  }

  private Optional<String> note(KeyMetadata key, KeysetMetadata before) {
    String again =
        "key %s was destroyed and must be erased from the store again".formatted(key.id());
    if (KeyLife.isKept(key)) {
      return Optional.of(
          ("%s. The key no longer encrypts or signs, but is kept until every instance has"
                  + " read the restored keyset (%s) and no data needs it")
              .formatted(again, keptKeys.until(key)));
    }
    return key.destructionIsOpen() && before.isErased(key.id())
        ? Optional.of(again)
        : Optional.empty();
  }
}
