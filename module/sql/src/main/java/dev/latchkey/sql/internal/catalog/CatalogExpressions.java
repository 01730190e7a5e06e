package dev.latchkey.sql.internal.catalog;

import dev.latchkey.sql.internal.syntax.Sql;
import dev.latchkey.sql.internal.syntax.Token;
import java.util.Comparator;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds and replaces a column in an expression of the catalog. */
public final class CatalogExpressions {

  private CatalogExpressions() {}

  /** Whether an expression depends on the value of a column, beyond whether it is null. */
  public static boolean reads(String expression, String column) {
    return Sql.read(expression)
        .map(sql -> uses(sql, column, CatalogExpressions::isValue).findAny().isPresent())
        .orElseGet(() -> Sql.mayName(expression, column));
  }

  /** The expression with a replacement wherever it {@linkplain #reads reads} a column. */
  public static String replaced(String expression, String column, String replacement) {
    return replace(expression, column, replacement, CatalogExpressions::isValue);
  }

  /** The expression with another name for a column, also in its tests for null. */
  public static String renamed(String expression, String column, String name) {
    return replace(expression, column, name, CatalogExpressions::isColumn);
  }

  private static String replace(
      String expression, String column, String replacement, BiPredicate<Sql, Integer> counts) {
    StringBuilder text = new StringBuilder(expression);
    Sql.read(expression).stream()
        .flatMap(sql -> uses(sql, column, counts))
        .sorted(Comparator.comparingInt(Token::start).reversed())
        .forEach(token -> text.replace(token.start(), token.end(), replacement));
    return text.toString();
  }

  private static Stream<Token> uses(
      Sql expression, String column, BiPredicate<Sql, Integer> counts) {
    return expression
        .sequences()
        .flatMap(
            sql ->
                IntStream.range(0, sql.size())
                    .filter(i -> sql.at(i).isNamed(column) && counts.test(sql, i))
                    .mapToObj(sql::at));
  }

  /** A function or a type can have the same name as a column. */
  private static boolean isColumn(Sql sql, int at) {
    return !sql.isCall(at) && !sql.at(at - 1).is("::");
  }

  private static boolean isValue(Sql sql, int at) {
    boolean isNullTest =
        sql.at(at + 1).is("is") && sql.at(sql.at(at + 2).is("not") ? at + 3 : at + 2).is("null");
    return !isNullTest && isColumn(sql, at);
  }
}
