package dev.latchkey.sql.internal.catalog;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Queries of a catalog, and of the metadata that every driver offers. */
public record Queries(Connection connection) {

  private static final Set<String> TABLES = Set.of("TABLE", "BASE TABLE", "PARTITIONED TABLE");

  /** Reads one row; null leaves it out. */
  @FunctionalInterface
  public interface RowMapper<T> {
    @Nullable T map(ResultSet row) throws SQLException;
  }

  public <T> List<T> all(String sql, RowMapper<T> mapper, @Nullable String... parameters)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setString(i + 1, parameters[i]);
      }
      return read(statement.executeQuery(), mapper);
    }
  }

  public <T> @Nullable T first(String sql, RowMapper<T> mapper, @Nullable String... parameters)
      throws SQLException {
    List<T> rows = all(sql, mapper, parameters);
    return rows.isEmpty() ? null : rows.get(0);
  }

  /** The first column of the first row. */
  public @Nullable String text(String sql, @Nullable String... parameters) throws SQLException {
    return first(sql, row -> row.getString(1), parameters);
  }

  public boolean exists(String sql, @Nullable String... parameters) throws SQLException {
    return !all(sql, row -> true, parameters).isEmpty();
  }

  static <T> List<T> read(ResultSet result, RowMapper<T> mapper) throws SQLException {
    List<T> rows = new ArrayList<>();
    try (result) {
      while (result.next()) {
        T row = mapper.map(result);
        if (row != null) {
          rows.add(row);
        }
      }
    }
    return rows;
  }

  /** Returns the function that the database applies to names that are not quoted. */
  UnaryOperator<String> folding() throws SQLException {
    DatabaseMetaData database = connection.getMetaData();
    if (database.storesUpperCaseIdentifiers()) {
      return name -> name.toUpperCase(Locale.ROOT);
    }
    return database.storesLowerCaseIdentifiers()
        ? name -> name.toLowerCase(Locale.ROOT)
        : UnaryOperator.identity();
  }

  /** The driver takes names for patterns, in which an underscore matches any character. */
  List<Relation> tables(@Nullable String catalog, @Nullable String schema, String name)
      throws SQLException {
    return read(connection.getMetaData().getTables(catalog, schema, name, null), Queries::relation)
        .stream()
        .filter(it -> name.equalsIgnoreCase(it.name()))
        .filter(it -> schema == null || schema.equalsIgnoreCase(it.schema()))
        .toList();
  }

  /** A name that refers to an object from every schema. */
  SqlName qualified(Relation table) throws SQLException {
    return SqlName.quoted(
        connection.getMetaData().getIdentifierQuoteString().charAt(0),
        table.schema() == null ? table.catalog() : table.schema(),
        table.name());
  }

  static Relation relation(ResultSet row) throws SQLException {
    Relation table =
        Relation.table(
            row.getString("TABLE_CAT"), row.getString("TABLE_SCHEM"), row.getString("TABLE_NAME"));
    String type = row.getString("TABLE_TYPE");
    return switch (type) {
      case "VIEW" -> table.asView(/* query= */ null, /* reader= */ null);
      case "SYNONYM", "ALIAS" -> table.asSynonym(null);
      default ->
          TABLES.contains(type)
              ? table
              : table.asOther("of the type " + type.toLowerCase(Locale.ROOT));
    };
  }

  boolean hasDefault(Location column) throws SQLException {
    return defaults(column.table()).entrySet().stream()
        .anyMatch(
            each -> each.getKey().equalsIgnoreCase(column.name()) && each.getValue().isPresent());
  }

  /** Returns the columns of a table, each with the text of its default unless that is null. */
  Map<String, Optional<String>> defaults(Relation table) throws SQLException {
    Map<String, Optional<String>> columns = new LinkedHashMap<>();
    read(
            connection.getMetaData().getColumns(table.catalog(), table.schema(), table.name(), "%"),
            row -> {
              // in the order of the result, since a driver may stream the default
              boolean isMeant = table.name().equals(row.getString("TABLE_NAME"));
              String name = row.getString("COLUMN_NAME");
              Optional<String> value =
                  Optional.ofNullable(row.getString("COLUMN_DEF"))
                      .filter(it -> !it.matches("(?i)[\\s(]*null[\\s)]*"));
              return isMeant ? Map.entry(name, value) : null;
            })
        .forEach(each -> columns.put(each.getKey(), each.getValue()));
    return columns;
  }

  /** A driver does not show whether an index belongs to a constraint, so none is replaceable. */
  List<TableIndex> indexes(Relation table, SqlName name) throws SQLException {
    DatabaseMetaData database = connection.getMetaData();
    char quote = database.getIdentifierQuoteString().charAt(0);
    return TableIndex.joined(
        read(
            database.getIndexInfo(
                table.catalog(),
                table.schema(),
                table.name(),
                /* unique= */ false,
                /* approximate= */ true),
            row -> {
              String column = row.getString("COLUMN_NAME");
              return column == null
                  ? null
                  : new TableIndex(
                      row.getString("INDEX_NAME"),
                      name,
                      row.getBoolean("NON_UNIQUE")
                          ? TableIndex.Kind.INDEX
                          : TableIndex.Kind.UNIQUE_INDEX,
                      List.of(TableIndex.Part.of(SqlText.quoted(column, quote))),
                      Optional.ofNullable(row.getString("FILTER_CONDITION"))
                          .filter(it -> !it.isEmpty())
                          .orElse(null),
                      TableIndex.Options.NONE,
                      TableIndex.State.FIXED);
            }));
  }

  List<String> primaryKey(Relation table) throws SQLException {
    return read(
            connection.getMetaData().getPrimaryKeys(table.catalog(), table.schema(), table.name()),
            row -> Map.entry(row.getInt("KEY_SEQ"), quoted(row.getString("COLUMN_NAME"))))
        .stream()
        .sorted(Map.Entry.comparingByKey())
        .map(each -> each.getValue().toString())
        .toList();
  }

  List<ForeignKey> foreignKeys(Location column) throws SQLException {
    DatabaseMetaData database = connection.getMetaData();
    Relation table = column.table();
    List<ForeignKey> keys =
        read(
            database.getExportedKeys(table.catalog(), table.schema(), table.name()),
            row ->
                column.name().equalsIgnoreCase(row.getString("PKCOLUMN_NAME"))
                    ? foreignKey(row, true)
                    : null);
    keys.addAll(
        read(
            database.getImportedKeys(table.catalog(), table.schema(), table.name()),
            row ->
                column.name().equalsIgnoreCase(row.getString("FKCOLUMN_NAME"))
                    ? foreignKey(row, false)
                    : null));
    return keys;
  }

  private ForeignKey foreignKey(ResultSet row, boolean isIncoming) throws SQLException {
    Relation table =
        Relation.table(
            row.getString("FKTABLE_CAT"),
            row.getString("FKTABLE_SCHEM"),
            row.getString("FKTABLE_NAME"));
    return new ForeignKey(
        String.valueOf(row.getString("FK_NAME")),
        portable(table),
        isIncoming,
        row.getInt("UPDATE_RULE") == DatabaseMetaData.importedKeyCascade,
        Stream.concat(
                action("on delete", row.getInt("DELETE_RULE")),
                action("on update", row.getInt("UPDATE_RULE")))
            .toList());
  }

  private static Stream<String> action(String event, int rule) {
    return switch (rule) {
      case DatabaseMetaData.importedKeyCascade -> Stream.of(event + " cascade");
      case DatabaseMetaData.importedKeySetNull -> Stream.of(event + " set null");
      case DatabaseMetaData.importedKeySetDefault -> Stream.of(event + " set default");
      default -> Stream.empty();
    };
  }

  /** A name without the current schema, which may differ wherever else a migration runs. */
  public SqlName portable(Relation table) throws SQLException {
    String current = Optional.ofNullable(connection.getSchema()).orElse(connection.getCatalog());
    return Objects.equals(current, table.schema() == null ? table.catalog() : table.schema())
        ? quoted(table.name())
        : qualified(table);
  }

  SqlName quoted(String name) throws SQLException {
    return SqlName.quoted(connection.getMetaData().getIdentifierQuoteString().charAt(0), name);
  }

  /** Runs a statement without a result. */
  public void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
