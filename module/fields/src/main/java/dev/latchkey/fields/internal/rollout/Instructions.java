package dev.latchkey.fields.internal.rollout;

import dev.latchkey.sql.internal.ddl.Script;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Statements and deployments in their order, as the lines of an SQL script. */
final class Instructions {

  private final List<List<String>> steps = new ArrayList<>();
  private final Set<String> effects = new HashSet<>();
  private int firstMigration = -1;
  private @Nullable MigrationFile next;

  /** Adds a step without statements. */
  void step(String heading, Stream<String> details) {
    steps.add(new ArrayList<>(List.of("  -- " + heading)));
    details.distinct().forEach(each -> steps.getLast().add("  --    " + Lines.inOneLine(each)));
  }

  /** Adds statements, with those of their effects that no earlier statements had. */
  void script(String heading, Script script) {
    step(
        heading,
        script.isEmpty()
            ? Stream.of("No statement is needed.")
            : script.effects().stream().filter(effects::add));
    script.statements().forEach(each -> steps.getLast().add("  " + each + ";"));
  }

  /** Adds statements that can be saved. */
  void migration(MigrationFile file, boolean isHeldBack) {
    migration("", file, isHeldBack);
  }

  /** Does the same under a number that only the report needs, where further steps follow. */
  void migration(String number, MigrationFile file, boolean isHeldBack) {
    script(number + file.heading(), file.script());
    if (!hasMigration() && !file.script().isEmpty()) {
      firstMigration = steps.size() - 1;
      next = isHeldBack ? null : file;
    }
  }

  boolean hasMigration() {
    return firstMigration >= 0;
  }

  /** The first migration; null if there is none, or if something holds it back. */
  @Nullable MigrationFile next() {
    return next;
  }

  /** Returns all steps, with their statements. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    if (!steps.isEmpty()) {
      lines.addAll(List.of("", "The steps, with their statements:", ""));
    }
    steps.forEach(lines::addAll);
    return lines;
  }

  /** Returns the steps that are due if the first migration is left to a file. */
  List<String> besideFile() {
    if (!hasMigration()) {
      return lines();
    }
    List<String> lines = new ArrayList<>(List.of(""));
    steps.subList(0, firstMigration).forEach(lines::addAll);
    if (next == null) {
      lines.add("Do what the lines above ask for, and run the command again.");
    } else if (firstMigration + 1 == steps.size()) {
      lines.add("Next, read the migration's comments.");
    } else {
      lines.add("Next, read the migration's comments. This step follows the migration:");
      lines.addAll(
          steps.get(firstMigration + 1).stream().filter(it -> it.startsWith("  --")).toList());
      lines.add("Then run the command again.");
    }
    return lines;
  }
}
