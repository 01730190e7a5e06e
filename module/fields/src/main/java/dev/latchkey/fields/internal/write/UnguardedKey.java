package dev.latchkey.fields.internal.write;

import dev.latchkey.fields.internal.mapping.AttributeColumn;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * A unique key that does not guard all rows at the moment, so that a write has to look for a
 * duplicate itself. An {@link SQLException} means that the connection or transaction has failed.
 *
 * @param withPlaintext those of its columns that may have plaintext rows without an index
 * @param withGaps those of its columns whose encrypted rows may have the index of an unusable key
 */
public record UnguardedKey(
    DuplicateSearch search, List<AttributeColumn> withPlaintext, List<AttributeColumn> withGaps) {

  /** Returns whether the key would reject a pending row, if every row had its current index. */
  public boolean rejects(PendingRow row, Connection connection) throws SQLException {
    return search.finds(row, this, connection);
  }

  /** Returns the same for the rows to which a bulk statement has written a value. */
  public boolean rejectsWritten(Object value, AttributeColumn column, Connection connection)
      throws SQLException {
    return search.columns().equals(List.of(column))
        && search.findsWritten(value, column, this, connection);
  }

  public String name() {
    return search.rule().name();
  }

  /** Returns the error that the database would report. */
  public SQLException violation(Connection connection) throws SQLException {
    return search.violation(connection);
  }
}
