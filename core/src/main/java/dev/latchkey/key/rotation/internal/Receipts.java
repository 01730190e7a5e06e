package dev.latchkey.key.rotation.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.NewerFormatException;
import dev.latchkey.key.DestroyedKeys;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.internal.DestructionReceipts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The receipts of one keyset's destroyed keys. Its document only keeps their ids: every write moves
 * their receipts elsewhere, and other instances read them there.
 */
final class Receipts {

  private final KeysetDefinition definition;
  private final DestructionReceipts store;
  private final RotationEvents events;

  private volatile List<KeyMetadata> known = List.of();
  private volatile @Nullable LatchkeyException failure;
  private DestroyedKeys read = DestroyedKeys.NONE;

  Receipts(KeysetDefinition definition, DestructionReceipts store, RotationEvents events) {
    this.definition = definition;
    this.store = store;
    this.events = events;
  }

  /**
   * Moves the receipts of erased keys out of the document.
   *
   * @return the keys of which only the id must be kept; none if that fails: the next write tries
   *     again
   */
  List<KeyMetadata> moved(List<KeyMetadata> erased) {
    if (erased.isEmpty()) {
      return erased;
    }
    try {
      List<KeyMetadata> stored =
          store.add(definition.id(), erased, definition.createIfAbsent()).orElse(null);
      if (stored == null) {
        return List.of();
      }
      known = stored;
      failure = null;
      return erased;
    } catch (LatchkeyException ex) {
      failure = ex;
      events.receiptsRemain(ex);
      return List.of();
    }
  }

  /** Why the receipts could not be read or written the last time, or null. */
  @Nullable LatchkeyException failure() {
    return failure;
  }

  /** The keyset with the newest destroyed keys and their receipts. */
  KeysetMetadata in(KeysetMetadata keyset) {
    return keyset.with(known);
  }

  /**
   * Reads the receipts that other instances moved, and reports the keys that were erased since the
   * previous call. Never throws because of the store: the next refresh tries again.
   */
  void follow(KeysetMetadata keyset) {
    if (failure instanceof NewerFormatException || !knowsAll(keyset.destroyed())) {
      try {
        known = store.load(definition.id());
        failure = null;
      } catch (LatchkeyException ex) {
        failure = ex;
        events.receiptsUnknown(ex);
        return;
      }
    }
    read = keyset.destroyed();
    events.erased(keyset, known);
  }

  /** Whether this instance read or moved the receipts of these keys. */
  private boolean knowsAll(DestroyedKeys destroyed) {
    long more =
        known.stream()
            .filter(key -> destroyed.contains(key.id()) && !read.contains(key.id()))
            .count();
    return read.count() + more == destroyed.count();
  }
}
