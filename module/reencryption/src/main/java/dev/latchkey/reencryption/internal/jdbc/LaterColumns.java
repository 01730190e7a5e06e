package dev.latchkey.reencryption.internal.jdbc;

import static java.util.Objects.requireNonNull;

import dev.latchkey.sql.internal.dialect.Dialects;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the values of later columns to the writes of a pass, so that a row is written once. It may
 * leave out any value: the pass of that column reads every row, and alone reports failures.
 */
final class LaterColumns<I> {

  private static final Logger logger = LoggerFactory.getLogger(LaterColumns.class);

  /**
   * The cost of a transaction, in which a row and each of its values count as one. It then holds
   * its locks about as long as a batch of one column does.
   */
  private static final int TRANSACTION_COST = 1500;

  /** The size of the first batch, whose width is unknown. */
  private static final int FIRST_ROWS = 50;

  private final Column<I> leader;
  private final Map<String, LaterColumn<I>> columns = new LinkedHashMap<>();
  private @Nullable List<LaterQuery<I>> queries;
  private @Nullable String rowSize;
  private int rowsThatFit = FIRST_ROWS;
  private int width = 1;

  LaterColumns(Column<I> leader, List<LaterColumn<I>> later) {
    this.leader = leader;
    later.forEach(each -> columns.put(each.name(), each));
  }

  /** Expects the next rows to be as large, and to set as many columns, as the last ones. */
  int mostRows() {
    if (queries().isEmpty()) {
      return Integer.MAX_VALUE;
    }
    int rows = Math.min(rowsThatFit, Math.max(1, TRANSACTION_COST / (1 + width)));
    return leader.sql().id().count() == 1 ? rows : Math.min(rows, CurrentRows.COMPOSITE_IDS);
  }

  /** Asks the catalog at the first change, since most later passes have none. */
  private List<LaterQuery<I>> queries() {
    if (queries == null) {
      queries = List.of();
      try {
        if (!columns.isEmpty() && leader.route().read(this::inspect)) {
          queries = LaterQuery.of(List.copyOf(columns.values()));
        }
      } catch (SQLException | RuntimeException ex) {
        log(ex);
      }
    }
    return queries;
  }

  /** Returns whether one statement can compare and write several columns in a batch. */
  private boolean inspect(Connection connection) throws SQLException {
    if (!Dialects.of(connection).comparesInUpdates()
        || !leader.entry(connection).storage().allowsBatches()) {
      return false;
    }
    for (LaterColumn<I> each : columns.values()) {
      each.inspect(connection);
    }
    List<String> selected =
        columns.values().stream().flatMap(each -> each.column.sql().selected().stream()).toList();
    rowSize = RowSizes.expression(leader.sql().table(), selected, connection);
    return true;
  }

  /**
   * Returns as many of the first writes as fit into memory with their later values. Holds no lock.
   */
  List<Write<I>> addToFirst(List<Write<I>> writes) {
    if (columns.values().removeIf(each -> each.isFutile() && !isAwaited(each))) {
      queries = null;
    }
    if (queries().isEmpty()
        || writes.stream().anyMatch(each -> each.row().source() instanceof Values.Printed)) {
      rowsThatFit = Integer.MAX_VALUE;
      return writes;
    }
    try {
      Map<LaterColumn<I>, List<StoredRow<I>>> values = new HashMap<>();
      int rows = leader.route().read(connection -> read(writes, values, connection));
      return plan(writes.subList(0, rows), values); // a re-encryptor may need the connection
    } catch (SQLException | RuntimeException ex) {
      log(ex);
      columns.values().forEach(each -> each.countTried(writes.size()));
      return writes;
    }
  }

  private boolean isAwaited(LaterColumn<I> index) {
    return columns.values().stream().anyMatch(each -> each.indexes.contains(index.name()));
  }

  /** Returns how many of the first rows it has read. */
  private int read(
      List<Write<I>> writes, Map<LaterColumn<I>, List<StoredRow<I>>> values, Connection connection)
      throws SQLException {
    List<I> ids = writes.stream().map(each -> each.row().id()).toList();
    Map<Object, Long> measured = rowSize == null ? Map.of() : measure(rowSize, ids, connection);
    List<Long> sizes = ids.stream().map(id -> measured.getOrDefault(key(id), 0L)).toList();
    int rows = RowSizes.fitting(sizes);
    long average = sizes.stream().mapToLong(Long::longValue).sum() / sizes.size();
    rowsThatFit = (int) (1 + StoredRow.BATCH_BYTES / (1 + average));
    for (LaterQuery<I> each : queries()) {
      values.putAll(each.read(ids.subList(0, rows), connection));
    }
    return rows;
  }

  private Map<Object, Long> measure(String size, List<I> ids, Connection connection)
      throws SQLException {
    IdColumns<I> id = leader.sql().id();
    String query = leader.sql().select(id + ", " + size, List.of(id.anyOf(ids.size())));
    Map<Object, Long> sizes = new HashMap<>();
    try (PreparedStatement statement = connection.prepareStatement(query)) {
      IdColumns.set(statement, 1, ids.stream().flatMap(it -> id.values(it).stream()).toList());
      try (ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          sizes.merge(key(id.read(row)), row.getLong(id.count() + 1), Long::sum);
        }
      }
    }
    return sizes;
  }

  private List<Write<I>> plan(
      List<Write<I>> writes, Map<LaterColumn<I>, List<StoredRow<I>>> values) {
    List<Plan<I>> plans = writes.stream().map(Plan::new).toList();
    Map<Object, Plan<I>> byId = new HashMap<>();
    plans.forEach(each -> byId.put(key(each.write.row().id()), each));
    for (LaterColumn<I> column : columns.values()) {
      boolean changes = false;
      for (StoredRow<I> row :
          column.data.reviewed(column.column, requireNonNull(values.get(column)))) {
        Plan<I> plan = byId.get(key(row.id()));
        changes |= plan != null && plan.add(column, row);
      }
      if (!changes) {
        plans.forEach(each -> each.later.remove(column));
      }
    }
    width = 1 + plans.stream().mapToInt(each -> each.later.size()).max().orElse(0);
    return plans.stream().map(each -> each.write.with(List.copyOf(each.later.values()))).toList();
  }

  private Object key(I id) {
    return IdColumns.key(leader.sql().id().values(id));
  }

  void committed(List<Write<I>> writes) {
    for (Write<I> write : writes) {
      for (Write<I> each : write.later()) {
        if (each.value() != null) {
          requireNonNull(columns.get(each.name())).countWritten();
        }
      }
    }
  }

  /** The message of the cause may contain a value. */
  private void log(Exception cause) {
    logger.debug(
        "The {} are written without other columns: {}", leader.what(), cause.getClass().getName());
  }

  /** What one statement is going to write. */
  private static final class Plan<I> {

    private final Write<I> write;
    private final Map<LaterColumn<I>, Write<I>> later = new LinkedHashMap<>();

    /** For each index that is right after the statement, the stored value that it belongs to. */
    private final Map<String, @Nullable Object> indexed = new HashMap<>();

    Plan(Write<I> write) {
      this.write = write;
      indexed.put(write.name(), write.row().source());
    }

    /** Returns whether the value changes. */
    boolean add(LaterColumn<I> column, StoredRow<I> row) {
      if (row.stored() == null && row.source() == null) {
        // replacing null with null lets the row share a statement with rows that have a value
        later.put(column, new Write<>(column.column, row, null));
        return false;
      }
      column.countTried(1);
      Object value = isIndexed(column, row) ? column.rightValue(row) : null;
      if (value != null && row.source() != null) {
        indexed.put(column.name(), row.source());
      }
      boolean changes = value != null && !Objects.deepEquals(value, row.stored());
      if (changes) {
        later.put(column, new Write<>(column.column, row, value));
      }
      return changes;
    }

    /** A search finds a ciphertext only by its index, which must be of exactly this value. */
    private boolean isIndexed(LaterColumn<I> column, StoredRow<I> row) {
      Object value = row.source() == null ? row.stored() : row.source();
      for (String index : column.indexes) {
        if (!Values.areSame(indexed.get(index), value)) {
          return false;
        }
      }
      return true;
    }
  }
}
