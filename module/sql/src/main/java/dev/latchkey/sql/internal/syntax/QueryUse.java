package dev.latchkey.sql.internal.syntax;

import static dev.latchkey.sql.internal.syntax.Use.COMPUTES;
import static dev.latchkey.sql.internal.syntax.Use.NONE;
import static dev.latchkey.sql.internal.syntax.Use.PASSES;
import static dev.latchkey.sql.internal.syntax.Use.UNRECOGNIZED;

import dev.latchkey.sql.internal.syntax.Select.Item;
import dev.latchkey.sql.internal.syntax.Select.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What a query does with the ciphertexts of a column.
 *
 * @param returnedAs the names of the columns in which it returns them
 */
public record QueryUse(Use use, List<String> returnedAs) {

  public static QueryUse of(Sql query, Scope scope) {
    return of(query, Expressions.in(scope));
  }

  /** The first branch of a union names the columns. */
  static QueryUse of(Sql query, Expressions outer) {
    List<QueryUse> branches =
        Select.branches(query).stream()
            .map(
                branch ->
                    Select.of(branch)
                        .filter(select -> !outer.isTooDeep())
                        .map(select -> of(select, outer))
                        .orElseGet(() -> unrecognized(branch, outer.scope())))
            .toList();
    return new QueryUse(Expressions.worst(branches, QueryUse::use), branches.get(0).returnedAs);
  }

  private static QueryUse unrecognized(Sql query, Scope scope) {
    boolean mayRead =
        query.names(scope.column()) && query.all().anyMatch(scope.isTable().or(scope.isColumn()));
    return new QueryUse(mayRead ? UNRECOGNIZED : NONE, List.of());
  }

  private static QueryUse of(Select select, Expressions outer) {
    Scope around = outer.scope();
    List<String> having = new ArrayList<>();
    Use use = NONE;
    for (Source source : select.sources()) {
      if (source.origin().isGroup()) {
        Sql derived = new Sql(source.rest().source(), source.origin().inner());
        QueryUse inner = of(derived, outer.nested(around));
        boolean keepsName =
            !inner.returnedAs.isEmpty()
                && inner.returnedAs.stream().allMatch(around.column()::equalsIgnoreCase);
        use = use.worse(inner.use.then(keepsName ? NONE : UNRECOGNIZED));
        if (keepsName) {
          having.add(source.alias());
        }
      } else if (around.isTable().test(source.origin())) {
        having.add(source.alias());
      }
    }
    Expressions inner = outer.nested(around.in(select.sources(), having));
    List<String> returnedAs = new ArrayList<>();
    for (Item item : select.items()) {
      boolean isAll = selectsAll(item.value().only(), having);
      Use selected = isAll ? PASSES : inner.of(item.value());
      use = use.worse(selected);
      if (selected == PASSES) {
        returnedAs.add(isAll ? around.column() : item.name());
      }
    }
    if (select.items().size() == 1 && select.modifiers().only().is("distinct")) {
      use = use.then(COMPUTES); // with further items, an ID may decide
    }
    return new QueryUse(use.worse(ofClauses(select, inner)), List.copyOf(returnedAs));
  }

  private static boolean selectsAll(Token item, List<String> having) {
    return (item.is("*") && !having.isEmpty())
        || (item.isNamed("*") && having.stream().anyMatch(item.qualifier()::equalsIgnoreCase));
  }

  private static Use ofClauses(Select select, Expressions inner) {
    Use use = inner.unrecognized(select.modifiers());
    for (Source source : select.sources()) {
      use = use.worse(inner.value(source.condition())).worse(inner.unrecognized(source.rest()));
    }
    for (Map.Entry<String, Sql> clause : select.clauses().entrySet()) {
      Sql sql = clause.getValue();
      use =
          use.worse(
              switch (clause.getKey()) {
                case "where", "having" -> inner.value(sql);
                case "order" -> inner.ofOrder(sql);
                // with further columns, an ID may decide
                case "group" ->
                    sql.split(",").size() == 1 ? inner.value(sql) : inner.unrecognized(sql);
                default -> inner.unrecognized(sql);
              });
    }
    return use;
  }
}
