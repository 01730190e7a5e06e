package dev.latchkey.key.rotation.internal;

import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.internal.KeyLife;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.KeysetStatus.Data;
import dev.latchkey.key.rotation.KeysetStatus.References;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Explains why a retired key outlives its {@code decrypt-for}. Decides nothing, and sends no query.
 */
public final class OverdueKeys {

  private OverdueKeys() {}

  /** Returns the data that kept a key at the last check, and how to move that data. */
  public static Optional<String> keptBy(KeyMetadata key, KeysetStatus keyset) {
    References found = keyset.references().get(key.id());
    Map<String, Long> rows = found == null ? Map.of() : found.byData();
    List<String> names =
        rows.entrySet().stream()
            .filter(it -> it.getValue() > 0)
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    if (names.isEmpty() || !isOverdue(key, keyset)) {
      return Optional.empty();
    }
    return Optional.of(
        "%s%s keep it past decrypt-for. To move them, %s"
            .formatted(
                names.get(0),
                names.size() > 1 ? " and other data" : "",
                names.stream()
                    .map(it -> wayToMove(it, keyset.data()))
                    .distinct()
                    .collect(Collectors.joining(", and "))));
  }

  /** A key that a restore has kept ends by another rule, and has a problem of its own. */
  private static boolean isOverdue(KeyMetadata key, KeysetStatus keyset) {
    Duration limit = keyset.policy().decryptFor();
    Instant since = key.state() == KeyState.RETIRED && !KeyLife.isKept(key) ? key.since() : null;
    Instant read = keyset.freshness().lastProvedRead();
    return limit != null
        && since != null
        && read != null
        && !read.plus(keyset.freshness().age()).isBefore(since.plus(limit));
  }

  private static String wayToMove(String name, List<Data> data) {
    return data.stream()
        .filter(it -> it.name().equals(name) && it.reencryptable())
        .findFirst()
        .map(
            it -> "run the action \"%s\"".formatted(it.writesPlaintext() ? "decrypt" : "reencrypt"))
        .orElse("re-encrypt with your own code");
  }
}
