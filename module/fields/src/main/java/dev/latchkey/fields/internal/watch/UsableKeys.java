package dev.latchkey.fields.internal.watch;

import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.internal.KeyIds;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.live.internal.KeysetRegistry;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The keys with which a column can be read or searched at one moment.
 *
 * @param active the key that is written; {@link KeyIds#NONE} if its keyset does not exist yet
 * @param known the enabled keys and all others that are not destroyed
 * @param someLackId whether the output of an enabled key does not name it
 */
record UsableKeys(long active, Set<Long> enabled, Set<Long> known, boolean someLackId) {

  /**
   * Reads the keys in use. Creates no keyset.
   *
   * @param keysets the one that is written, followed by those that are only read
   */
  static UsableKeys ofValues(List<String> keysets, KeysetRegistry registry) {
    long active = KeyIds.NONE;
    Set<Long> enabled = new HashSet<>();
    Set<Long> known = new HashSet<>();
    boolean someLackId = false;
    for (String keyset : keysets) {
      if (registry.absent().contains(keyset)) {
        continue;
      }
      KeysetSnapshot snapshot = registry.snapshot(keyset);
      active = active == KeyIds.NONE ? snapshot.metadata().active().id() : active;
      for (KeyMetadata key : snapshot.metadata().keys()) {
        if (key.state() != KeyState.DESTROYED) {
          known.add(key.id());
        }
        if (snapshot.isEnabled(key.id())) {
          enabled.add(key.id());
          someLackId |= !registry.countsUsesOf(keyset, key.id());
        }
      }
    }
    return new UsableKeys(active, enabled, known, someLackId);
  }

  /** Reads the keys in use for indexes, each of which begins with the ID of its key. */
  static UsableKeys ofIndexes(String keyset, KeysetRegistry registry) {
    UsableKeys keys = ofValues(List.of(keyset), registry);
    return new UsableKeys(keys.active, keys.enabled, keys.known, false);
  }

  /** Whether a value that begins with the ID of a key may be usable. */
  boolean mayOpen(long key) {
    return enabled.contains(key) || (someLackId && !known.contains(key));
  }
}
