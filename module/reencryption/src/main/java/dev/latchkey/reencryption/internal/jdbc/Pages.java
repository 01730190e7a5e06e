package dev.latchkey.reencryption.internal.jdbc;

import static java.util.Objects.requireNonNull;

import dev.latchkey.LatchkeyException;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.sql.internal.dialect.Dialects;
import dev.latchkey.sql.internal.syntax.Filter;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of a column by their IDs, each page starting where the previous one ended. Large
 * values make a page shorter: see {@link RowSizes}.
 */
public final class Pages<I> implements Iterator<StoredRow<I>> {

  /** So many rows are read without measuring them first. */
  static final int FEW_ROWS = 10;

  private final Column<I> column;
  private final JdbcColumnSql<I> sql;
  private final IdColumns<I> id;
  private final int batch;
  private final @Nullable AssociatedData associatedData;
  private final Filter filter;
  private Iterator<StoredRow<I>> page = Collections.emptyIterator();
  private @Nullable I last;
  private @Nullable I expected;
  private List<String> order;
  private boolean started;
  private boolean ended;
  private @Nullable String rowSize;
  private int rowsToTry;
  private BooleanSupplier isStopped = () -> false;
  private Readers<I> readers;

  /** Reads the current row of a result. */
  interface Reader<I> {
    StoredRow<I> read(I id) throws SQLException;
  }

  interface Readers<I> {
    Reader<I> of(ResultSet result) throws SQLException;
  }

  /** Reads the associated data of the current row. */
  @FunctionalInterface
  public interface AssociatedData {
    byte[] of(ResultSet row) throws SQLException;

    /** Applies a {@link RowReview} to a page, if this reader has one. */
    default <I> List<StoredRow<I>> reviewed(Column<I> column, List<StoredRow<I>> page) {
      return page;
    }
  }

  /**
   * @param associatedData null to count, which reads only what is committed
   */
  public Pages(
      Column<I> column, @Nullable I after, int batch, @Nullable AssociatedData associatedData) {
    this(column, after, batch, associatedData, Filter.ALL);
  }

  public Pages(
      Column<I> column,
      @Nullable I after,
      int batch,
      @Nullable AssociatedData associatedData,
      Filter filter) {
    this.column = column;
    this.sql = column.sql();
    this.id = sql.id();
    this.order = id.names();
    this.last = after;
    this.batch = batch;
    this.rowsToTry = batch;
    this.associatedData = associatedData;
    this.filter = filter;
    this.readers = result -> reader(column, column.sql(), result, associatedData);
  }

  /** Reads only the row with an ID. */
  public static <I> Pages<I> withId(Column<I> column, I id, AssociatedData associatedData) {
    IdColumns<I> ids = column.sql().id();
    return new Pages<>(column, null, 1, associatedData, Filter.of(ids.equal(), ids.values(id)));
  }

  /**
   * Reads and reviews a few rows that a page has measured. The result has a row for each ID, which
   * is {@linkplain StoredRow#isNull null} if the table has no such value.
   */
  public static <I> List<StoredRow<I>> withIds(Column<I> column, List<I> ids, AssociatedData data) {
    if (ids.isEmpty()) {
      return List.of();
    }
    IdColumns<I> id = column.sql().id();
    Map<Object, StoredRow<I>> rows = new HashMap<>();
    ids.forEach(each -> rows.put(IdColumns.key(id.values(each)), StoredRow.empty(each, null)));
    List<?> values = ids.stream().flatMap(each -> id.values(each).stream()).toList();
    Span span = Span.of(Filter.of("(" + id.anyOf(ids.size()) + ")", values), id.names());
    Pages<I> pages = new Pages<>(column, /* after= */ null, ids.size(), data);
    List<StoredRow<I>> found;
    try {
      found =
          column
              .route()
              .read(
                  connection -> {
                    column.requirePrimary(connection);
                    return pages.select(span, ids.size() + 1, Long.MAX_VALUE, connection);
                  });
    } catch (SQLException ex) {
      throw column.failed("read", ex);
    }
    for (StoredRow<I> each : data.reviewed(column, found)) {
      StoredRow<I> expected = rows.put(pages.key(each), each);
      if (expected == null || !expected.isNull()) {
        throw pages.sameIds();
      }
    }
    return ids.stream().map(it -> requireNonNull(rows.get(IdColumns.key(id.values(it))))).toList();
  }

  Pages<I> reading(Readers<I> others) {
    readers = others;
    return this;
  }

  /** Throws a {@link CancellationException} instead of reading a page, once a condition holds. */
  public Pages<I> until(BooleanSupplier condition) {
    isStopped = condition;
    return this;
  }

  @Override
  public boolean hasNext() {
    if (!page.hasNext() && !ended) {
      if (isStopped.getAsBoolean()) {
        throw new CancellationException("The run has stopped");
      }
      Route route = column.route();
      try {
        page =
            associatedData == null
                ? route.readCommitted(this::read).iterator()
                : associatedData.reviewed(column, route.read(this::read)).iterator();
      } catch (SQLException ex) {
        throw column.failed("read", ex);
      }
      ended = !page.hasNext();
    }
    return page.hasNext();
  }

  @Override
  public StoredRow<I> next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    return page.next();
  }

  /** Reads the ID of one more row, with which the next page should begin. */
  List<StoredRow<I>> read(Connection connection) throws SQLException {
    column.requirePrimary(connection);
    if (!started) {
      requireIds(connection);
      order = id.as(Dialects.of(connection).sortable(sql.name()));
      if (batch > FEW_ROWS) {
        rowSize = RowSizes.expression(sql.table(), sql.measured(), connection);
      }
      started = true;
    }
    int most = rowSize == null ? rowsToTry : fitting(rowSize, connection);
    List<StoredRow<I>> rows =
        following(
            most + 1, (span, limit) -> select(span, limit, StoredRow.BATCH_BYTES, connection));
    int size = Math.min(most, RowSizes.fitting(rows.stream().map(StoredRow::size).toList()));
    rowsToTry = (int) Math.min(batch, 2L * size); // a database may read values to measure them
    I following = rows.size() > size ? rows.get(size).id() : null;
    if (!sql.isKeyless()) {
      requireDistinct(rows);
    }
    rows.subList(size, rows.size()).clear();
    I end = rows.isEmpty() ? last : rows.getLast().id();
    if (!sql.isKeyless()) {
      requireNoneSkipped(rows, connection);
    } else if (following != null) {
      addEquals(requireNonNull(end), rows, connection);
    }
    expected = following;
    last = end;
    return rows;
  }

  /** Asks the database how many of the next rows fit into a page. */
  private int fitting(String size, Connection connection) throws SQLException {
    List<Long> sizes = following(rowsToTry, (span, limit) -> sizes(size, span, limit, connection));
    return Math.max(1, RowSizes.fitting(sizes));
  }

  private List<Long> sizes(String size, Span span, int limit, Connection connection)
      throws SQLException {
    Filter both = filter.and(span.rows());
    String query = sql.page(size, both.conditions(), span.open(), limit, Dialects.of(connection));
    List<Long> sizes = new ArrayList<>();
    try (PreparedStatement statement = connection.prepareStatement(query)) {
      IdColumns.set(statement, 1, both.parameters());
      try (ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          sizes.add(row.getLong(1));
        }
      }
    }
    return sizes;
  }

  private interface Query<T> {
    List<T> first(Span span, int limit) throws SQLException;
  }

  private <T> List<T> following(int limit, Query<T> query) throws SQLException {
    Span all = Span.of(Filter.ALL, order);
    List<T> rows = new ArrayList<>();
    for (Span span : last == null ? List.of(all) : all.after(id.values(last))) {
      if (rows.size() < limit) {
        rows.addAll(query.first(span, limit - rows.size()));
      }
    }
    return rows;
  }

  /**
   * Adds the rows whose ID equals the last ID of a page. The next page begins after all rows that
   * the database takes for equal to the last one.
   */
  private void addEquals(I end, List<StoredRow<I>> rows, Connection connection)
      throws SQLException {
    List<StoredRow<I>> equals =
        select(
            Span.of(Filter.of(id.equal(), id.values(end)), order),
            Integer.MAX_VALUE,
            Long.MAX_VALUE,
            connection);
    Set<Object> keys = equals.stream().map(this::key).collect(Collectors.toSet());
    rows.removeIf(each -> keys.contains(key(each)));
    rows.addAll(equals);
  }

  private Object key(StoredRow<I> row) {
    return IdColumns.key(id.values(row.id()));
  }

  /** Stops one row after the rows have so many bytes. */
  private List<StoredRow<I>> select(Span span, int limit, long mostBytes, Connection connection)
      throws SQLException {
    Filter both = filter.and(span.rows());

    List<StoredRow<I>> rows = new ArrayList<>();
    try (PreparedStatement statement =
        connection.prepareStatement(
            sql.page(both.conditions(), span.open(), limit, Dialects.of(connection)))) {
      IdColumns.set(statement, 1, both.parameters());
      try (ResultSet row = statement.executeQuery()) {
        int idIndex = sql.idIndex();
        Reader<I> reader = readers.of(row);
        long bytes = 0;
        while (bytes < mostBytes && row.next()) {
          bytes += rows.isEmpty() ? 0 : rows.getLast().size();
          rows.add(reader.read(id.read(row, idIndex)));
        }
      }
    }
    return rows;
  }

  private void requireDistinct(List<StoredRow<I>> rows) {
    I previous = last;
    for (StoredRow<I> each : rows) {
      if (previous != null && id.isSame(previous, each.id())) {
        throw sameIds();
      }
      previous = each.id();
    }
  }

  /** Reads a column from the result of a query, which may select further columns. */
  static <I> Reader<I> reader(
      Column<I> column, JdbcColumnSql<I> query, ResultSet result, @Nullable AssociatedData data)
      throws SQLException {
    boolean isComputed = column.sql().isComputed();
    int index = query.indexOf(column.sql().column());
    int sourceIndex = query.indexOf(column.sql().source());
    int type = isComputed ? result.getMetaData().getColumnType(sourceIndex) : 0;
    return id -> {
      Object stored = column.encoding().read(result, index);
      Object source = isComputed ? Values.read(result, sourceIndex, type) : null;
      return row(
          column, id, result, stored, source, stored == null && source == null ? null : data);
    };
  }

  private static <I> StoredRow<I> row(
      Column<I> column,
      I rowId,
      ResultSet row,
      @Nullable Object stored,
      @Nullable Object source,
      @Nullable AssociatedData ofRow)
      throws SQLException {
    boolean isObsolete = column.sql().isComputed() && source == null;
    byte[] data = {};
    RuntimeException failure = null;
    if (ofRow != null && !isObsolete) {
      try {
        data = requireNonNull(ofRow.of(row), "associated data");
      } catch (RuntimeException ex) {
        failure = ex;
      } catch (SQLDataException ex) {
        failure = column.failed("read", ex);
      }
    }
    return new StoredRow<>(
        rowId, column.encoding().decode(stored), data, stored, source, isObsolete, failure);
  }

  /** Pages would skip rows without an ID. */
  private void requireIds(Connection connection) throws SQLException {
    long withoutId =
        column.mayLackId(connection)
            ? Column.count(connection, sql.countWithoutId(), List.of())
            : 0;
    if (withoutId > 0) {
      throw new LatchkeyException(
          "%s %s have no %s".formatted(withoutId, column.what(), id),
          "Use a column that is never null, such as the primary key. Nothing was changed.");
    }
  }

  /**
   * Fails if paging would skip a row. Only the database knows whether two IDs are equal, such as
   * {@code a} and {@code A}.
   */
  private void requireNoneSkipped(List<StoredRow<I>> rows, Connection connection)
      throws SQLException {
    if (last != null
        && expected != null
        && (rows.isEmpty() || !id.isSame(expected, rows.get(0).id()))
        && Column.count(connection, sql.countWithId(), id.values(last)) > 1) {
      throw sameIds();
    }
  }

  private LatchkeyException sameIds() {
    return new LatchkeyException(
        "Two rows of %s have the same %s".formatted(sql.table(), id),
        "Use a column with unique values, such as the primary key. Nothing of this batch was"
            + " changed.");
  }
}
