package dev.latchkey.sql.internal.dialect;

import dev.latchkey.sql.internal.catalog.Relation;
import dev.latchkey.sql.internal.catalog.SqlName;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the output of {@code show grants}, which includes the privileges of active roles. */
final class MySqlGrants {

  private static final Pattern TRIGGER =
      Pattern.compile(
          "(?s)(GRANT|REVOKE) (?:ALL PRIVILEGES|(?:.*, )?TRIGGER(?:, .*)?) ON (\\*|%1$s)\\.(\\*|%1$s) (?:TO|FROM) .*"
              .formatted(SqlName.PART));

  private static final Pattern WILDCARD = Pattern.compile("(?s)\\\\?(.)");

  private MySqlGrants() {}

  /**
   * Whether the grants let the user see the triggers of a table. Without the privilege {@code
   * TRIGGER}, the catalog omits them.
   */
  static boolean showTriggers(List<String> grants, Relation table) {
    List<String> verbs =
        grants.stream()
            .map(TRIGGER::matcher)
            .filter(found -> found.matches() && covers(found.group(2), found.group(3), table))
            .map(found -> found.group(1))
            .toList();
    return verbs.contains("GRANT") && !verbs.contains("REVOKE");
  }

  private static boolean covers(String schema, String name, Relation table) {
    String granted = SqlName.of(schema).name();
    if (!name.equals("*")) {
      return granted.equals(table.schema()) && SqlName.of(name).name().equals(table.name());
    }
    return schema.equals("*") || String.valueOf(table.schema()).matches(like(granted));
  }

  private static String like(String pattern) {
    return WILDCARD
        .matcher(pattern)
        .replaceAll(
            found ->
                switch (found.group()) {
                  case "%" -> ".*";
                  case "_" -> ".";
                  default -> Matcher.quoteReplacement(Pattern.quote(found.group(1)));
                });
  }
}
