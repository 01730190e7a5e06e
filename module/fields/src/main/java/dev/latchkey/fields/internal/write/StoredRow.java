package dev.latchkey.fields.internal.write;

import static java.util.Objects.requireNonNull;

import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.sql.internal.catalog.SqlName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A row to which a bulk statement has written a value. The table has its other columns. */
record StoredRow(ReadBack.Key key, String column, Object value) implements PendingRow {

  /** Finds the rows that have the current index of a value. */
  static List<StoredRow> with(Object value, AttributeColumn column, Connection connection)
      throws SQLException {
    AttributeColumn.Index index = requireNonNull(column.index());
    List<StoredRow> rows = new ArrayList<>();
    try (PreparedStatement query =
        connection.prepareStatement(
            "select %s from %s where %s = ?"
                .formatted(String.join(", ", column.id()), column.table(), index.name()))) {
      query.setBytes(1, index.index().toStore(value));
      try (ResultSet row = query.executeQuery()) {
        while (row.next()) {
          rows.add(new StoredRow(key(column.id(), row), SqlName.of(column.name()).name(), value));
        }
      }
    }
    return rows;
  }

  private static ReadBack.Key key(List<String> columns, ResultSet row) throws SQLException {
    List<@Nullable Object> values = new ArrayList<>();
    for (int i = 1; i <= columns.size(); i++) {
      values.add(row.getObject(i));
    }
    return new ReadBack.Key(
        columns, values, (query, position, part, value) -> query.setObject(position, value));
  }

  @Override
  public boolean isNew() {
    return false;
  }

  @Override
  public Optional<ReadBack.Key> id() {
    return Optional.of(key);
  }

  @Override
  public boolean changes(Predicate<String> columns) {
    return columns.test(column);
  }

  @Override
  public Optional<Object> plaintext(String name) {
    return name.equals(column) ? Optional.of(value) : Optional.empty();
  }

  @Override
  public Optional<Term> written(String name) {
    return Optional.empty();
  }
}
