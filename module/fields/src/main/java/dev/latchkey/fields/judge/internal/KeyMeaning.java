package dev.latchkey.fields.judge.internal;

import static java.util.stream.Collectors.toSet;

import dev.latchkey.reencryption.internal.catalog.TableIndex;
import dev.latchkey.reencryption.internal.syntax.Sql;
import dev.latchkey.reencryption.internal.syntax.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Which rows a unique key rejects, whatever its name, its spelling and the order of its parts. */
record KeyMeaning(Set<String> parts, String filter, boolean nullsAreEqual, String timing) {

  static KeyMeaning of(TableIndex key) {
    Set<String> parts = key.parts().stream().map(part -> words(part.expression())).collect(toSet());
    String condition = key.filter();
    String filter = condition == null ? "" : words(condition);
    // a key ignores the rows in which one of its parts is null anyway
    boolean isImplied =
        Stream.of(filter.split(" and ", -1))
            .allMatch(term -> parts.stream().anyMatch(part -> term.equals(part + " is not null")));
    return new KeyMeaning(
        parts,
        isImplied ? "" : filter,
        key.options().nullsAreEqual() && !isImplied,
        key.options().timing());
  }

  /** Whether both compare the same values of the same rows, perhaps with different options. */
  boolean comparesLike(KeyMeaning other) {
    return parts.equals(other.parts) && filter.equals(other.filter);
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
        words.add(words(sql.inside(i)));
      } else if (!token.is("::") && !sql.at(i - 1).is("::")) {
        words.add(token.isName() ? token.name().toLowerCase(Locale.ROOT) : token.text());
      }
    }
    return String.join(" ", words);
  }
}
