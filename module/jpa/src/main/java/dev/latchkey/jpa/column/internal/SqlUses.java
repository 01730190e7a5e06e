package dev.latchkey.jpa.column.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Table;

/** Finds what SQL does with an encrypted column. Its text is read only for what is evident. */
public record SqlUses(Table table, Column column) {

  private static final Pattern LITERAL = Pattern.compile("'[^']*'");
  private static final Pattern SELECT = Pattern.compile("(?i)\\bselect\\s+(?:distinct\\s+)?");
  private static final Pattern FROM = Pattern.compile("(?i)\\sfrom\\s");

  private static final String TYPE = "[\\w.\"` ]+(?:\\([\\w ]+\\))?[\\w ]*";

  private static final List<Pattern> CASTS =
      List.of(
          Pattern.compile("(?is)cast\\s*\\((.+)\\sas\\s" + TYPE + "\\)"),
          Pattern.compile("(?is)convert\\s*\\((.+)(?:,|\\susing\\s)" + TYPE + "\\)"),
          Pattern.compile("(?s)(.+)::\\s*[\\w.\"]+(?i: varying)?(?:\\s*\\(\\d+\\))?"),
          Pattern.compile("(?s)\\((.+)\\)"));

  /** An expression without its casts. */
  public static String operand(String expression) {
    return CASTS.stream()
        .map(cast -> cast.matcher(expression.strip()))
        .filter(Matcher::matches)
        .findFirst()
        .map(cast -> operand(cast.group(1)))
        .orElse(expression.strip());
  }

  /** A pattern for the name of the column, with or without quotes. */
  public String name() {
    return quotable(column.getName());
  }

  private static String quotable(String name) {
    return "[\"`]?" + Pattern.quote(name.toLowerCase(Locale.ROOT)) + "[\"`]?";
  }

  /** Whether an expression is the column itself, perhaps with casts. */
  public boolean isColumn(String expression) {
    return operand(expression).matches("(?i)" + name());
  }

  /** Whether an expression about the column's own row computes with it. */
  public boolean computesInRow(String sql) {
    return !isColumn(sql) && uses(sql.replaceAll("\\{\\w+}\\.", ""), name());
  }

  /** Whether a subquery computes with the column, or returns its ciphertext. */
  public boolean computesInSubquery(String sql) {
    String qualifiers = qualifiers(sql);
    return !qualifiers.isEmpty() && uses(sql, qualifiers + name());
  }

  /** Whether a query does more with the column than to select it. */
  public boolean computesInQuery(String sql) {
    String reference = reference(sql);
    String rest = sql;
    for (String list : selectLists(sql)) {
      rest =
          rest.replaceFirst(
              Pattern.quote(list) + "(?i)(?=\\sfrom\\s)",
              Matcher.quoteReplacement(
                  items(list).stream()
                      .filter(item -> !selected(item, reference).matches())
                      .collect(Collectors.joining(", ", " ", " "))));
    }
    return !qualifiers(sql).isEmpty() && uses(rest, reference);
  }

  /** The names under which a query returns the column. */
  public List<String> returnedAs(String sql) {
    return qualifiers(sql).isEmpty()
        ? List.of()
        : selectLists(sql).stream()
            .limit(1)
            .flatMap(list -> items(list).stream())
            .map(item -> selected(item, reference(sql)))
            .filter(Matcher::matches)
            .map(found -> found.group("alias") == null ? column.getName() : found.group("alias"))
            .toList();
  }

  /** With several selects, a name without a qualifier may be that of another table. */
  private String reference(String sql) {
    return "(?:%s)%s%s".formatted(qualifiers(sql), selectLists(sql).size() == 1 ? "?" : "", name());
  }

  private static Matcher selected(String item, String reference) {
    String alias = "(?:\\s+(?:as\\s+)?[\"`]?(?<alias>\\w+)[\"`]?)?";
    String operand =
        "(?:cast\\s*\\(\\s*)?%s(?:\\s+as\\s[\\w\\s()]+\\)|::\\w+)?".formatted(reference);
    return Pattern.compile("(?i)" + operand + alias).matcher(item);
  }

  /** SQL may test the column for null, count it, or look for the marker of a ciphertext. */
  private static boolean uses(String sql, String reference) {
    String harmless =
        "(?i)'[^']*'|\\b(?:from|join|as)\\s+[^\\s(]+|%1$s\\s+is\\s+(?:not\\s+)?null|count\\(\\s*%1$s\\s*\\)";
    return !sql.contains("'lk:")
        && Pattern.compile("(?i)(?<![\\w.:\"`])" + reference + "(?![\\w.(\"`])")
            .matcher(sql.replaceAll(harmless.formatted(reference), " "))
            .find();
  }

  /** A pattern for the names that SQL gives the table, with a dot; empty if it does not read it. */
  private String qualifiers(String sql) {
    String schema = quotable(table.getSchema() == null ? "public" : table.getSchema());
    String source =
        "(?i)(?:\\bfrom|\\bjoin|,)\\s*(?:\\{h-\\w+}|%s\\.)?(%s)(?![\\w.(])(?=(?:\\s+(?:as\\s+)?(\\w+))?)";
    List<String> names =
        Pattern.compile(source.formatted(schema, quotable(table.getName())))
            .matcher(LITERAL.matcher(sql).replaceAll("''"))
            .results()
            .map(found -> found.group(2) == null ? table.getName() : found.group(2))
            .map(SqlUses::quotable)
            .toList();
    return names.isEmpty()
        ? ""
        : "(?:%s|%s)\\.".formatted(quotable(table.getName()), String.join("|", names));
  }

  private static List<String> selectLists(String sql) {
    List<String> lists = new ArrayList<>();
    for (Matcher select = SELECT.matcher(sql); select.find(); ) {
      String rest = sql.substring(select.end());
      FROM.matcher(rest)
          .results()
          .map(from -> rest.substring(0, from.start()))
          .filter(list -> count(list, '(') == count(list, ')'))
          .findFirst()
          .ifPresent(lists::add);
    }
    return lists;
  }

  private static long count(String text, char wanted) {
    return text.chars().filter(each -> each == wanted).count();
  }

  /** The items of a list, up to its closing parenthesis. */
  public static List<String> items(String list) {
    List<String> items = new ArrayList<>();
    int start = 0;
    int depth = 0;
    boolean isQuoted = false;
    for (int i = 0; i <= list.length() && depth >= 0; i++) {
      char next = i < list.length() ? list.charAt(i) : ')';
      isQuoted ^= next == '\'';
      if (!isQuoted) {
        depth += next == '(' ? 1 : next == ')' ? -1 : 0;
      }
      if (i == list.length() || (!isQuoted && (depth < 0 || (depth == 0 && next == ',')))) {
        items.add(list.substring(start, i).strip());
        start = i + 1;
      }
    }
    return items;
  }
}
