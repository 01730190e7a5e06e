package dev.latchkey.key.rotation.internal.remote;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.document.SigningKeys.Listed;
import dev.latchkey.key.internal.KeysetSnapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The keys that a KMS has listed for a keyset. If the list for an algorithm could not be read,
 * nothing is known about its keys, and none of them counts as lost.
 */
record Inventory(Map<SigningAlgorithm, List<Listed>> keys, List<LatchkeyException> failures) {

  static final Inventory UNKNOWN = new Inventory(Map.of(), List.of());

  static Inventory of(Kms kms, Stream<SigningAlgorithm> algorithms, List<SigningKey> known) {
    Map<SigningAlgorithm, List<Listed>> keys = new EnumMap<>(SigningAlgorithm.class);
    List<LatchkeyException> failures = new ArrayList<>();
    for (SigningAlgorithm algorithm : algorithms.distinct().toList()) {
      try {
        keys.put(algorithm, kms.list(algorithm, known));
      } catch (LatchkeyException ex) {
        failures.add(ex);
      }
    }
    return new Inventory(keys, failures);
  }

  Optional<Listed> find(SigningKey key) {
    return keys.getOrDefault(key.algorithm(), List.of()).stream()
        .filter(listed -> listed.is(key))
        .findFirst();
  }

  /** Why the KMS does not sign with a key, if it says so. */
  Optional<String> whyUnusable(SigningKey key) {
    return keys.containsKey(key.algorithm()) && find(key).isEmpty()
        ? Optional.of("%s no longer exists in the KMS, or is now another key.".formatted(key))
        : find(key).map(Listed::disabled);
  }

  /** Includes retired keys: the private half of any key that verifies can forge a signature. */
  Stream<String> exportable(KeysetSnapshot keyset) {
    return keyset.remoteKeys().entrySet().stream()
        .flatMap(
            key ->
                find(key.getValue().inKms())
                    .map(Listed::exportable)
                    .filter(text -> keyset.isEnabled(key.getKey()))
                    .stream())
        .distinct();
  }

  List<String> unused(Collection<SigningKey> known) {
    return keys.values().stream()
        .flatMap(List::stream)
        .filter(listed -> known.stream().noneMatch(listed::is))
        .map(Listed::reference)
        .distinct()
        .toList();
  }
}
