package dev.latchkey.sql.internal.syntax;

import java.util.List;
import java.util.function.Predicate;

/**
 * Which names refer to one column, at some place in a statement.
 *
 * @param isTable whether a name in {@code from} is the column's table
 * @param isColumn whether a token is the column here
 * @param bindsToRow whether a name without a qualifier belongs to the outermost row even in a
 *     subquery, since Hibernate qualifies it
 */
public record Scope(
    String column, Predicate<Token> isTable, Predicate<Token> isColumn, boolean bindsToRow) {

  /** The scope of an expression about one row, in which a name needs no qualifier. */
  public static Scope ofRow(String column) {
    return new Scope(column, table -> false, token -> token.isNamed(column), false);
  }

  /**
   * The scope inside of a statement with these sources.
   *
   * @param having the aliases of its sources that have the column
   */
  Scope in(List<Select.Source> sources, List<String> having) {
    List<String> aliases = sources.stream().map(Select.Source::alias).toList();
    Predicate<Token> inner =
        token -> {
          String qualifier = token.qualifier();
          if (qualifier.isEmpty()
              ? bindsToRow || aliases.isEmpty()
              : aliases.stream().noneMatch(qualifier::equalsIgnoreCase)) {
            return isColumn.test(token);
          }
          return token.isName()
              && token.isNamed(column)
              && having.stream()
                  .anyMatch(it -> qualifier.isEmpty() || qualifier.equalsIgnoreCase(it));
        };
    return new Scope(column, isTable, inner, bindsToRow);
  }
}
