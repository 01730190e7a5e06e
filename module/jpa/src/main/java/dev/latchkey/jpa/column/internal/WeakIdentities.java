package dev.latchkey.jpa.column.internal;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A set that compares objects by identity, and does not keep them in memory. */
final class WeakIdentities {

  private final Set<Key> keys = ConcurrentHashMap.newKeySet();
  private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

  void add(Object value) {
    for (Reference<?> key = collected.poll(); key != null; key = collected.poll()) {
      keys.remove(key);
    }
    keys.add(new Key(value, collected));
  }

  boolean contains(Object value) {
    return !keys.isEmpty() && keys.contains(new Key(value, null));
  }

  private static final class Key extends WeakReference<Object> {

    private final int hash;

    Key(Object value, @Nullable ReferenceQueue<Object> queue) {
      super(value, queue);
      hash = System.identityHashCode(value);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      Object value = get();
      return this == other || (value != null && other instanceof Key key && key.refersTo(value));
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }
}
