package dev.latchkey.sql.internal.dialect;

import static java.util.Objects.requireNonNull;

import dev.latchkey.sql.internal.catalog.CatalogExpressions;
import dev.latchkey.sql.internal.catalog.Queries;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.SqlText;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.catalog.TableIndex.Part;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Keeps an index within the bytes that the engine allows for a key, by indexing only the beginning
 * of its wide columns.
 *
 * @param columns those of the table, with the types that they will have
 */
record MySqlKeyWidth(Map<String, MySqlColumn> columns, long keyBytes, long partBytes) {

  /** A longer expression is a text, which cannot be indexed. */
  private static final long LONGEST_EXPRESSION = 512;

  static MySqlKeyWidth of(SqlName table, Map<String, MySqlColumn> columns, Queries queries)
      throws SQLException {
    String storage =
        String.valueOf(
            queries.text(
                "select concat(engine, ' ', row_format) from information_schema.tables"
                    + " where table_schema = coalesce(?, database()) and table_name = ?",
                table.schema(UnaryOperator.identity()),
                table.name()));
    long key = storage.startsWith("MyISAM") || storage.startsWith("Aria") ? 1_000 : 3_072;
    return new MySqlKeyWidth(
        columns, key, storage.endsWith("Compact") || storage.endsWith("Redundant") ? 767 : key);
  }

  /**
   * Returns an equal index if it fits.
   *
   * @param least for each column that may be shortened, the bytes that it keeps in any case
   */
  TableIndex fitted(TableIndex index, Map<String, Long> least) {
    Map<Part, String> wide = new LinkedHashMap<>();
    long free = keyBytes;
    for (Part part : index.parts()) {
      Optional<String> name =
          least.keySet().stream()
              .filter(
                  each -> part.prefix() == 0 && CatalogExpressions.reads(part.expression(), each))
              .findFirst();
      name.ifPresent(each -> wide.put(part, each));
      free -= name.map(least::get).orElseGet(() -> bytes(part));
    }
    long share = Math.max(0, free) / Math.max(1, wide.size());
    List<Part> parts = new ArrayList<>(index.parts());
    wide.forEach(
        (part, name) -> {
          MySqlColumn column = requireNonNull(columns.get(name));
          long room = Math.min(partBytes, least.getOrDefault(name, 0L) + share);
          if (part.column() == null) {
            room = Math.min(room, LONGEST_EXPRESSION * column.characterBytes());
          }
          if (column.isLarge() || column.bytes() > room) {
            parts.set(
                parts.indexOf(part),
                shortened(part, name, Math.min(room, column.bytes()) / column.characterBytes()));
          }
        });
    return index.withParts(parts);
  }

  private static Part shortened(Part part, String column, long length) {
    String head = "left(%s, %s)".formatted(SqlText.quoted(column, '`'), length);
    return part.column() == null
        ? part.over(CatalogExpressions.replaced(part.expression(), column, head))
        : part.withPrefix(length);
  }

  /** An expression is taken to be as wide as its columns together. */
  private long bytes(Part part) {
    return columns.values().stream()
        .filter(column -> CatalogExpressions.reads(part.expression(), column.name()))
        .mapToLong(
            column -> part.prefix() > 0 ? part.prefix() * column.characterBytes() : column.bytes())
        .reduce(Long::sum)
        .orElse(64);
  }
}
