package dev.latchkey.backup.internal;

import dev.latchkey.actuate.internal.text.PageText;
import dev.latchkey.internal.Printable;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.document.internal.Backup;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Describes a backup file without its keys and values.
 *
 * @param keysets the state of each key that the file contains, by keyset and ID
 * @param secrets the paths
 */
public record BackupSummary(
    Instant createdAt,
    String sha256,
    Map<String, Map<Long, KeyState>> keysets,
    Set<String> secrets) {

  static BackupSummary of(Backup backup, String sha256) {
    Map<String, Map<Long, KeyState>> keysets = new TreeMap<>();
    for (Backup.Keyset each : backup.keysets()) {
      Map<Long, KeyState> keys = new LinkedHashMap<>();
      each.keys().metadata().keys().forEach(key -> keys.put(key.id(), key.state()));
      keys.values().removeIf(state -> state == KeyState.DESTROYED);
      keysets.put(each.id().name(), keys);
    }
    return new BackupSummary(
        backup.createdAt(), sha256, keysets, new TreeSet<>(backup.secrets().keySet()));
  }

  String text() {
    List<String> lines = new ArrayList<>(List.of("Created: " + createdAt, "SHA-256: " + sha256));
    keysets.forEach((name, keys) -> lines.add("Keys of %s: %s".formatted(name, text(keys))));
    lines.add("Secrets: " + (secrets.isEmpty() ? "none" : Printable.names(secrets)));
    return String.join("\n", lines);
  }

  private static String text(Map<Long, KeyState> keys) {
    return keys.entrySet().stream()
        .map(
            key ->
                "%s (%s)"
                    .formatted(
                        key.getKey(),
                        PageText.word(
                            key.getValue().name().toLowerCase(Locale.ROOT).replace('_', '-'))))
        .collect(Collectors.joining(", "));
  }
}
