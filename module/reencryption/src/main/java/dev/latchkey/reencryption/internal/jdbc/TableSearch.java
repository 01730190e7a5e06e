package dev.latchkey.reencryption.internal.jdbc;

import static java.util.stream.Collectors.joining;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.rotation.internal.data.KeySearch.DueKey;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.sql.internal.catalog.BlindSpot;
import dev.latchkey.sql.internal.catalog.CatalogEntry;
import dev.latchkey.sql.internal.catalog.Relation;
import dev.latchkey.sql.internal.catalog.StoredTables;
import dev.latchkey.sql.internal.catalog.StoredTables.Content;
import dev.latchkey.sql.internal.dialect.Dialects;
import dev.latchkey.sql.internal.syntax.Filter;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Searches all columns of a table that can hold text or bytes for the outputs of some keys. The
 * database selects candidates where it can, and {@link KeyMarks} judges them.
 *
 * @param rows the table, as one route shows it
 * @param columns those that the route may read
 * @param isDenied whether the table has further columns
 * @param hidden why the route may not see all rows, even together with those of other tenants
 * @param isByTenant whether each tenant sees its own rows
 */
public record TableSearch(
    Column<?> rows,
    List<Content> columns,
    boolean isDenied,
    @Nullable BlindSpot hidden,
    boolean isByTenant) {

  private static final int FIRST_ROWS = 1_000;
  private static final int MOST_ROWS = 100_000;

  /** Ranges grow while they take less, since neither the size nor the place of rows is known. */
  private static final Duration SHORT = Duration.ofMillis(500);

  /** Asks the catalog what a route can read of a table. */
  public static TableSearch of(Route route, Relation table) throws SQLException {
    return route.read(connection -> of(route, table, connection));
  }

  private static TableSearch of(Route route, Relation table, Connection connection)
      throws SQLException {
    StoredTables tables = Dialects.tables(connection);
    List<Content> all = tables.contents(table, KeyMarks.SHORTEST);
    List<Content> columns = tables.readable(table, all);
    boolean isDenied = columns.size() < all.size() || tables.hidesColumns(table);
    JdbcColumnSql<?> sql = JdbcColumnSql.ofAllColumns(tables.nameOf(table));
    Column<?> rows = new Column<>(sql, CiphertextEncoding.NONE, route);
    if (columns.isEmpty()) {
      return new TableSearch(rows, columns, isDenied, /* hidden= */ null, /* isByTenant= */ false);
    }
    CatalogEntry entry =
        CatalogEntry.of(Dialects.of(connection), sql.table(), columns.getFirst().sql());
    BlindSpot alone = entry.blindSpot(/* asTenant= */ false);
    BlindSpot hidden = alone == null ? null : entry.blindSpot(route.tenant() != null);
    return new TableSearch(
        entry.hasHistory() ? new Column<>(sql.withHistory(), rows.encoding(), route) : rows,
        columns,
        isDenied,
        hidden,
        alone != null && hidden == null);
  }

  /**
   * Passes through the table until it has found all keys.
   *
   * @param progress receives the number of rows so far
   * @return the name of a column for each key that it has found
   */
  public Map<DueKey, String> find(List<DueKey> keys, LongConsumer progress) {
    Map<DueKey, KeyMarks> wanted = new HashMap<>();
    keys.forEach(key -> wanted.put(key, new KeyMarks(key.prefix())));
    Map<DueKey, String> found = new HashMap<>();
    if (columns.isEmpty()) {
      return found;
    }
    IdColumns<?> key =
        isDenied ? null : rows.query("searched", it -> new IndexedKey(rows, it).any()).orElse(null);
    if (key == null) {
      return search(Filter.ALL, wanted);
    }
    Ranges<?> ranges =
        Ranges.ofAtMost(
            MOST_ROWS, new Column<>(rows.sql().foundBy(key), rows.encoding(), rows.route()));
    int size = FIRST_ROWS;
    while (!ranges.hasEnded() && !wanted.isEmpty()) {
      long start = System.nanoTime();
      ranges.next(size, range -> search(range, wanted)).ifPresent(found::putAll);
      wanted.keySet().removeAll(found.keySet());
      boolean isShort = System.nanoTime() - start < SHORT.toNanos();
      size = Math.clamp(isShort ? size * 2L : size / 2, FIRST_ROWS, MOST_ROWS);
      progress.accept(ranges.passed());
    }
    return found;
  }

  /** Fetches few candidates at first, since a driver may hold a whole result in memory. */
  private Map<DueKey, String> search(Filter range, Map<DueKey, KeyMarks> keys) {
    if (Thread.currentThread().isInterrupted()) {
      throw new LatchkeyException("The search was interrupted", "Try again.");
    }
    Map<DueKey, KeyMarks> wanted = new HashMap<>(keys);
    Map<DueKey, String> found = new HashMap<>();
    boolean hasMore = true;
    for (int candidates = 1; hasMore && !wanted.isEmpty(); candidates *= 4) {
      int most = candidates;
      hasMore = rows.query("searched", connection -> read(range, most, wanted, found, connection));
    }
    return found;
  }

  /** Moves keys from the wanted to the found ones, and returns whether candidates may remain. */
  private boolean read(
      Filter range,
      int most,
      Map<DueKey, KeyMarks> wanted,
      Map<DueKey, String> found,
      Connection connection)
      throws SQLException {
    StoredTables tables = Dialects.tables(connection);
    List<String> patterns = wanted.values().stream().flatMap(it -> it.patterns().stream()).toList();
    List<String> prefixes = wanted.values().stream().map(KeyMarks::hex).toList();
    String candidates =
        columns.stream()
            .map(it -> tables.mayMatch(it, patterns, prefixes))
            .filter(Objects::nonNull)
            .collect(joining(" or "));
    boolean readsAll = candidates.isEmpty();
    String query =
        "select %s from %s where (%s)%s"
            .formatted(
                columns.stream().map(tables::valueOf).collect(joining(", ")),
                rows.sql().table(),
                readsAll ? "1 = 1" : candidates,
                range.appended());
    try (PreparedStatement statement = connection.prepareStatement(query)) {
      IdColumns.set(statement, 1, range.parameters());
      statement.setMaxRows(readsAll ? 0 : most);
      int read = 0;
      try (ResultSet row = statement.executeQuery()) {
        for (; !wanted.isEmpty() && row.next(); read++) {
          judge(row, wanted, found);
        }
      }
      return !readsAll && read == most;
    }
  }

  private void judge(ResultSet row, Map<DueKey, KeyMarks> wanted, Map<DueKey, String> found)
      throws SQLException {
    for (int i = 0; i < columns.size(); i++) {
      Content column = columns.get(i);
      byte[] bytes = column.isBinary() ? row.getBytes(i + 1) : null;
      String text = column.isBinary() ? null : row.getString(i + 1);
      wanted.forEach(
          (key, marks) -> {
            if ((bytes != null && marks.areIn(bytes)) || (text != null && marks.areIn(text))) {
              found.putIfAbsent(key, column.name());
            }
          });
    }
    wanted.keySet().removeAll(found.keySet());
  }
}
