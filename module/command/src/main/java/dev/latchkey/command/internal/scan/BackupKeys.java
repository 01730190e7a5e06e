package dev.latchkey.command.internal.scan;

import dev.latchkey.backup.internal.Recovery;
import dev.latchkey.command.internal.file.Setting;
import dev.latchkey.command.internal.file.TextFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the private keys of backups in a project. Such a key is a finding if any profile configures
 * its public half and Git does not ignore it. Otherwise, it may be test data, and gets a note.
 */
final class BackupKeys {

  private static final Pattern PROPERTY =
      Pattern.compile("(?i)latchkey[._]backup[._]public[-_]?key");

  /** The name of the file, since a deployment may mount it in another directory. */
  private static final Pattern LOCATION =
      Pattern.compile("(?:classpath|file):(?:.*[/\\\\])?([^}]+)");

  private static final Pattern WITHIN_TEXT =
      Pattern.compile("\\{\\s*+\"primaryKeyId\"[^\\]]{1,2000}+]\\s*+}");

  private record PrivateKey(String file, Path path, long id) {}

  private final Set<String> configuredFiles = new HashSet<>();
  private final Map<Long, Set<String>> filesById = new HashMap<>();
  private final Set<PrivateKey> privateKeys = new HashSet<>();

  void read(TextFile file, List<Setting> settings) {
    settings.stream()
        .filter(each -> PROPERTY.matcher(each.name()).find())
        .flatMap(each -> LOCATION.matcher(each.value()).results())
        .forEach(each -> configuredFiles.add(each.group(1).strip()));
    if (file.text().contains("primaryKeyId")) {
      Stream.concat(
              Stream.of(file.text()),
              WITHIN_TEXT.matcher(file.text()).results().map(MatchResult::group))
          .forEach(each -> readKey(each, file));
    }
  }

  private void readKey(String text, TextFile file) {
    Optional<Long> ofPrivateKey = Recovery.keyId(text, /* isPrivate= */ true);
    ofPrivateKey.ifPresent(id -> privateKeys.add(new PrivateKey(file.name(), file.path(), id)));
    ofPrivateKey
        .or(() -> Recovery.keyId(text, /* isPrivate= */ false))
        .ifPresent(
            id ->
                filesById
                    .computeIfAbsent(id, it -> new HashSet<>())
                    .add(String.valueOf(file.path().getFileName())));
  }

  /** Returns the findings, and adds a note for each key. */
  List<Hit> report(Map<String, String> notes) {
    List<Hit> hits = new ArrayList<>();
    for (PrivateKey key : privateKeys) {
      boolean isConfigured =
          filesById.getOrDefault(key.id(), Set.of()).stream().anyMatch(configuredFiles::contains);
      notes.put(
          "The key in " + key.file(),
          isConfigured
              ? "the private key of your backups. Move it out of the project. If it was ever pushed or deployed, see Latchkey's docs/operate/backup.md"
              : "a private key that may open backups. Unless it is test data, move it out of the project");
      if (isConfigured && !GitHistory.ignores(key.path()).orElse(false)) {
        hits.add(Hit.ofFile(key.file(), "private key of backups", /* isExample= */ false));
      }
    }
    return hits;
  }
}
