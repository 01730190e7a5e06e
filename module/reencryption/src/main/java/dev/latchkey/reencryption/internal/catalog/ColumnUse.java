package dev.latchkey.reencryption.internal.catalog;

import dev.latchkey.reencryption.internal.syntax.Sql;
import dev.latchkey.reencryption.internal.syntax.Token;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Finds and replaces a column in an expression of the catalog. */
public final class ColumnUse {

  private ColumnUse() {}

  /** Whether an expression depends on the value of a column, beyond whether it is null. */
  public static boolean reads(String expression, String column) {
    return Sql.read(expression)
        .map(sql -> !uses(sql, column).isEmpty())
        .orElseGet(() -> Sql.mayName(expression, column));
  }

  /** The expression with a replacement wherever it {@linkplain #reads reads} a column. */
  public static String replaced(String expression, String column, String replacement) {
    StringBuilder text = new StringBuilder(expression);
    Sql.read(expression).stream()
        .flatMap(sql -> uses(sql, column).stream())
        .sorted(Comparator.comparingInt(Token::start).reversed())
        .forEach(token -> text.replace(token.start(), token.end(), replacement));
    return text.toString();
  }

  private static List<Token> uses(Sql expression, String column) {
    return expression
        .sequences()
        .flatMap(
            sql ->
                IntStream.range(0, sql.size())
                    .filter(i -> sql.at(i).isNamed(column) && isValue(sql, i))
                    .mapToObj(sql::at))
        .toList();
  }

  /** A function or a type can have the same name as a column. */
  private static boolean isValue(Sql sql, int at) {
    boolean isNullTest =
        sql.at(at + 1).is("is") && sql.at(sql.at(at + 2).is("not") ? at + 3 : at + 2).is("null");
    return !isNullTest && !sql.isCall(at) && !sql.at(at - 1).is("::");
  }
}
