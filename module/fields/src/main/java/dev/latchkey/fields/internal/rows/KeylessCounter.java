package dev.latchkey.fields.internal.rows;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.mapping.AttributeDescription;
import dev.latchkey.fields.internal.mapping.ColumnDefinition;
import dev.latchkey.fields.internal.value.CiphertextCondition;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.sql.internal.syntax.Filter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;

/** The column of an attribute in the database, as far as it can be examined without keys. */
public record KeylessCounter(AttributeDescription attribute, DataSource database) {

  /**
   * The rows that are not null.
   *
   * @param foreign those that look encrypted, but not with a key of the keyset
   */
  public record Counts(long plain, long encrypted, long foreign) {

    public long total() {
      return plain + encrypted + foreign;
    }
  }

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
    Filter isCiphertext =
        column.stores(attribute.form())
            ? CiphertextCondition.of(attribute.column(), attribute.form(), column.entry().syntax())
            : Filter.of("1 = 0");
    String sql =
        "select count(%1$s), count(case when %1$s is not null%2$s then 1 end) from %3$s"
            .formatted(attribute.column(), isCiphertext.appended(), table);
    List<Counts> counts = new ArrayList<>();
    new RowQueries(connection)
        .first(
            sql,
            isCiphertext.parameters(),
            1,
            /* seconds= */ 0,
            row -> counts.add(new Counts(row.getLong(1) - row.getLong(2), row.getLong(2), 0)));
    return counts.get(0);
  }

  /** Whether the table has a column that stores this form. */
  public boolean hasColumn(String name, StoredForm form) throws SQLException {
    try (Connection connection = database.getConnection()) {
      return ColumnDefinition.find(connection, attribute.qualifiedTable(), name)
          .filter(column -> column.stores(form))
          .isPresent();
    }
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
}
