package dev.latchkey.fields.internal.mapping;

import dev.latchkey.sql.internal.syntax.Expressions;
import dev.latchkey.sql.internal.syntax.QueryUse;
import dev.latchkey.sql.internal.syntax.Scope;
import dev.latchkey.sql.internal.syntax.Sql;
import dev.latchkey.sql.internal.syntax.Token;
import dev.latchkey.sql.internal.syntax.Use;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds what SQL in a mapping does with an encrypted column. */
public record SqlUses(@Nullable String schema, String table, String column) {

  /** Whether an expression is the column itself, perhaps with casts. */
  public boolean isColumn(String expression) {
    return Sql.read(expression).filter(sql -> isInRow(sql.withoutCasts().only())).isPresent();
  }

  /**
   * Whether SQL names the column and the marker, as it does to distinguish ciphertexts from
   * plaintext.
   */
  public static boolean testsMarker(String text, String column) {
    return Sql.read(text)
        .filter(sql -> sql.names(column) && sql.all().anyMatch(Token::isMarker))
        .isPresent();
  }

  /** The use by an expression about the column's own row. */
  public Use inRow(String expression) {
    return read(expression, true, Expressions.in(scope(this::isInRow))::of);
  }

  /** The use by the subqueries of an expression about any other row. */
  public Use inSubqueries(String expression) {
    return read(expression, false, Expressions.in(scope(token -> false))::of);
  }

  /**
   * The use by the order of a collection.
   *
   * @param attributes the names that refer to the column besides its own
   */
  public Use inOrder(String order, List<String> attributes) {
    Scope scope = scope(token -> isInRow(token) || attributes.stream().anyMatch(token::isNamed));
    return read(order, true, Expressions.in(scope)::ofOrder);
  }

  /** The use by a query that Hibernate sends as it is. */
  public QueryUse inQuery(String query) {
    Scope scope = new Scope(column, this::isTable, token -> false, false);
    return Sql.read(query)
        .map(sql -> QueryUse.of(sql, scope))
        .orElseGet(() -> new QueryUse(unrecognized(query, false), List.of()));
  }

  private Use read(String text, boolean isOwn, Function<Sql, Use> use) {
    return Sql.read(text).map(use).orElseGet(() -> unrecognized(text, isOwn));
  }

  private Use unrecognized(String text, boolean isOwn) {
    return Sql.mayName(text, column) && (isOwn || Sql.mayName(text, table))
        ? Use.UNRECOGNIZED
        : Use.NONE;
  }

  private Scope scope(Predicate<Token> isColumn) {
    return new Scope(column, this::isTable, isColumn, true);
  }

  private boolean isInRow(Token token) {
    String qualifier = token.qualifier();
    return token.isName()
        && token.isNamed(column)
        && (qualifier.isEmpty() || qualifier.startsWith("{") || qualifier.equalsIgnoreCase(table));
  }

  private boolean isTable(Token token) {
    String own = Objects.requireNonNullElse(schema, "public");
    return token.isNamed(table)
        && (token.qualifier().isEmpty() || token.qualifier().equalsIgnoreCase(own));
  }
}
