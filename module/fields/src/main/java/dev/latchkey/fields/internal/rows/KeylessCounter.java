package dev.latchkey.fields.internal.rows;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.mapping.AttributeDescription;
import dev.latchkey.fields.internal.mapping.ColumnDefinition;
import dev.latchkey.fields.internal.value.StoredForm;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import javax.sql.DataSource;

/** The column of an attribute in the database, as far as it can be examined without keys. */
public record KeylessCounter(AttributeDescription attribute, DataSource database) {

  /**
   * The rows that are not null.
   *
   * @param foreign those that look encrypted, but not with a key of the keyset
   */
  public record Counts(long plain, long encrypted, long foreign) {}

  /** Counts as encrypted what begins as a ciphertext does. */
  public Counts count() throws SQLException {
    try (Connection connection = database.getConnection()) {
      return count(attribute.qualifiedTable(), find(connection), connection);
    }
  }

  /** Counts the rows of a copy of the column in another table; empty if there is no such column. */
  public Optional<Counts> countIn(String table) throws SQLException {
    try (Connection connection = database.getConnection()) {
      ColumnDefinition copy =
          ColumnDefinition.find(connection, table, attribute.column()).orElse(null);
      return copy == null ? Optional.empty() : Optional.of(count(table, copy, connection));
    }
  }

  private Counts count(String table, ColumnDefinition column, Connection connection)
      throws SQLException {
    long all = select(table, "1 = 1", connection);
    long encrypted =
        column.stores(attribute.form()) ? select(table, isCiphertext(), connection) : 0;
    return new Counts(all - encrypted, encrypted, 0);
  }

  public ColumnDefinition find(Connection connection) throws SQLException {
    return ColumnDefinition.find(connection, attribute.qualifiedTable(), attribute.column())
        .orElseThrow(
            () ->
                new LatchkeyException(
                    "There is no column %s".formatted(attribute),
                    "Create the table, and run the command again. If the application has a"
                        + " naming strategy of its own, run its jar with"
                        + " --latchkey.action=reencrypt instead."));
  }

  /**
   * Returns the SQL condition for an encrypted value. In bytes, a ciphertext begins with 1, the
   * version of Tink's prefix.
   */
  private String isCiphertext() {
    return attribute.form() == StoredForm.TEXT
        ? "(substring(%s from 1 for %s) = '%s')"
            .formatted(attribute.column(), StoredForm.MARKER.length(), StoredForm.MARKER)
        : "(octet_length(%1$s) >= %2$s and substring(%1$s from 1 for 1) = '\u0001')"
            .formatted(attribute.column(), StoredForm.LEAST_OVERHEAD);
  }

  private long select(String table, String condition, Connection connection) throws SQLException {
    String sql =
        "select count(%s) from %s where %s".formatted(attribute.column(), table, condition);
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(sql)) {
      return result.next() ? result.getLong(1) : 0;
    }
  }
}
