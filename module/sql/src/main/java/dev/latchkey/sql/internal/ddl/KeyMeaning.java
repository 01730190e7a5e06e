package dev.latchkey.sql.internal.ddl;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.syntax.Sql;
import dev.latchkey.sql.internal.syntax.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Which rows a unique key rejects, whatever its name, its spelling and the order of its parts. */
public record KeyMeaning(Set<String> parts, String filter, boolean nullsAreEqual, String timing) {

  public static KeyMeaning of(TableIndex key) {
    Set<String> parts = key.parts().stream().map(part -> words(part.expression())).collect(toSet());
    String condition = key.filter();
    List<String> terms =
        condition == null
            ? List.of()
            : Sql.read(condition).map(KeyMeaning::terms).orElse(List.of(condition));
    boolean nullsAreEqual = key.options().nullsAreEqual();
    // a key ignores the rows in which one of its parts is null anyway
    String filter =
        terms.stream()
            .filter(
                term ->
                    nullsAreEqual
                        || parts.stream().noneMatch(part -> term.equals(part + " is not null")))
            .filter(term -> parts.stream().noneMatch(part -> term.equals(always(part))))
            .sorted()
            .collect(joining(", "));
    return new KeyMeaning(parts, filter, nullsAreEqual, key.options().timing());
  }

  /** Whether both compare the same values of the same rows, perhaps with different options. */
  public boolean comparesLike(KeyMeaning other) {
    return parts.equals(other.parts) && filter.equals(other.filter);
  }

  /** A condition that holds for every row, but makes an index partial. */
  public static String always(String part) {
    return "%1$s is null or %1$s is not null".formatted(part);
  }

  /** The conditions that must all hold. */
  private static List<String> terms(Sql condition) {
    Sql sql = condition.unwrapped();
    return sql.indexOf("or") < sql.size()
        ? List.of(words(sql))
        : sql.split("and").stream().map(term -> words(term.unwrapped())).toList();
  }

  private static String words(String expression) {
    return Sql.read(expression).map(KeyMeaning::words).orElse(expression);
  }

  /** Leaves out the quotes, parentheses and casts that a catalog adds. */
  private static String words(Sql sql) {
    List<String> words = new ArrayList<>();
    for (int i = 0; i < sql.size(); i++) {
      Token token = sql.at(i);
      if (token.isGroup()) {
        Sql inner = sql.inside(i);
        words.add(
            inner.indexOf("and", "or") < inner.size() ? "(" + words(inner) + ")" : words(inner));
      } else if (!token.is("::") && !(sql.at(i - 1).is("::") && token.is("text", "bytea"))) {
        words.add(token.isName() ? token.name().toLowerCase(Locale.ROOT) : token.text());
      }
    }
    return String.join(" ", words);
  }
}
