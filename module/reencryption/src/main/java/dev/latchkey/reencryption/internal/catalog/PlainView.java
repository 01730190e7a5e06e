package dev.latchkey.reencryption.internal.catalog;

import java.util.ArrayList;
import java.util.List;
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

  /** The condition of a view that joins, groups or limits rows. */
  private static final String UNKNOWN_CONDITION = "unknown";

  private static final Pattern SELECT =
      Pattern.compile(
          "(?is)\\s*select\\s+(?<distinct>distinct\\s+)?(?<columns>.+?)\\s+from\\s+(?<rest>.+?)\\s*;?\\s*");

  private static final Pattern ONE_TABLE =
      Pattern.compile(
          "(?is)(?<table>%s)(?:\\s+(?:as\\s+)?%s)??(?:\\s+where\\s+(?<condition>.+))?"
              .formatted(SqlName.QUALIFIED, SqlName.PART));

  private static final Pattern SEVERAL_QUERIES =
      Pattern.compile("(?i)\\s(union|except|intersect)\\s");

  private static final Pattern FURTHER_CLAUSE =
      Pattern.compile("(?i)\\s(group|having|qualify|limit|offset|fetch)\\s");

  private static final Pattern JOINED_TABLE =
      Pattern.compile(
          "(?i)(?:^|\\bjoin\\s)[\\s(]*(?<table>%s)(?:\\s+(?:as\\s+)?(?!(?:join|on|using|left|right|inner|full|cross|where|group|order|limit)\\b)(?<alias>%s))?"
              .formatted(SqlName.QUALIFIED, SqlName.PART));

  private static final Pattern COLUMN =
      Pattern.compile(
          "(?i)(?:(?<table>%1$s)\\.)*(?<name>%1$s)(?:\\s+as\\s+(?<alias>%1$s))?"
              .formatted(SqlName.PART));

  /** A limit, an aggregate without a window, or a function that may return no row. */
  private static final Pattern FEWER_ROWS =
      Pattern.compile(
          "(?i)^top\\b|\\b(unnest|generate_\\w+|regexp_matches|\\w+_to_table|jsonb?_(each|array_elements|object_keys|path_query)(_text)?"
              + "|count|min|max|sum|avg|group_concat)\\s*\\(_*\\)(?!\\s*(over|filter)\\b)");

  private static final Pattern COMMA = Pattern.compile(",");

  /** Null if the query computes the column, or if its table is not certain. */
  static @Nullable PlainView of(String query, String column) {
    String topLevel = SqlText.topLevel(query);
    Matcher found = SELECT.matcher(topLevel);
    if (!found.matches() || SEVERAL_QUERIES.matcher(topLevel).find()) {
      return null;
    }
    for (String each : SqlText.split(part(query, found, "columns"), COMMA)) {
      Matcher selected = COLUMN.matcher(each);
      if (selected.matches()) {
        String name = SqlName.of(selected.group("name")).name();
        String alias = selected.group("alias");
        if ((alias == null ? name : SqlName.of(alias).name()).equalsIgnoreCase(column)) {
          String from = part(query, found, "rest");
          boolean keepsRows =
              found.group("distinct") == null && keepsRows(part(query, found, "columns"));
          PlainView simple = keepsRows ? ofOneTable(from, name) : null;
          return simple == null ? ofJoin(from, selected.group("table"), name) : simple;
        }
      }
    }
    return null;
  }

  private static boolean keepsRows(String columns) {
    return !FEWER_ROWS.matcher(SqlText.topLevel(columns)).find();
  }

  private static @Nullable PlainView ofOneTable(String from, String column) {
    String topLevel = SqlText.topLevel(from);
    Matcher found = ONE_TABLE.matcher(topLevel);
    if (!found.matches() || FURTHER_CLAUSE.matcher(topLevel).find()) {
      return null;
    }
    return new PlainView(
        SqlName.of(part(from, found, "table")),
        column,
        found.group("condition") == null ? null : part(from, found, "condition"));
  }

  /**
   * @param qualifier the table or alias before the column; databases omit it for a single table
   */
  private static @Nullable PlainView ofJoin(
      String from, @Nullable String qualifier, String column) {
    if (SqlText.mentions(from, "select")) {
      return null;
    }
    List<SqlName> tables = new ArrayList<>();
    for (Matcher found = JOINED_TABLE.matcher(from); found.find(); ) {
      String alias = found.group("alias");
      String name = SqlName.of(alias == null ? found.group("table") : alias).name();
      if (qualifier == null || name.equals(SqlName.of(qualifier).name())) {
        tables.add(SqlName.of(found.group("table")));
      }
    }
    return tables.size() == 1 ? new PlainView(tables.get(0), column, UNKNOWN_CONDITION) : null;
  }

  private static String part(String query, Matcher found, String group) {
    return query.substring(found.start(group), found.end(group));
  }
}
