package dev.latchkey.key.rotation.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.internal.DaemonThreads;
import dev.latchkey.internal.OptionalCalls;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.internal.KeyChanges;
import dev.latchkey.key.document.internal.KeyHistories;
import dev.latchkey.key.document.internal.KeyHistory;
import dev.latchkey.key.internal.KeysetSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Records who has changed the keys of one keyset. The changes wait in memory until the steps of a
 * request or a refresh are complete, so that no step fails or waits because of the history.
 */
final class HistoryRecorder {

  private static final Duration WRITE_WAIT = Duration.ofSeconds(1);

  private static final Duration READ_WAIT = Duration.ofSeconds(5);

  private final KeysetId keyset;

  private final RotationEvents events;
  private final Queue<KeyChanges> unsaved = new LinkedBlockingQueue<>(KeyHistories.KEPT);
  private String requester = KeyHistory.SCHEDULE;
  private volatile @Nullable Target target;
  private volatile boolean isDue;
  private volatile @Nullable LatchkeyException writeFailure;
  private volatile List<KeyHistory.Change> known = List.of();

  /** Where all keysets of a store keep their history. */
  record Target(KeyHistories histories, OptionalCalls calls) {}

  HistoryRecorder(KeysetId keyset, RotationEvents events) {
    this.keyset = keyset;
    this.events = events;
  }

  void keepIn(Target target) {
    this.target = target;
  }

  /** Names the requester of the following writes, and returns the previous one. Needs the lock. */
  String requestedBy(String by) {
    String previous = requester;
    requester = by;
    return previous;
  }

  void written(KeysetMetadata before, KeysetSnapshot after) {
    written(before, after, key -> requester);
  }

  void written(@Nullable KeysetMetadata before, KeysetSnapshot after, LongFunction<String> by) {
    KeyChanges changes = KeyChanges.between(before, after.metadata(), after.createdAt(), by);
    if (!changes.isEmpty()) {
      var _ = unsaved.offer(changes); // a change that has no room is shown as not recorded
      isDue = true;
    }
  }

  /**
   * Saves new changes, and those that an outage has held back. Does not repeat a refused write.
   * Waits briefly, because the process may be killed next, unless the last write has failed.
   */
  void saveIfDue() {
    Target in = target;
    if (in == null || !isDue) {
      return;
    }
    if (writeFailure == null) {
      var _ = in.calls().attempt(WRITE_WAIT, this::save);
    } else {
      isDue = false;
      DaemonThreads.named("latchkey-history").newThread(this::save).start();
    }
  }

  /** Saves all changes on the caller's thread. Never throws. */
  synchronized void save() {
    isDue = false;
    List<KeyChanges> writes = List.copyOf(unsaved);
    Target in = target;
    if (in == null || writes.isEmpty()) {
      return;
    }
    try {
      in.histories().add(keyset, writes);
      writes.forEach(unsaved::remove);
      writeFailure = null;
    } catch (RuntimeException ex) {
      LatchkeyException failure = OptionalCalls.printable(ex);
      if (writeFailure == null) {
        events.historyUnsaved(failure);
      }
      writeFailure = failure;
      if (ex instanceof StoreUnavailableException || ex instanceof WriteConflictException) {
        isDue = true;
      }
    }
  }

  /** Reads the history. If that fails, shows what was read before. */
  KeyHistory read(KeysetMetadata keys) {
    Target in = target;
    LatchkeyException failure =
        in == null ? null : in.calls().attempt(READ_WAIT, () -> reload(in)).orElse(writeFailure);
    return KeyHistory.of(keys, known, failure);
  }

  /** Repeats a failed write first, so that the note ends as soon as an operator has followed it. */
  private void reload(Target in) {
    save();
    known = in.histories().load(keyset);
  }
}
