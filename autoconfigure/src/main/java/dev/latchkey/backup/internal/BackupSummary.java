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
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes a backup file without its keys and values.
 *
 * @param keysets the state of each key that the file contains, by keyset and ID
 * @param secrets the paths, and their pinned versions
 * @param recipient the ID of the key that opens the file
 * @param leftOut what the application uses and the file lacks, each with the reason
 */
public record BackupSummary(
    Instant createdAt,
    String sha256,
    Map<String, Map<Long, KeyState>> keysets,
    Set<String> secrets,
    long recipient,
    List<String> leftOut) {

  /** Summarizes a file, with further omissions that it does not list. */
  static BackupSummary of(Backup backup, String sha256, long recipient, Set<String> unlisted) {
    Map<String, Map<Long, KeyState>> keysets = new TreeMap<>();
    for (Backup.Keyset each : backup.keysets()) {
      Map<Long, KeyState> keys = new LinkedHashMap<>();
      each.keys().metadata().keys().forEach(key -> keys.put(key.id(), key.state()));
      keys.values().removeIf(state -> state == KeyState.DESTROYED);
      keysets.put(each.id().name(), keys);
    }
    Set<String> secrets = new TreeSet<>(backup.secrets().keySet());
    backup
        .versions()
        .forEach(
            (path, pinned) -> pinned.keySet().forEach(it -> secrets.add(path + "?version=" + it)));
    return new BackupSummary(
        backup.createdAt(),
        sha256,
        keysets,
        secrets,
        recipient,
        Stream.concat(backup.leftOut().stream(), unlisted.stream()).sorted().toList());
  }

  String text() {
    List<String> lines = new ArrayList<>(List.of("Created: " + createdAt, "SHA-256: " + sha256));
    lines.add("Encrypted for: backup key " + recipient);
    keysets.forEach((name, keys) -> lines.add("Keys of %s: %s".formatted(name, text(keys))));
    lines.add("Secrets: " + (secrets.isEmpty() ? "none" : Printable.names(secrets)));
    leftOut.forEach(each -> lines.add("Left out: " + Printable.text(each.replaceAll("\\R", " "))));
    lines.add(
        "If your code computes the path of a secret at run time, the backup does not include that secret.");
    return String.join("\n", lines);
  }

  private static String text(Map<Long, KeyState> keys) {
    Map<KeyState, StringJoiner> byState = new LinkedHashMap<>();
    keys.forEach(
        (id, state) ->
            byState.computeIfAbsent(state, it -> new StringJoiner(" ")).add(id.toString()));
    return byState.entrySet().stream()
        .map(
            same ->
                "%s (%s)"
                    .formatted(
                        same.getValue(),
                        PageText.word(
                            same.getKey().name().toLowerCase(Locale.ROOT).replace('_', '-'))))
        .collect(Collectors.joining(", "));
  }
}
