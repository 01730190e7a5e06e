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

  private final List<String> lines = new ArrayList<>();
  private final Set<String> effects = new HashSet<>();
  private boolean hasMigration;
  private @Nullable MigrationFile next;

  /** Adds a step without statements. */
  void step(String heading, Stream<String> details) {
    lines.add("-- " + heading);
    details.distinct().forEach(each -> lines.add("--    " + Lines.inOneLine(each)));
  }

  /** Adds statements, with those of their effects that no earlier statements had. */
  void script(String heading, Script script) {
    step(
        heading,
        script.isEmpty()
            ? Stream.of("No statement is needed.")
            : script.effects().stream().filter(effects::add));
    script.statements().forEach(each -> lines.add(each + ";"));
  }

  /** Adds statements that can be saved. */
  void migration(MigrationFile file, boolean isHeldBack) {
    migration("", file, isHeldBack);
  }

  /** Does the same under a number that only the report needs, where further steps follow. */
  void migration(String number, MigrationFile file, boolean isHeldBack) {
    script(number + file.heading(), file.script());
    if (!hasMigration && !file.script().isEmpty()) {
      hasMigration = true;
      next = isHeldBack ? null : file;
    }
  }

  boolean hasMigration() {
    return hasMigration;
  }

  /** The first migration; null if there is none, or if something holds it back. */
  @Nullable MigrationFile next() {
    return next;
  }

  List<String> lines() {
    return lines;
  }
}
