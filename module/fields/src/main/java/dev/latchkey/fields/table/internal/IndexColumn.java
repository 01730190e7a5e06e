package dev.latchkey.fields.table.internal;

import static java.util.stream.Collectors.joining;

import dev.latchkey.fields.value.internal.StoredForm;
import dev.latchkey.reencryption.internal.catalog.SqlName;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What a database says about the column of a blind index, and the statements that add it. Nothing
 * here needs a key. Names are as SQL has them, with their quotes.
 *
 * @param value the encrypted column
 */
public record IndexColumn(String table, String value, String name) {

  /** The longest name on PostgreSQL, which allows the shortest of the supported databases. */
  private static final int LONGEST_NAME = 63;

  /** Whether the encrypted column exists, and that of the index does not. */
  public boolean isMissing(Connection connection) throws SQLException {
    return ColumnDefinition.find(connection, table, name).isEmpty()
        && ColumnDefinition.find(connection, table, value).isPresent();
  }

  /** Whether the column exists, and no unique constraint or index contains it. */
  public boolean admitsDuplicates(Connection connection) throws SQLException {
    ColumnDefinition live = ColumnDefinition.find(connection, table, name).orElse(null);
    return live != null && !live.entry().isUnique();
  }

  /** Whether the database finds the text of the encrypted column in any case. */
  public boolean valueIgnoresCase(Connection connection) throws SQLException {
    // the result of a union has the collation of its column, and no row is read
    String sql =
        "select 1 from (select %s as text_ from %s where 1 = 0 union all select 'a'%s) probe"
                .formatted(value, table, isOracle(connection) ? " from dual" : "")
            + " where text_ = 'A'";
    try (Statement query = connection.createStatement();
        ResultSet row = query.executeQuery(sql)) {
      return row.next();
    }
  }

  /** Adds the column and a database index that is not unique. */
  public List<String> statementsToAdd(Connection connection) throws SQLException {
    String type =
        product(connection).contains("postgres")
            ? "bytea"
            : "%s(%s)".formatted(isOracle(connection) ? "raw" : "varbinary", StoredForm.INDEX_SIZE);
    return List.of(
        "alter table %s add %s %s".formatted(table, name, type),
        "create index %s on %s (%s)".formatted(nameWith("ix_"), table, name));
  }

  /** Makes columns unique, one of which is the index, once the index of every row is current. */
  public String statementToMakeUnique(List<String> columns, Connection connection)
      throws SQLException {
    // SQL Server allows only one null in a unique index
    boolean needsFilter = product(connection).contains("sql server");
    return statementToMakeUnique(columns, needsFilter ? name + " is not null" : null);
  }

  /**
   * The same for some rows.
   *
   * @param filter which rows the constraint covers; null for all
   */
  public String statementToMakeUnique(List<String> columns, @Nullable String filter) {
    String others =
        columns.stream()
            .filter(each -> !each.equals(name))
            .map(each -> each + "_")
            .collect(joining());
    return "create unique index %s on %s (%s)%s"
        .formatted(
            nameWith("uk_" + others),
            table,
            String.join(", ", columns),
            filter == null ? "" : " where " + filter);
  }

  private String nameWith(String prefix) {
    String whole =
        (prefix + SqlName.of(table).name() + "_" + SqlName.of(name).name()).replaceAll("\\W", "_");
    return whole.length() <= LONGEST_NAME
        ? whole
        : "%s_%08x".formatted(whole.substring(0, LONGEST_NAME - 9), whole.hashCode());
  }

  private static boolean isOracle(Connection connection) throws SQLException {
    return product(connection).contains("oracle");
  }

  private static String product(Connection connection) throws SQLException {
    return connection.getMetaData().getDatabaseProductName().toLowerCase(Locale.ROOT);
  }

  @Override
  public String toString() {
    return table + "." + name;
  }
}
