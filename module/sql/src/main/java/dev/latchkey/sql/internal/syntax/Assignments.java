package dev.latchkey.sql.internal.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Finds what a statement writes to a column. */
public final class Assignments {

  private Assignments() {}

  /** The expressions that an insert, update, upsert or merge assigns to a column. */
  public static List<Sql> to(String column, Sql statement) {
    List<Sql> values = new ArrayList<>();
    for (int at :
        statement.indexes(i -> statement.at(i).is("values") && statement.at(i - 1).isGroup())) {
      values.addAll(
          paired(statement.inside(at - 1), statement.inside(at + 1), it -> it.isNamed(column)));
    }
    List<Sql> parts = statement.split("set", "update");
    for (Sql list : parts.subList(1, parts.size())) {
      int end =
          list
              .indexes(
                  i ->
                      list.at(i).is("where", "returning", "output", "when", ";")
                          || (list.at(i).is("from") && !list.at(i - 1).is("distinct")))
              .stream()
              .findFirst()
              .orElse(list.size());
      values.addAll(in(list.before(end), it -> it.isNamed(column)));
    }
    return values;
  }

  /** The expressions that a list such as {@code a = 1, (b, c) = (2, 3)} assigns to a target. */
  public static List<Sql> in(Sql list, Predicate<Token> isTarget) {
    List<Sql> values = new ArrayList<>();
    for (Sql each : list.split(",")) {
      if (each.at(1).is("=", ":=") && each.at(0).isGroup()) {
        values.addAll(paired(each.inside(0), each.inside(each.size() - 1), isTarget));
      } else if (each.at(1).is("=", ":=") && isTarget.test(each.at(0))) {
        values.add(each.from(2));
      }
    }
    return values;
  }

  /** The expressions of a list at the positions that a target has in another list. */
  public static List<Sql> paired(Sql targets, Sql expressions, Predicate<Token> isTarget) {
    List<Sql> names = targets.split(",");
    List<Sql> all = expressions.split(",");
    List<Sql> values = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      if (isTarget.test(names.get(i).only())) {
        values.add(all.size() == names.size() && !expressions.isQuery() ? all.get(i) : expressions);
      }
    }
    return values;
  }

  /** Whether an expression certainly returns one of its ciphertexts as it is, or null. */
  public static boolean keeps(Sql expression, Predicate<Token> isCiphertext) {
    Sql value = expression.withoutCasts();
    List<Sql> arguments = value.inside(1).split(",");
    if (value.isCallOf("nullif")) {
      return arguments.size() == 2
          && arguments.get(1).withoutCasts().only().is("''")
          && keeps(arguments.get(0), isCiphertext);
    }
    if (value.isCallOf("coalesce", "ifnull", "nvl", "values", "trim", "btrim", "ltrim", "rtrim")) {
      return arguments.stream().allMatch(each -> keeps(each, isCiphertext));
    }
    return value.only().is("null") || isCiphertext.test(value.only());
  }
}
