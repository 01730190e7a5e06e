package dev.latchkey.sql.internal.syntax;

import dev.latchkey.sql.internal.syntax.GivenValue.Purpose;
import dev.latchkey.sql.internal.syntax.Select.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Finds the parameters and literals that a statement certainly compares with one column of one
 * table, or assigns to that column. What is not recognized, or may mean another column, is left
 * out.
 */
public final class GivenValues {

  /** The words between the comparisons of an expression. */
  private static final String[] SEPARATORS = {
    "and",
    "or",
    "case",
    "when",
    "then",
    "else",
    "end",
    ",",
    "where",
    "on",
    "order",
    "limit",
    "returning"
  };

  private final List<GivenValue> found = new ArrayList<>();

  private GivenValues() {}

  /**
   * Returns the given values of a column in any number of statements.
   *
   * @param isTable whether a name of a table is certainly that of the column's table
   */
  public static List<GivenValue> of(Sql statements, Predicate<Token> isTable, String column) {
    GivenValues values = new GivenValues();
    Scope scope = new Scope(column, isTable, token -> false, /* bindsToRow= */ false);
    statements.split(";").forEach(each -> values.statement(each, scope));
    return List.copyOf(values.found);
  }

  private void statement(Sql whole, Scope scope) {
    Sql sql = whole.unwrapped();
    if (sql.at(0).is("with")) {
      with(sql, scope);
    } else if (sql.at(0).is("update")) {
      update(sql.from(1), scope);
    } else if (sql.at(0).is("delete")) {
      delete(sql.from(sql.indexOf("from") + 1), scope);
    } else if (sql.at(0).is("insert", "replace", "merge")) {
      insert(sql.from(sql.indexOf("into") + 1), scope);
    } else {
      Select.branches(sql).forEach(each -> Select.of(each).ifPresent(it -> select(it, scope)));
    }
  }

  /** The name of a common table expression hides a table of that name. */
  private void with(Sql sql, Scope outer) {
    int main = sql.indexOf("select", "update", "delete", "insert", "merge");
    Scope scope = outer;
    for (Sql each : sql.before(main).from(sql.at(1).is("recursive") ? 2 : 1).split(",")) {
      Predicate<Token> isTable = scope.isTable().and(it -> !it.isNamed(each.at(0).name()));
      Scope after = new Scope(scope.column(), isTable, scope.isColumn(), /* bindsToRow= */ false);
      statement(each.inside(each.size() - 1), sql.at(1).is("recursive") ? after : scope);
      scope = after;
    }
    statement(sql.from(main), scope);
  }

  private void select(Select select, Scope outer) {
    Scope scope = within(select.sources(), outer);
    select.items().forEach(each -> expression(each.value(), scope));
    select.clauses().values().forEach(each -> expression(each, scope));
  }

  private void update(Sql sql, Scope outer) {
    int set = sql.indexOf("set");
    int where = sql.indexOf("where", "returning");
    int from =
        sql.indexes(i -> i > set && i < where && sql.at(i).is("from")).stream()
            .findFirst()
            .orElse(where);
    List<Source> targets = Select.sources(sql.before(set).from(sql.at(0).is("ignore") ? 1 : 0));
    List<Source> sources = new ArrayList<>(targets);
    if (from < where) {
      sources.addAll(Select.sources(sql.before(where).from(from + 1)));
    }
    Scope scope = within(sources, outer);
    assignments(sql.before(from).from(set + 1), ofTargets(targets, outer), scope);
    expression(sql.from(where), scope);
  }

  private void delete(Sql sql, Scope outer) {
    int where = sql.indexOf("where", "returning");
    Sql tables = sql.before(where);
    List<Source> sources = new ArrayList<>();
    tables
        .splitAt(tables.indexes(i -> tables.at(i).is("using") && !tables.at(i + 1).isGroup()))
        .forEach(each -> sources.addAll(Select.sources(each)));
    expression(sql.from(where), within(sources, outer));
  }

  /** Reads an insert, an upsert or a merge, from the name of its table on. */
  private void insert(Sql sql, Scope outer) {
    int head =
        sql
            .indexes(
                i ->
                    i > 0
                        && (sql.at(i).isGroup()
                            || sql.at(i).is("using", "set", "select", "values")))
            .stream()
            .findFirst()
            .orElse(sql.size());
    List<Source> targets = Select.sources(sql.before(head));
    Scope target = ofTargets(targets, outer);
    Scope scope = target;
    if (sql.at(head).is("using")) {
      List<Source> sources = new ArrayList<>(targets);
      sources.addAll(Select.sources(sql.before(sql.indexOf("when")).from(head + 1)));
      scope = within(sources, outer);
    }
    List<Integer> starts =
        sql.indexes(
            i ->
                sql.at(i).is("insert", "set", "update", "when", "returning")
                    || (sql.at(i).is("on") && sql.at(i + 1).is("conflict", "duplicate")));
    List<Sql> parts = sql.splitAt(starts);
    rows(parts.get(0).from(head), target, outer);
    for (int i = 0; i < starts.size(); i++) {
      Sql part = parts.get(i + 1);
      if (sql.at(starts.get(i)).is("insert")) {
        rows(part, target, scope);
      } else if (sql.at(starts.get(i)).is("set", "update")) {
        assignments(part.before(part.indexOf("where")), target, scope);
        expression(part.from(part.indexOf("where")), scope);
      }
    }
  }

  /** Reads a list of columns, and the rows or the query that follow it. */
  private void rows(Sql sql, Scope target, Scope scope) {
    Sql columns = sql.inside(0);
    Sql query = sql.from(sql.at(0).isGroup() ? 1 : 0);
    if (query.isQuery()) {
      statement(query, scope);
      for (Sql branch : Select.branches(query)) {
        Select.of(branch)
            .ifPresent(
                it -> row(columns, it.items().stream().map(Select.Item::value).toList(), target));
      }
      return;
    }
    for (Sql each : sql.from(sql.indexOf("values", "value") + 1).split(",")) {
      row(columns, each.inside(0).split(","), target);
      expression(each.inside(0), scope);
    }
  }

  private void row(Sql columns, List<Sql> values, Scope target) {
    List<Sql> names = columns.split(",");
    for (int i = 0; names.size() == values.size() && i < names.size(); i++) {
      if (target.isColumn().test(names.get(i).only())) {
        found.addAll(GivenValue.in(values.get(i), Purpose.ASSIGNED));
      }
    }
  }

  private void assignments(Sql list, Scope target, Scope scope) {
    Assignments.in(list, target.isColumn())
        .forEach(each -> found.addAll(GivenValue.in(each, Purpose.ASSIGNED)));
    list.split(",").forEach(each -> expression(each.from(2), scope));
  }

  private void expression(Sql sql, Scope scope) {
    if (sql.isQuery()) {
      statement(sql, scope);
      return;
    }
    List<Integer> separators =
        IntStream.range(0, sql.size()).filter(i -> sql.at(i).is(SEPARATORS)).boxed().toList();
    for (Sql each : sql.splitAt(separators)) {
      found.addAll(
          GivenValue.comparedIn(each.from(each.at(0).is("not") ? 1 : 0), scope.isColumn()));
    }
    IntStream.range(0, sql.size())
        .filter(i -> sql.at(i).isGroup())
        .forEach(i -> expression(sql.inside(i), scope));
  }

  /** Returns the scope inside of a statement, after it has read the statement's sources. */
  private Scope within(List<Source> sources, Scope outer) {
    Scope scope = ofTargets(sources, outer);
    for (Source each : sources) {
      statement(new Sql(each.rest().source(), each.origin().inner()), outer);
      expression(each.condition(), scope);
    }
    return scope;
  }

  private static Scope ofTargets(List<Source> tables, Scope outer) {
    return outer.in(
        tables,
        tables.stream()
            .filter(it -> outer.isTable().test(it.origin()))
            .map(Source::alias)
            .toList());
  }
}
