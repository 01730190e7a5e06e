package dev.latchkey.reencryption.internal.catalog;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A view that shows a column of one table as it is.
 *
 * @param column the name of the column in that table
 * @param condition which rows the view shows; null for all
 */
record PlainView(SqlName table, String column, @Nullable String condition) {

  private static final Pattern QUERY =
      Pattern.compile(
          ("(?is)\\s*select\\s+(?!(?:distinct|top)\\b)(?<columns>.+?)\\s+from\\s+(?<table>%s)"
                  + "(?:\\s+(?:as\\s+)?%s)??(?:\\s+where\\s+(?<condition>.+?))?\\s*;?\\s*")
              .formatted(SqlName.QUALIFIED, SqlName.PART));

  private static final Pattern FURTHER_CLAUSE =
      Pattern.compile(
          "(?is)\\s(union|except|intersect|group|having|qualify|limit|offset|fetch)\\s"
              + "|\\sfrom\\s.*\\sfrom\\s");

  private static final Pattern COLUMN =
      Pattern.compile(
          "(?i)(?:%1$s\\.)*(?<name>%1$s)(?:\\s+as\\s+(?<alias>%1$s))?".formatted(SqlName.PART));

  private static final Pattern COMMA = Pattern.compile(",");

  /** Null if the query joins, groups or limits rows, or computes the column. */
  static @Nullable PlainView of(String query, String column) {
    String topLevel = SqlText.topLevel(query);
    Matcher found = QUERY.matcher(topLevel);
    if (!found.matches() || FURTHER_CLAUSE.matcher(topLevel).find()) {
      return null;
    }
    for (String each : SqlText.split(part(query, found, "columns"), COMMA)) {
      Matcher selected = COLUMN.matcher(each);
      if (selected.matches()) {
        String name = selected.group("name");
        String alias = selected.group("alias");
        if (SqlName.of(alias == null ? name : alias).name().equalsIgnoreCase(column)) {
          return new PlainView(
              SqlName.of(part(query, found, "table")),
              SqlName.of(name).name(),
              found.group("condition") == null ? null : part(query, found, "condition"));
        }
      }
    }
    return null;
  }

  private static String part(String query, Matcher found, String group) {
    return query.substring(found.start(group), found.end(group));
  }
}
