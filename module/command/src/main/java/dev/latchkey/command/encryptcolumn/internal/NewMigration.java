package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.edit.Changes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;

/** Saves the files of a migration, and replaces none. */
final class NewMigration {

  private NewMigration() {}

  static void save(Map<Path, List<String>> files, Changes changes) {
    files.forEach(
        (file, lines) -> {
          if (Files.exists(file)) {
            throw new LatchkeyException(
                "%s already exists".formatted(file),
                "Name a new file. A migration that has run must not change.");
          }
          changes.create(file, () -> Files.write(file, lines, StandardOpenOption.CREATE_NEW));
        });
  }
}
