package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.reencryption.internal.catalog.Relation;
import dev.latchkey.reencryption.internal.syntax.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A unique constraint or index of a table.
 *
 * @param parts its columns and expressions, as SQL has them
 * @param filter which rows it covers; null for all
 */
record TableKey(List<String> parts, @Nullable String filter) {

  static List<TableKey> of(Relation table, Connection connection) throws SQLException {
    boolean isPostgres = connection.getMetaData().getURL().startsWith("jdbc:postgresql:");
    String quote = connection.getMetaData().getIdentifierQuoteString();
    Map<String, TableKey> keys = new LinkedHashMap<>();
    try (ResultSet row =
        connection
            .getMetaData()
            .getIndexInfo(table.catalog(), table.schema(), table.name(), true, true)) {
      while (row.next()) {
        String filter = row.getString("FILTER_CONDITION");
        String part = Objects.requireNonNullElse(row.getString("COLUMN_NAME"), "");
        boolean isVerbatim = part.matches("[a-z0-9_]*") || (isPostgres && part.contains("("));
        keys.computeIfAbsent(
                row.getString("INDEX_NAME"), name -> new TableKey(new ArrayList<>(), filter))
            .parts
            .add(isVerbatim ? part : quote + part.replace(quote, quote + quote) + quote);
      }
    }
    // the driver does not show the expressions of MySQL
    return keys.values().stream().filter(key -> !key.parts.contains("")).toList();
  }

  boolean covers(String column) {
    return parts.stream().anyMatch(part -> Sql.mayName(part, column));
  }

  /** Whether it compares the result of a function of a column, such as {@code lower(email)}. */
  boolean computesWith(String column) {
    return parts.stream().anyMatch(part -> part.contains("(") && Sql.mayName(part, column));
  }

  /** The parts that do not depend on a column. */
  List<String> without(String column) {
    return parts.stream().filter(part -> !Sql.mayName(part, column)).toList();
  }

  /** The same key with another column instead of a column and its functions. */
  TableKey replacing(String column, String other) {
    return new TableKey(
        parts.stream().map(part -> Sql.mayName(part, column) ? other : part).distinct().toList(),
        filter);
  }

  boolean hasPartsOf(TableKey other) {
    return parts.size() == other.parts.size() && parts.containsAll(other.parts);
  }
}
