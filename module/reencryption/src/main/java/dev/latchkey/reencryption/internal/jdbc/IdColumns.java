package dev.latchkey.reencryption.internal.jdbc;

import dev.latchkey.sql.internal.catalog.Syntax;
import dev.latchkey.sql.internal.syntax.Filter;
import java.nio.ByteBuffer;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The columns that identify a row.
 *
 * @param types type of each column, by name
 * @param isList whether an ID is the list of their values
 */
public record IdColumns<I>(Map<String, Class<?>> types, boolean isList) {

  public static <I> IdColumns<I> of(String name, Class<I> type) {
    return new IdColumns<>(Map.of(name, type), false);
  }

  public IdColumns<List<Object>> and(String name, Class<?> type) {
    Map<String, Class<?>> all = new LinkedHashMap<>(types);
    all.put(name, type);
    return new IdColumns<>(all, true);
  }

  /** The same ID with an expression for each column. */
  IdColumns<I> as(UnaryOperator<String> expression) {
    Map<String, Class<?>> all = new LinkedHashMap<>();
    types.forEach((name, type) -> all.put(expression.apply(name), type));
    return new IdColumns<>(all, isList);
  }

  /** Reads an ID from the first columns of a result. */
  @SuppressWarnings("unchecked") // as the factories declare it
  public I read(ResultSet row) throws SQLException {
    List<Object> values = new ArrayList<>(types.size());
    for (Class<?> type : types.values()) {
      values.add(read(row, values.size() + 1, type));
    }
    return (I) (isList ? List.copyOf(values) : values.get(0));
  }

  private static Object read(ResultSet row, int index, Class<?> type) throws SQLException {
    if (type == byte[].class) {
      return row.getBytes(index);
    }
    return type == Object.class ? row.getObject(index) : row.getObject(index, type);
  }

  /** A random position between two IDs, for comparisons only. */
  @SuppressWarnings("unchecked") // only bound to parameters
  I between(I first, I last) {
    List<Object> parts = new ArrayList<>();
    for (int i = 0; i < count(); i++) {
      parts.add(
          RandomIds.between(
              values(first).get(i), values(last).get(i), ThreadLocalRandom.current()));
    }
    return (I) (isList ? parts : parts.get(0));
  }

  /** Lists the columns for an {@code order by} that begins with the last row. */
  public String descending() {
    return String.join(" desc, ", names()) + " desc";
  }

  /** The value of each column. */
  List<?> values(I id) {
    return isList && id instanceof List<?> list ? list : List.of(id);
  }

  /** Equal for the values of the same ID, unless their types have no {@code equals}. */
  static Object key(List<?> values) {
    return values.size() == 1
        ? keyOf(values.get(0))
        : values.stream().map(IdColumns::keyOf).toList();
  }

  private static Object keyOf(Object value) {
    return value instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : value;
  }

  boolean isSame(I one, I other) {
    return key(values(one)).equals(key(values(other)));
  }

  /** Returns the index of the next parameter. */
  public static int set(PreparedStatement statement, int index, List<?> values)
      throws SQLException {
    int next = index;
    for (Object value : values) {
      statement.setObject(next++, value);
    }
    return next;
  }

  int count() {
    return types.size();
  }

  List<String> names() {
    return List.copyOf(types.keySet());
  }

  /** Lists the columns as in {@code select} and {@code order by}. */
  @Override
  public String toString() {
    return String.join(", ", types.keySet());
  }

  /** Selects the rows after an ID. */
  String after(Syntax syntax) {
    return compared(">", ">", syntax);
  }

  /** Selects the rows up to an ID, and the rows that have it. */
  String upTo(Syntax syntax) {
    return compared("<", "<=", syntax);
  }

  /**
   * Selects the rows after one ID and up to another. Columns in which both begin alike are compared
   * on their own, or PostgreSQL would read the index until the first column changes.
   */
  Filter range(I first, I last, Syntax syntax) {
    Filter common = Filter.ALL;
    Map<String, Class<?>> others = new LinkedHashMap<>(types);
    int same = 0;
    for (; same < count() - 1 && isSameValue(first, last, same); same++) {
      String name = names().get(same);
      common = common.and(Filter.of(name + " = ?", List.of(values(last).get(same))));
      others.remove(name);
    }
    IdColumns<List<?>> rest = new IdColumns<>(others, true);
    List<?> after = rest.afterValues(values(first).subList(same, count()), syntax);
    List<?> upTo = rest.afterValues(values(last).subList(same, count()), syntax);
    return common.and(Filter.of(rest.after(syntax), after)).and(Filter.of(rest.upTo(syntax), upTo));
  }

  /** A random position has numbers of another type than the rows. */
  private boolean isSameValue(I one, I other, int column) {
    Object value = values(one).get(column);
    return value instanceof Number
        ? value.toString().equals(values(other).get(column).toString())
        : keyOf(value).equals(keyOf(values(other).get(column)));
  }

  private String compared(String leading, String last, Syntax syntax) {
    if (count() > 1 && syntax.comparesRows()) {
      return "(%s) %s (%s)".formatted(this, last, marks(count()));
    }
    List<String> names = names();
    String condition = "%s %s ?".formatted(names.get(count() - 1), last);
    for (int i = count() - 2; i >= 0; i--) {
      condition =
          "(%1$s %3$s ? or (%1$s = ? and %2$s))".formatted(names.get(i), condition, leading);
    }
    return condition;
  }

  /** The parameters of {@link #after} and {@link #upTo}. */
  List<?> afterValues(I id, Syntax syntax) {
    if (syntax.comparesRows()) {
      return values(id);
    }
    List<Object> twice = new ArrayList<>();
    values(id).forEach(value -> twice.addAll(List.of(value, value)));
    return twice.subList(0, twice.size() - 1);
  }

  String equal() {
    return types.keySet().stream().map(name -> name + " = ?").collect(Collectors.joining(" and "));
  }

  /** Selects the rows with any of several IDs. */
  String anyOf(int ids) {
    return count() == 1
        ? "%s in (%s)".formatted(this, marks(ids))
        : String.join(" or ", Collections.nCopies(ids, "(" + equal() + ")"));
  }

  public String missing() {
    return types.keySet().stream()
        .map(name -> name + " is null")
        .collect(Collectors.joining(" or ", "(", ")"));
  }

  static String marks(int count) {
    return String.join(", ", Collections.nCopies(count, "?"));
  }
}
