package dev.latchkey.command.internal.build;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Computes each answer once. Unlike with {@code computeIfAbsent}, it may need further answers. */
final class Memo<K, V> {

  private final Map<K, V> answers = new HashMap<>();
  private final Function<K, V> compute;

  Memo(Function<K, V> compute) {
    this.compute = compute;
  }

  V get(K key) {
    V answer = answers.get(key);
    if (answer == null) {
      answer = compute.apply(key);
      answers.put(key, answer);
    }
    return answer;
  }
}
