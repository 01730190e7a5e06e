package dev.latchkey.actuate.internal.text;

import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeysetMetadata;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Recognizes imported keys. The stored form of a keyset has no mark for them. */
final class ImportedKeyIds {

  private ImportedKeyIds() {}

  /**
   * The keys that the keyset itself shows to be imported. Latchkey starts a keyset with two keys of
   * one template, so any other beginning consists of imported keys and a spare. A single imported
   * key with the spare's template looks like a generated one.
   */
  static Set<Long> in(KeysetMetadata keyset) {
    KeyMetadata oldest = keyset.keys().get(0);
    List<KeyMetadata> first =
        keyset.keys().stream()
            .filter(key -> key.firstGeneration() == 1)
            .filter(key -> Objects.equals(key.publishedAt(), oldest.publishedAt()))
            .toList();
    if (first.size() <= 2
        && first.stream().allMatch(key -> key.template().equals(oldest.template()))) {
      return Set.of();
    }
    return first.stream().limit(first.size() - 1L).map(KeyMetadata::id).collect(Collectors.toSet());
  }
}
