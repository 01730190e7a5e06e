package dev.latchkey.fields.internal.rollout;

import static java.util.Objects.requireNonNull;

import dev.latchkey.LatchkeyException;
import dev.latchkey.sql.internal.ddl.Script;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Statements under the heading that says when to run them.
 *
 * @param id the number of their step, {@code pause}, {@code now} or {@code back}
 * @param ofH2 the statements that have the same effect on H2
 */
public record MigrationFile(String id, String heading, Script script, List<String> ofH2) {

  private static final String FORMAT = "-- liquibase formatted sql";

  /** What the file is for, and when to run it, to follow a colon. */
  public String purpose() {
    String when = heading.replaceFirst("^\\d\\. ", "").replaceFirst("^Run these", "Run it");
    return switch (id) {
      case "pause" -> "the migration that prepares the tables for encryption.";
      case "now" -> "the migration that corrects the tables. " + when;
      case "back" -> "the migration for the way back. " + when;
      default -> "the migration of step %s. %s".formatted(id, when);
    };
  }

  /** Saves the statements so that Flyway, Liquibase and a database's own client all run them. */
  public void save(Path file) throws IOException {
    write(file, changeset(""));
  }

  /** Saves H2's statements in the same way. */
  public void saveForH2(Path file) throws IOException {
    forH2().write(file, forH2().changeset(" dbms:h2"));
  }

  /** Saves the statements of both databases to a changelog, from which Liquibase runs one set. */
  public void saveForBoth(Path file) throws IOException {
    List<String> lines = changeset(" dbms:!h2");
    if (!ofH2.isEmpty()) {
      lines.add("");
      lines.addAll(forH2().changeset(" dbms:h2"));
    }
    write(file, lines);
  }

  private MigrationFile forH2() {
    return new MigrationFile(
        id + "-h2",
        "The same migration for H2, in tests and in development.",
        new Script(List.of(), ofH2, false),
        List.of());
  }

  private List<String> changeset(String databases) {
    boolean isBlock = script.statements().size() == 1 && script.statements().get(0).contains(";");
    List<String> lines = new ArrayList<>();
    lines.add(
        "-- changeset latchkey:"
            + id
            + (script.needsAutoCommit() ? " runInTransaction:false" : "")
            + (isBlock ? " splitStatements:false" : "")
            + databases);
    lines.add("-- " + heading);
    script.effects().forEach(each -> lines.add("--    " + Lines.inOneLine(each)));
    script.statements().forEach(each -> lines.add(each + ";"));
    return lines;
  }

  private void write(Path file, List<String> changesets) throws IOException {
    List<String> lines = new ArrayList<>(List.of(FORMAT));
    lines.addAll(changesets);
    List<String> ofFlyway = new ArrayList<>();
    if (script.needsAutoCommit()) {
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
