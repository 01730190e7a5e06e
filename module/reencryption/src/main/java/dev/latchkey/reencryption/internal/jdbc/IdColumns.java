package dev.latchkey.reencryption.internal.jdbc;

import java.nio.ByteBuffer;
import java.sql.Date;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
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

  /**
   * Declares a column of any type. It is read as the driver chooses, but a time as a type of {@code
   * java.time}, which a run can store as its position, and which no time zone of the JVM shifts.
   */
  public interface AnyType {}

  public static <I> IdColumns<I> of(String name, Class<I> type) {
    return new IdColumns<>(Map.of(name, type), false);
  }

  public IdColumns<List<Object>> and(String name, Class<?> type) {
    Map<String, Class<?>> all = new LinkedHashMap<>(types);
    all.put(name, type);
    return new IdColumns<>(all, true);
  }

  /** An expression for each column. */
  List<String> as(UnaryOperator<String> expression) {
    return names().stream().map(expression).toList();
  }

  /** Reads an ID from the first columns of a result. */
  public I read(ResultSet row) throws SQLException {
    return read(row, 1);
  }

  @SuppressWarnings("unchecked") // as the factories declare it
  I read(ResultSet row, int first) throws SQLException {
    List<Object> values = new ArrayList<>(types.size());
    for (Class<?> type : types.values()) {
      values.add(read(row, first + values.size(), type));
    }
    return (I) (isList ? List.copyOf(values) : values.get(0));
  }

  private static Object read(ResultSet row, int index, Class<?> type) throws SQLException {
    if (type == byte[].class) {
      return row.getBytes(index);
    }
    if (type == AnyType.class) {
      return readAny(row, index);
    }
    return type == Object.class ? row.getObject(index) : row.getObject(index, type);
  }

  private static Object readAny(ResultSet row, int index) throws SQLException {
    Object value = row.getObject(index);
    if (value instanceof Timestamp) {
      return "timestamptz".equals(row.getMetaData().getColumnTypeName(index))
          ? row.getObject(index, OffsetDateTime.class)
          : row.getObject(index, LocalDateTime.class);
    }
    return value instanceof Date ? row.getObject(index, LocalDate.class) : value;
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
  public List<?> values(I id) {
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

  /** Some databases accept no more values in a list, and long chains of {@code or} plan slowly. */
  public int mostInAQuery() {
    return count() == 1 ? 1000 : 100;
  }

  int count() {
    return types.size();
  }

  public List<String> names() {
    return List.copyOf(types.keySet());
  }

  /** Lists the columns as in {@code select} and {@code order by}. */
  @Override
  public String toString() {
    return String.join(", ", types.keySet());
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
