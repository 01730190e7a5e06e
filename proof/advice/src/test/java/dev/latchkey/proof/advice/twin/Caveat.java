package dev.latchkey.proof.advice.twin;

import dev.latchkey.proof.advice.schema.Blueprint;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The differences that encryption cannot avoid, each with the line that must announce it. */
enum Caveat {
  ACCENTS("{email}\\W* ignores accents"),
  TRAILING_SPACES("{email}\\W* ignores .*trailing spaces|{key}.* no longer only its prefix"),
  LONGER_VALUES("no longer rejects values longer than {length}\\b|column was not examined"),
  DEFAULT("note\\W* has a default.* no longer apply"),
  CHECK(Blueprint.CHECK + ".* no longer checks"),
  FOREIGN_KEY(Blueprint.FOREIGN_KEY + ".* no longer applies"),
  VIEW("the view " + Blueprint.VIEW),
  PREFIX("{key}.* no longer only its prefix"),
  NAME_OF_KEY("{key}.* under its own name"),
  WIDE_EXPRESSION("{key} would be too wide.* reads and locks all rows");

  private final String line;

  Caveat(String line) {
    this.line = line;
  }

  /** The caveat for an entry of the catalog that is gone; null if the entry must remain. */
  static @Nullable Caveat forMissing(String name, Blueprint blueprint) {
    return name.startsWith(Blueprint.VIEW + ".")
        ? VIEW
        : Map.of(
                Blueprint.CHECK,
                CHECK,
                Blueprint.FOREIGN_KEY,
                FOREIGN_KEY,
                blueprint.keyName(),
                NAME_OF_KEY)
            .get(name);
  }

  boolean isIn(String report, Blueprint blueprint) {
    return Pattern.compile(
            line.replace("{email}", blueprint.email().column())
                .replace("{length}", String.valueOf(blueprint.email().length()))
                .replace("{key}", Pattern.quote(blueprint.keyName())))
        .matcher(report)
        .find();
  }
}
