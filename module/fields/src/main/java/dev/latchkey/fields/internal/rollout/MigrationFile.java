package dev.latchkey.fields.internal.rollout;

import dev.latchkey.sql.internal.ddl.Script;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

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

  /** Returns the lines of each file to save. A database's own client can run the migration too. */
  public Map<Path, List<String>> files(Path file, Tool tool) {
    return withSettings(file, tool, changeset("", tool));
  }

  /** Returns the same for H2's statements. */
  public Map<Path, List<String>> filesForH2(Path file, Tool tool) {
    return forH2().withSettings(file, tool, forH2().changeset(" dbms:h2", tool));
  }

  /** Returns a changelog with the statements of both databases, of which Liquibase runs one set. */
  public Map<Path, List<String>> filesForBoth(Path file, Tool tool) {
    List<String> lines = changeset(" dbms:!h2", tool);
    if (!ofH2.isEmpty()) {
      lines.add("");
      lines.addAll(forH2().changeset(" dbms:h2", tool));
    }
    return withSettings(file, tool, lines);
  }

  private MigrationFile forH2() {
    return new MigrationFile(
        id + "-h2",
        "The same migration for H2, in tests and in development.",
        new Script(List.of(), ofH2, false),
        List.of());
  }

  private List<String> changeset(String databases, Tool tool) {
    boolean isBlock = script.statements().size() == 1 && script.statements().get(0).contains(";");
    List<String> lines = new ArrayList<>();
    if (tool != Tool.FLYWAY) {
      lines.add(
          "-- changeset latchkey:"
              + id
              + (script.needsAutoCommit() ? " runInTransaction:false" : "")
              + (isBlock ? " splitStatements:false" : "")
              + databases);
    }
    lines.add("-- " + heading);
    script.effects().forEach(each -> lines.add("--    " + Lines.inOneLine(each)));
    script.statements().forEach(each -> lines.add(each + ";"));
    return lines;
  }

  private Map<Path, List<String>> withSettings(Path file, Tool tool, List<String> changesets) {
    List<String> lines = new ArrayList<>(tool == Tool.FLYWAY ? List.of() : List.of(FORMAT));
    lines.addAll(changesets);
    List<String> ofFlyway = new ArrayList<>();
    if (script.needsAutoCommit()) {
      ofFlyway.add("executeInTransaction=false");
    }
    if (lines.stream().anyMatch(line -> line.contains("${"))) {
      ofFlyway.add("placeholderReplacement=false");
    }
    Map<Path, List<String>> files = new LinkedHashMap<>(Map.of(file, lines));
    if (!ofFlyway.isEmpty() && tool != Tool.LIQUIBASE) {
      files.put(file.resolveSibling(file.getFileName() + ".conf"), ofFlyway);
    }
    return files;
  }

  /** What runs a migration. A file has only the settings that its tool reads. */
  public enum Tool {
    FLYWAY,
    LIQUIBASE,
    /** The tool is not known, so the file works with both. */
    ANY
  }
}
