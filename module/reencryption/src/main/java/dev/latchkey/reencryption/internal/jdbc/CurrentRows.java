package dev.latchkey.reencryption.internal.jdbc;

import dev.latchkey.sql.internal.catalog.Syntax;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads rows by their IDs, in the transaction that writes them.
 *
 * @param later further columns to read
 */
record CurrentRows<I>(Column<I> column, List<Column<I>> later, Connection connection) {

  /**
   * @param isPadded whether the column fills text with spaces
   * @param later the further columns, in their order
   */
  record Current(
      @Nullable Object value, @Nullable Object source, boolean isPadded, List<Current> later) {

    boolean holds(@Nullable Object written) {
      if (isPadded && value instanceof String padded && written instanceof String text) {
        return padded.startsWith(text)
            && padded.chars().skip(text.length()).allMatch(c -> c == ' ');
      }
      return Objects.deepEquals(value, written);
    }

    boolean isAsRead(StoredRow<?> row) {
      return Objects.deepEquals(value, row.stored()) && Objects.deepEquals(source, row.source());
    }
  }

  CurrentRows<I> withLaterColumnsOf(List<Write<I>> writes) {
    Map<String, Column<I>> columns = new LinkedHashMap<>();
    for (Write<I> write : writes) {
      write.later().forEach(each -> columns.put(each.name(), each.column()));
    }
    return new CurrentRows<>(column, List.copyOf(columns.values()), connection);
  }

  /** Whether a row that was read here has what an update has stored in later columns. */
  boolean holdsLaterValues(Current row, Write<I> write) {
    int place = 0;
    for (Write<I> each : write.later()) {
      while (!later.get(place).sql().column().equals(each.name())) {
        place = (place + 1) % later.size(); // normally the next one
      }
      if (!row.later.get(place).holds(each.value())) {
        return false;
      }
    }
    return true;
  }

  /**
   * Reads the rows of each ID. Among several IDs, an ID whose type has no {@code equals} gets no
   * rows.
   */
  List<List<Current>> read(List<List<?>> ids) throws SQLException {
    return select(ids, null);
  }

  /**
   * Reads the rows of each ID, and locks them until this transaction ends. Among several IDs, rows
   * that another transaction holds may be left out.
   */
  List<List<Current>> lock(List<List<?>> ids, Syntax syntax) throws SQLException {
    return select(ids, syntax);
  }

  private List<List<Current>> select(List<List<?>> ids, @Nullable Syntax locking)
      throws SQLException {
    JdbcColumnSql<I> sql = column.sql();
    String[] names = later.stream().map(each -> each.sql().column()).toArray(String[]::new);
    int step = sql.id().mostInAQuery();
    List<List<Current>> rows = new ArrayList<>(ids.size());
    for (int from = 0; from < ids.size(); from += step) {
      List<List<?>> part = ids.subList(from, Math.min(ids.size(), from + step));
      String locked = locking == null ? null : sql.locked(part.size(), locking, names);
      if (locking != null && ids.size() > 1 && locking.skipsLockedRows()) {
        locked += " skip locked";
      }
      if (locking != null && locked == null) {
        try (PreparedStatement touch = connection.prepareStatement(sql.touch(part.size()))) {
          bind(touch, part).executeUpdate();
        }
      }
      Map<Object, List<Current>> found =
          query(locked == null ? sql.current(part.size(), names) : locked, part);
      for (List<?> id : part) {
        rows.add(
            ids.size() == 1
                ? found.values().stream().flatMap(List::stream).toList()
                : found.getOrDefault(IdColumns.key(id), List.of()));
      }
    }
    return rows;
  }

  private Map<Object, List<Current>> query(String query, List<List<?>> ids) throws SQLException {
    IdColumns<I> id = column.sql().id();
    int index = id.count() + 1;
    boolean isComputed = column.sql().isComputed();
    Map<Object, List<Current>> found = new HashMap<>(ids.size() * 2);
    try (PreparedStatement statement = connection.prepareStatement(query);
        ResultSet row = bind(statement, ids).executeQuery()) {
      ResultSetMetaData types = row.getMetaData();
      boolean[] isPadded = new boolean[types.getColumnCount() + 1];
      for (int i = index; i < isPadded.length; i++) {
        isPadded[i] = List.of(Types.CHAR, Types.NCHAR).contains(types.getColumnType(i));
      }
      int sourceType = isComputed ? types.getColumnType(index + 1) : Types.NULL;
      while (row.next()) {
        List<Current> others = new ArrayList<>(later.size());
        int next = isPadded.length - later.size();
        for (Column<I> each : later) {
          Object value = each.encoding().read(row, next);
          others.add(new Current(value, null, isPadded[next++], List.of()));
        }
        found
            .computeIfAbsent(IdColumns.key(id.values(id.read(row))), key -> new ArrayList<>(1))
            .add(
                new Current(
                    column.encoding().read(row, index),
                    isComputed ? Values.read(row, index + 1, sourceType) : null,
                    isPadded[index],
                    others));
      }
    }
    return found;
  }

  private static PreparedStatement bind(PreparedStatement statement, List<List<?>> ids)
      throws SQLException {
    int next = 1;
    for (List<?> id : ids) {
      next = IdColumns.set(statement, next, id);
    }
    return statement;
  }
}
