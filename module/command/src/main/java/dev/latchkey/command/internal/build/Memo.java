package dev.latchkey.command.internal.build;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Computes each result once. Unlike with {@code computeIfAbsent}, it may need further results. */
final class Memo<K, V> {

  private final Map<K, V> results = new HashMap<>();
  private final Function<K, V> compute;

  Memo(Function<K, V> compute) {
    this.compute = compute;
  }

  V get(K key) {
    V result = results.get(key);
    if (result == null) {
      result = compute.apply(key);
      results.put(key, result);
    }
    return result;
  }
}
