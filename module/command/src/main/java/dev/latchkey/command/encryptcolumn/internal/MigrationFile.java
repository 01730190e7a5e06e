package dev.latchkey.command.encryptcolumn.internal;

import static java.util.Objects.requireNonNull;

import dev.latchkey.LatchkeyException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/** Saves statements so that Flyway, Liquibase and a database's own client all run them. */
final class MigrationFile {

  private MigrationFile() {}

  static void save(Steps.Migration migration, Path file) throws IOException {
    boolean autoCommits = migration.script().needsAutoCommit();
    List<String> lines = new ArrayList<>();
    lines.add("-- liquibase formatted sql");
    lines.add(
        "-- changeset latchkey:" + migration.id() + (autoCommits ? " runInTransaction:false" : ""));
    lines.addAll(migration.lines());
    List<String> ofFlyway = new ArrayList<>();
    if (autoCommits) {
      ofFlyway.add("executeInTransaction=false");
    }
    if (lines.stream().anyMatch(line -> line.contains("${"))) {
      ofFlyway.add("placeholderReplacement=false");
    }
    try {
      Files.createDirectories(requireNonNull(file.getParent()));
      Files.write(file, lines, StandardOpenOption.CREATE_NEW);
      if (!ofFlyway.isEmpty()) {
        Files.write(
            file.resolveSibling(file.getFileName() + ".conf"),
            ofFlyway,
            StandardOpenOption.CREATE_NEW);
      }
    } catch (FileAlreadyExistsException ex) {
      throw new LatchkeyException(
          "%s already exists".formatted(ex.getFile()),
          "Name a new file. A migration that has run must not change.",
          ex);
    }
  }
}
