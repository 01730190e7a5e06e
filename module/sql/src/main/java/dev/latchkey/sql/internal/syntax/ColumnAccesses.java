package dev.latchkey.sql.internal.syntax;

import dev.latchkey.sql.internal.syntax.GivenValue.Purpose;
import dev.latchkey.sql.internal.syntax.Select.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Follows one column of one table through statements, and collects where they certainly read it,
 * write it, or compare it. What is not recognized, or may mean another column, is left out.
 */
public final class ColumnAccesses {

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
  private final List<Sql> written = new ArrayList<>();
  private final IntSupplier position;
  private boolean isRead;

  private ColumnAccesses(IntSupplier position) {
    this.position = position;
  }

  /**
   * Reads any number of statements.
   *
   * @param isTable whether a name of a table is certainly that of the column's table
   * @param position returns the column's place in its table, from 0, or -1 if that is unknown. Only
   *     an insert without a list of columns asks for it
   */
  public static ColumnAccesses of(
      Sql statements, Predicate<Token> isTable, String column, IntSupplier position) {
    ColumnAccesses accesses = new ColumnAccesses(position);
    Scope scope = new Scope(column, isTable, _ -> false, /* bindsToRow= */ false);
    statements.split(";").forEach(each -> accesses.statement(each, scope));
    return accesses;
  }

  /** Returns the parameters and literals that are compared with the column, or written to it. */
  public List<GivenValue> given() {
    return List.copyOf(found);
  }

  /** Returns the expression of each write, or the whole row if its part is unknown. */
  public List<Sql> written() {
    return List.copyOf(written);
  }

  /** Returns whether an expression uses the column, other than to test it for null. */
  public boolean isRead() {
    return isRead;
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
    int first = sql.indexes(i -> i < set && sql.at(i).is("low_priority", "ignore")).size();
    List<Source> targets = Select.sources(sql.before(set).from(first));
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
                            || sql.at(i).is("using", "set", "select", "values", "key")))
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
    rows(parts.get(0).from(sql.at(head).is("key") ? head + 2 : head), target, outer);
    for (int i = 0; i < starts.size(); i++) {
      Sql part = parts.get(i + 1);
      if (sql.at(starts.get(i)).is("insert")) {
        rows(part, target, scope);
      } else if (sql.at(starts.get(i)).is("set", "update")) {
        assignments(part.before(part.indexOf("where")), target, scope);
        expression(part.from(part.indexOf("where")), scope);
      } else if (sql.at(starts.get(i)).is("returning")) {
        expression(part, scope);
      }
    }
  }

  /** Reads a list of columns, and the rows or the query that follow it. */
  private void rows(Sql sql, Scope target, Scope scope) {
    Sql query = sql.from(sql.at(0).isGroup() && !sql.isQuery() ? 1 : 0);
    Sql columns = query.size() < sql.size() ? sql.inside(0) : sql.before(0);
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
    Sql first = values.getFirst();
    if (first.isEmpty() || !target.isColumn().test(Token.named(target.column()))) {
      return;
    }
    int at =
        columns.isEmpty()
            ? position.getAsInt()
            : columns.split(",").stream()
                .map(each -> target.isColumn().test(each.only()))
                .toList()
                .indexOf(true);
    if (at < 0 && !columns.isEmpty()) {
      return;
    }
    if (at < 0
        || values.stream().anyMatch(each -> each.only().is("*") || each.only().isNamed("*"))) {
      written.add(
          new Sql(first.source(), values.stream().flatMap(it -> it.tokens().stream()).toList()));
    } else if (at < values.size()) {
      write(values.get(at), Purpose.INSERTED);
    }
  }

  private void write(Sql value, Purpose purpose) {
    written.add(value);
    found.addAll(GivenValue.in(value, purpose));
  }

  private void assignments(Sql list, Scope target, Scope scope) {
    Assignments.in(list, target.isColumn()).forEach(each -> write(each, Purpose.ASSIGNED));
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
    for (int i = 0; i < sql.size(); i++) {
      boolean isNullTest =
          sql.at(i + 1).is("is") && sql.at(sql.at(i + 2).is("not") ? i + 3 : i + 2).is("null");
      isRead |= scope.isColumn().test(sql.at(i)) && !isNullTest;
      if (sql.at(i).isGroup()) {
        expression(sql.inside(i), scope);
      }
    }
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
