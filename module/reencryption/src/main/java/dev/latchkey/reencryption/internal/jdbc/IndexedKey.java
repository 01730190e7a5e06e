package dev.latchkey.reencryption.internal.jdbc;

import dev.latchkey.sql.internal.catalog.CatalogEntry;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.dialect.Dialects;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the key by which a table is read if no index begins with the declared ID, as with the
 * primary key {@code (tenant, id)}. That key contains the ID, so it identifies the same rows.
 */
record IndexedKey(Column<?> column, Connection connection) {

  private static final Logger logger = LoggerFactory.getLogger(IndexedKey.class);

  /** The types whose values a driver binds as it has read them, unlike an enum or a float. */
  private static final Pattern EXACT =
      Pattern.compile(
          "(?i)((tiny|small|medium|big)?(int(eger|\\d)?|serial)|numeric|decimal|uuid"
              + "|(bp|var)?char(acter)?|text|(var)?binary|bytea)( unsigned| varying)?");

  /** PostgreSQL's types of times. */
  private static final Set<String> TIMES = Set.of("date", "timestamp", "timestamptz");

  /** Empty if the declared ID is as good, or if this user may not read the key or the catalog. */
  Optional<IdColumns<List<Object>>> find() {
    try {
      for (List<String> names : candidates()) {
        Optional<IdColumns<List<Object>>> key = typed(names);
        if (key.isPresent()) {
          return key;
        }
      }
    } catch (SQLException ex) {
      logger.debug("The key of the {} is unknown (SQL state {})", column.what(), ex.getSQLState());
    }
    return Optional.empty();
  }

  /** Returns the first columns of any unique key, as far as they can be compared. */
  Optional<IdColumns<List<Object>>> any() throws SQLException {
    if (!Dialects.of(connection).comparesAsItSorts()) {
      return Optional.empty();
    }
    for (TableIndex index :
        keys(column.entry(connection).indexes().stream().filter(this::sortsAllRows))) {
      List<String> names = index.parts().stream().map(TableIndex.Part::expression).toList();
      for (int length = names.size(); length > 0; length--) {
        Optional<IdColumns<List<Object>>> key = typed(names.subList(0, length));
        if (key.isPresent()) {
          return key;
        }
      }
    }
    return Optional.empty();
  }

  private static List<TableIndex> keys(Stream<TableIndex> indexes) {
    return indexes
        .filter(TableIndex::isReferable)
        .sorted(Comparator.comparing(it -> it.state() != TableIndex.State.FIXED))
        .toList();
  }

  /** The primary key comes first. The columns of an index that is not unique often change. */
  private List<List<String>> candidates() throws SQLException {
    if (!Dialects.of(connection).comparesAsItSorts()) {
      return List.of();
    }
    CatalogEntry entry = column.entry(connection);
    List<TableIndex> indexes = entry.indexes().stream().filter(this::sortsAllRows).toList();
    List<String> id = column.sql().id().names();
    if (indexes.stream().map(this::columnsUpToId).anyMatch(id::equals)) {
      return List.of();
    }
    return keys(indexes.stream()).stream()
        .map(this::columnsUpToId)
        .filter(names -> names.containsAll(id))
        .toList();
  }

  private boolean sortsAllRows(TableIndex index) {
    return index.table().equals(column.sql().name()) // and not only one partition
        && index.filter() == null
        && index.state() != TableIndex.State.INVALID
        && index.options().method().isEmpty();
  }

  /** The first columns of an index, until they contain the ID, or a run would change the next. */
  private List<String> columnsUpToId(TableIndex index) {
    JdbcColumnSql<?> sql = column.sql();
    List<String> names = new ArrayList<>();
    for (TableIndex.Part part : index.parts()) {
      if (names.containsAll(sql.id().names())
          || nameOf(part, Stream.of(sql.column(), sql.source())).isPresent()) {
        break;
      }
      names.add(nameOf(part, sql.id().names().stream()).orElse(part.expression()));
    }
    return names;
  }

  private static Optional<String> nameOf(TableIndex.Part part, Stream<String> names) {
    return names.filter(it -> SqlName.of(it).name().equalsIgnoreCase(part.column())).findFirst();
  }

  private Optional<IdColumns<List<Object>>> typed(List<String> names) throws SQLException {
    String query =
        "select %s from %s where 1 = 0".formatted(String.join(", ", names), column.sql().table());
    Map<String, Class<?>> types = new LinkedHashMap<>();
    try (PreparedStatement statement = connection.prepareStatement(query);
        ResultSet none = statement.executeQuery()) {
      for (String name : names) {
        Class<?> declared = column.sql().id().types().get(name);
        Class<?> type = declared != null ? declared : typeOf(none.getMetaData(), types.size() + 1);
        if (type == null) {
          return Optional.empty();
        }
        types.put(name, type);
      }
    }
    return Optional.of(new IdColumns<>(types, true));
  }

  /** Null if a comparison of the column could miss a row. */
  private static @Nullable Class<?> typeOf(ResultSetMetaData columns, int index)
      throws SQLException {
    if (columns.isNullable(index) != ResultSetMetaData.columnNoNulls
        || Boolean.class.getName().equals(columns.getColumnClassName(index))) { // tinyint(1)
      return null;
    }
    String name = columns.getColumnTypeName(index);
    return EXACT.matcher(name).matches() || TIMES.contains(name) ? IdColumns.AnyType.class : null;
  }
}
