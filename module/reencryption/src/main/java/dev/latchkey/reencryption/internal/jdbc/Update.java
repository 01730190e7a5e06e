package dev.latchkey.reencryption.internal.jdbc;

import dev.latchkey.reencryption.internal.jdbc.CurrentRows.Current;
import dev.latchkey.reencryption.internal.jdbc.JdbcColumnSql.Assigned;
import dev.latchkey.sql.internal.catalog.Dialect;
import dev.latchkey.sql.internal.catalog.Syntax.ArrayUpdate;
import dev.latchkey.sql.internal.dialect.Dialects;
import dev.latchkey.sql.internal.dialect.RowErrors;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Transactions on one connection. Each replaces unchanged values, reads them back, and commits only
 * if it finds what it wrote. Where the update cannot compare exactly, it locks the rows and
 * compares them here.
 */
final class Update<I> implements AutoCloseable {

  enum Outcome {
    REPLACED,
    /** Changed or deleted since it was read. */
    OVERTAKEN,
    /** Left out of its batch, because another transaction holds or has deleted it. */
    SKIPPED,
    IGNORED,
    /** In a batch, this may also be a row whose outcome only an update of its own shows. */
    ALTERED,
    AMBIGUOUS;

    boolean rollsBack() {
      return this == ALTERED || this == AMBIGUOUS;
    }
  }

  private final Column<I> column;
  private final JdbcColumnSql<I> sql;
  private final Connection connection;
  private final Dialect dialect;
  private final CurrentRows<I> current;
  private final ShortLockWait lockWait;
  private @Nullable List<String> stamped;

  Update(Column<I> column, Connection connection) throws SQLException {
    this.column = column;
    this.sql = column.sql();
    this.connection = connection;
    this.dialect = Dialects.of(connection);
    this.current = new CurrentRows<>(column, List.of(), connection);
    this.lockWait = new ShortLockWait(connection, dialect);
  }

  /**
   * Writes rows.
   *
   * @throws RowErrors.Refusal if the database refuses one of them
   * @throws RowErrors.Conflict instead of waiting long for a lock
   */
  List<Outcome> run(List<Write<I>> writes) throws SQLException {
    try {
      boolean isBatch = writes.size() > 1;
      lockWait.beginTransaction(isBatch);
      return isBatch && dialect.skipsLockedRows() ? writeFreeRows(writes) : writeAndCommit(writes);
    } catch (SQLException ex) {
      throw RowErrors.classified(ex, dialect);
    }
  }

  @Override
  public void close() throws SQLException {
    lockWait.restore();
  }

  private List<Outcome> writeFreeRows(List<Write<I>> writes) throws SQLException {
    List<List<Current>> locked = current.lock(ids(writes), dialect);
    List<Write<I>> free =
        IntStream.range(0, writes.size())
            .filter(i -> !locked.get(i).isEmpty())
            .mapToObj(writes::get)
            .toList();
    Iterator<Outcome> written =
        free.isEmpty() ? Collections.emptyIterator() : writeAndCommit(free).iterator();
    List<Outcome> outcomes = new ArrayList<>(writes.size());
    for (List<Current> rows : locked) {
      outcomes.add(rows.isEmpty() ? Outcome.SKIPPED : written.next());
    }
    return outcomes;
  }

  private List<Outcome> writeAndCommit(List<Write<I>> writes) throws SQLException {
    boolean compares =
        dialect.comparesInUpdates()
            && writes.stream().noneMatch(each -> each.row().source() instanceof Values.Printed);
    Collection<List<Integer>> alike = withSameColumns(writes);
    int[] counts = compares ? compareAndSet(writes, alike) : lockAndSet(writes);
    CurrentRows<I> written =
        current.withLaterColumnsOf(
            alike.stream().map(rows -> writes.get(rows.getFirst())).toList());
    List<List<Current>> found =
        dialect.readsFromSnapshot()
            ? written.lock(idsAfter(writes), dialect)
            : written.read(idsAfter(writes));
    List<Outcome> outcomes = new ArrayList<>(writes.size());
    for (int i = 0; i < writes.size(); i++) {
      outcomes.add(outcome(writes.get(i), counts[i], found.get(i), written, writes.size() == 1));
    }
    if (outcomes.stream().noneMatch(Outcome::rollsBack)) {
      connection.commit();
    }
    return outcomes;
  }

  /**
   * @param count how many rows were updated; negative if the driver does not report it
   */
  private Outcome outcome(
      Write<I> write, int count, List<Current> found, CurrentRows<I> reader, boolean isAlone) {
    if (count > 1 || found.size() > 1) {
      return Outcome.AMBIGUOUS;
    }
    if (found.isEmpty()) {
      return count == 0 && isAlone ? Outcome.OVERTAKEN : Outcome.ALTERED;
    }
    Current row = found.get(0);
    if (row.holds(write.value())) {
      if (!reader.holdsLaterValues(row, write)) {
        return Outcome.ALTERED;
      }
      return count == 0 ? Outcome.OVERTAKEN : Outcome.REPLACED;
    }
    if (count != 0) {
      return Outcome.ALTERED;
    }
    return row.isAsRead(write.row()) ? Outcome.IGNORED : Outcome.OVERTAKEN;
  }

  /** Groups the positions of writes by the columns that they set. */
  private Collection<List<Integer>> withSameColumns(List<Write<I>> writes) {
    Map<List<String>, List<Integer>> alike = new LinkedHashMap<>();
    List<Integer> group = new ArrayList<>();
    for (int i = 0; i < writes.size(); i++) {
      if (i == 0 || !writes.get(i).hasLaterColumnsOf(writes.get(i - 1))) {
        List<String> names = writes.get(i).later().stream().map(Write::name).toList();
        group = alike.computeIfAbsent(names, _ -> new ArrayList<>());
      }
      group.add(i);
    }
    return alike.values();
  }

  /** Sends one statement for each set of columns. A row changes only if all of them are as read. */
  private int[] compareAndSet(List<Write<I>> writes, Collection<List<Integer>> alike)
      throws SQLException {
    int[] counts = new int[writes.size()];
    for (List<Integer> rows : alike) {
      int[] results = compareAndSetAlike(rows.stream().map(writes::get).toList());
      for (int i = 0; i < results.length; i++) {
        counts[rows.get(i)] = results[i];
      }
    }
    return counts;
  }

  private int[] compareAndSetAlike(List<Write<I>> writes) throws SQLException {
    List<Assigned> columns =
        IntStream.range(0, writes.get(0).width()).mapToObj(i -> assigned(writes, i)).toList();
    ArrayUpdate arrays = dialect.arrayUpdate(writes.get(0).row().id().getClass());
    if (arrays != null && writes.size() > 1) {
      return compareAndSetAll(writes, arrays, columns);
    }
    boolean hasEquals =
        sql.isKeyless() && writes.size() == 1 && current.read(ids(writes)).get(0).size() > 1;
    List<String> kept = stampedColumns();
    boolean isText = column.encoding().isText();
    boolean isSourceText = columns.get(0).isSourceText();
    Assigned[] later = columns.stream().skip(1).toArray(Assigned[]::new);
    String update =
        hasEquals
            ? sql.updateOneIfUnchanged(dialect, isText, isSourceText, kept)
            : sql.updateIfUnchanged(dialect, isText, isSourceText, kept, later);
    return execute(update, writes, true, i -> true);
  }

  private List<Write<I>> parts(List<Write<I>> writes, int index) {
    return writes.stream().map(each -> each.part(index)).toList();
  }

  private Assigned assigned(List<Write<I>> writes, int index) {
    Column<I> of = writes.getFirst().part(index).column();
    boolean isSourceText = of.sql().isComputed() && isSourceText(parts(writes, index));
    return new Assigned(of.sql(), of.encoding().isText(), isSourceText);
  }

  private List<String> stampedColumns() throws SQLException {
    if (stamped == null) {
      stamped = dialect.stampedColumns(sql.name());
    }
    return stamped;
  }

  /** Whether the source column holds text. If all sources are null, their type is unknown. */
  private boolean isSourceText(List<Write<I>> writes) {
    return writes.stream()
        .map(each -> each.row().source())
        .filter(Objects::nonNull)
        .findFirst()
        .map(String.class::isInstance)
        .orElse(dialect.comparesAnyTypeAsText());
  }

  /**
   * Unlike a batch, one statement counts only the sum, so an overtaken row would roll back the
   * others. With later columns, it returns its IDs instead. A rule on a view may refuse that, and
   * each column is then written alone.
   */
  private int[] compareAndSetAll(List<Write<I>> writes, ArrayUpdate arrays, List<Assigned> columns)
      throws SQLException {
    boolean returnsIds = columns.size() > 1;
    String statement = sql.updateAllIfUnchanged(dialect, arrays, columns);
    try (PreparedStatement update =
        connection.prepareStatement(returnsIds ? statement + " returning lk_id" : statement)) {
      int next = 1;
      Object[] ids = writes.stream().map(each -> each.row().id()).toArray();
      update.setArray(next++, connection.createArrayOf(arrays.idType(), ids));
      for (int i = 0; i < columns.size(); i++) {
        List<Write<I>> parts = parts(writes, i);
        boolean isText = columns.get(i).isText();
        Object[] values =
            parts.stream().map(Write::value).toArray(isText ? String[]::new : byte[][]::new);
        update.setArray(
            next++,
            connection.createArrayOf(isText ? arrays.textType() : arrays.bytesType(), values));
        update.setArray(next++, bytes(arrays, parts.stream().map(each -> each.row().stored())));
        if (columns.get(i).sql().isComputed()) {
          update.setArray(next++, bytes(arrays, parts.stream().map(each -> each.row().source())));
        }
      }
      if (returnsIds) {
        return countsOf(ids, update);
      }
      int[] counts = new int[writes.size()];
      Arrays.fill(counts, update.executeUpdate() == counts.length ? 1 : Statement.SUCCESS_NO_INFO);
      return counts;
    }
  }

  private static int[] countsOf(Object[] ids, PreparedStatement update) throws SQLException {
    Map<String, Integer> counts = new HashMap<>();
    try (ResultSet row = update.executeQuery()) {
      while (row.next()) {
        counts.merge(row.getString(1), 1, Integer::sum);
      }
    }
    return Arrays.stream(ids).mapToInt(id -> counts.getOrDefault(id.toString(), 0)).toArray();
  }

  private Array bytes(ArrayUpdate arrays, Stream<@Nullable Object> values) throws SQLException {
    return connection.createArrayOf(
        arrays.bytesType(), values.map(Values::bytes).toArray(byte[][]::new));
  }

  private int[] lockAndSet(List<Write<I>> writes) throws SQLException {
    List<String> kept = stampedColumns();
    List<List<Current>> locked = current.lock(ids(writes), dialect);
    if (sql.isKeyless() && writes.size() == 1 && areEqualRows(locked.get(0), writes.get(0))) {
      return execute(sql.updateOne(dialect, kept), writes, false, i -> true);
    }
    int[] counts =
        execute(
            sql.update(kept),
            writes,
            false,
            i -> locked.get(i).size() == 1 && locked.get(i).get(0).isAsRead(writes.get(i).row()));
    Arrays.setAll(counts, i -> locked.get(i).size() > 1 ? locked.get(i).size() : counts[i]);
    return counts;
  }

  /**
   * Whether rows are exactly equal. If only the database takes them for equal, an update could
   * replace the wrong row.
   */
  private static boolean areEqualRows(List<Current> rows, Write<?> write) {
    return rows.size() > 1 && rows.stream().allMatch(each -> each.isAsRead(write.row()));
  }

  private List<List<?>> ids(List<Write<I>> writes) {
    return writes.stream().<List<?>>map(each -> sql.id().values(each.row().id())).toList();
  }

  private int[] execute(String update, List<Write<I>> writes, boolean compares, IntPredicate isDue)
      throws SQLException {
    int[] counts = new int[writes.size()];
    List<Integer> batched = new ArrayList<>(writes.size());
    try (PreparedStatement statement = connection.prepareStatement(update)) {
      for (int i = 0; i < writes.size(); i++) {
        if (isDue.test(i)) {
          bind(statement, writes.get(i), compares);
          if (writes.size() == 1) {
            return new int[] {statement.executeUpdate()}; // unlike a batch, it always counts
          }
          statement.addBatch();
          batched.add(i);
        }
      }
      int[] results = batched.isEmpty() ? new int[0] : statement.executeBatch();
      for (int i = 0; i < batched.size(); i++) {
        counts[batched.get(i)] = results[i];
      }
    }
    return counts;
  }

  private void bind(PreparedStatement statement, Write<I> write, boolean compares)
      throws SQLException {
    for (int i = 0; i < write.width(); i++) {
      Write<I> part = write.part(i);
      if (part.column().encoding().isText()) {
        statement.setString(i + 1, (String) part.value());
      } else {
        statement.setBytes(i + 1, (byte[]) part.value());
      }
    }
    int next = IdColumns.set(statement, write.width() + 1, sql.id().values(write.row().id()));
    for (int i = 0; compares && i < write.width(); i++) {
      Write<I> part = write.part(i);
      statement.setBytes(next++, Values.bytes(part.row().stored()));
      if (part.column().sql().isComputed()) {
        statement.setBytes(next++, Values.bytes(part.row().source()));
      }
    }
  }

  /**
   * Returns the IDs that rows have after their update. In a table without a key, the column itself
   * may be part of the ID.
   */
  private List<List<?>> idsAfter(List<Write<I>> writes) {
    int own = sql.id().names().indexOf(sql.column());
    List<List<?>> ids = new ArrayList<>(writes.size());
    for (Write<I> write : writes) {
      List<?> values = sql.id().values(write.row().id());
      if (own >= 0 && write.value() != null) {
        List<Object> changed = new ArrayList<>(values);
        changed.set(own, write.value());
        values = changed;
      }
      ids.add(values);
    }
    return ids;
  }
}
