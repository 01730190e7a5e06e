package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.build.Build;
import dev.latchkey.command.internal.edit.Changes;
import dev.latchkey.fields.internal.rollout.MigrationFile.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;

/** Saves the files of a migration, and replaces none. */
final class NewMigration {

  static final String VERSIONED = "V\\d.*__.*";

  private NewMigration() {}

  /**
   * Returns the tool that will run a file. A build can inherit its tool, or have both. Then only a
   * name and a directory by Flyway's conventions are certain enough.
   */
  static Tool toolFor(Path file, Build build) throws IOException {
    boolean hasFlyway = build.hasInAnyScope("flyway");
    if (hasFlyway != build.hasInAnyScope("liquibase")) {
      return hasFlyway ? Tool.FLYWAY : Tool.LIQUIBASE;
    }
    return file.toString().replace('\\', '/').matches(".*/db/migration/(.*/)?" + VERSIONED)
        ? Tool.FLYWAY
        : Tool.ANY;
  }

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
