package dev.latchkey.sql.internal.syntax;

import dev.latchkey.sql.internal.syntax.Select.Item;
import dev.latchkey.sql.internal.syntax.Select.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A view that shows a column of one table as it is.
 *
 * @param table as the view names it
 * @param column the name of the column in that table
 * @param condition which rows the view shows; null for all
 * @param functions the functions that it calls for each row. An aggregate, or a function that
 *     returns a set, may leave out rows.
 */
public record PlainView(
    String table, String column, @Nullable String condition, List<String> functions) {

  /** The condition of a view that joins, groups or limits rows. */
  public static final String UNKNOWN_CONDITION = "unknown";

  /**
   * Parses the query of a view; empty if the query computes the column, its table is not certain,
   * or it is not recognized.
   */
  public static Optional<PlainView> of(String query, String column) {
    return Sql.read(query)
        .map(Select::branches)
        .filter(branches -> branches.size() == 1)
        .flatMap(branches -> Select.of(branches.get(0)))
        .flatMap(
            select ->
                select.items().stream()
                    .filter(item -> item.name().equalsIgnoreCase(column))
                    .map(item -> item.value().only())
                    .filter(Token::isName)
                    .findFirst()
                    .flatMap(selected -> of(select, selected)));
  }

  private static Optional<PlainView> of(Select select, Token column) {
    String qualifier = column.qualifier();
    List<Source> sources =
        select.sources().stream()
            .filter(each -> qualifier.isEmpty() || each.alias().equals(qualifier))
            .toList();
    if (sources.size() != 1
        || !sources.get(0).origin().isName()
        || sources.get(0).rest().at(0).isGroup()) { // arguments, or new names for its columns
      return Optional.empty();
    }
    boolean isOneTable =
        select.modifiers().isEmpty()
            && select.sources().size() == 1
            && sources.get(0).rest().isEmpty()
            && Set.of("where", "order").containsAll(select.clauses().keySet());
    Sql where = select.clauses().get("where");
    String condition = where == null ? null : where.toString();
    List<String> functions = new ArrayList<>();
    select.items().stream().map(Item::value).forEach(each -> addCalls(each, functions));
    Optional.ofNullable(select.clauses().get("order")).ifPresent(it -> addCalls(it, functions));
    return Optional.of(
        new PlainView(
            sources.get(0).origin().text(),
            column.name(),
            isOneTable ? condition : UNKNOWN_CONDITION,
            List.copyOf(functions)));
  }

  /** A subquery and a window function return one value for each row. */
  private static void addCalls(Sql sql, List<String> functions) {
    for (int i = 0; i < sql.size(); i++) {
      int after = sql.at(i + 2).is("filter") ? i + 4 : i + 2;
      if (sql.isCall(i) && !sql.at(i).is("over", "filter") && !sql.at(after).is("over")) {
        functions.add(sql.at(i).name());
      } else if (sql.at(i).isGroup() && !sql.inside(i).isQuery()) {
        addCalls(sql.inside(i), functions);
      }
    }
  }
}
