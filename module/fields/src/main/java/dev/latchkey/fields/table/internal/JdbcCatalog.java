package dev.latchkey.fields.table.internal;

import dev.latchkey.fields.table.internal.ColumnShape.Kind;
import dev.latchkey.fields.value.internal.StoredForm;
import dev.latchkey.reencryption.internal.catalog.Dialect;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.springframework.util.StringUtils;

/**
 * A column of any other database, as its driver describes it. Check constraints are known for H2.
 */
record JdbcCatalog(Connection connection, Dialect dialect, String table, String column)
    implements Catalog {

  /** What all of them allow. */
  private static final long LONGEST_VARCHAR = 4_000;

  private static final String H2_CHECKS =
      """
      select c.check_clause, c.constraint_name
      from information_schema.check_constraints c
      join information_schema.constraint_column_usage u
        on u.constraint_schema = c.constraint_schema and u.constraint_name = c.constraint_name
      where u.table_schema = ? and u.table_name = ?
      group by c.check_clause, c.constraint_name
      having every(u.column_name = ?)
      """;

  /** The column as the database's own catalog names it. */
  private record Described(String schema, String table, String column, ColumnShape shape) {}

  @Override
  public Optional<ColumnShape> shape() throws SQLException {
    return describe().map(Described::shape);
  }

  @Override
  public Optional<Location> location() throws SQLException {
    return describe()
        .filter(it -> StringUtils.hasLength(it.table))
        .map(it -> new Location(null, it.schema, it.table, it.column));
  }

  private Optional<Described> describe() throws SQLException {
    try (Statement query = connection.createStatement();
        ResultSet none =
            query.executeQuery("select %s from %s where 1 = 0".formatted(column, table))) {
      ResultSetMetaData result = none.getMetaData();
      String type = result.getColumnTypeName(1);
      Kind kind = kind(result.getColumnType(1), type);
      long room = result.getPrecision(1) > 0 ? result.getPrecision(1) : ColumnShape.UNLIMITED;
      boolean isRequired = result.isNullable(1) == ResultSetMetaData.columnNoNulls;
      return Optional.of(
          new Described(
              result.getSchemaName(1),
              result.getTableName(1),
              result.getColumnName(1),
              new ColumnShape(
                  kind, type, room, hasDefault(result), isRequired ? " not null" : "")));
    } catch (SQLException ex) {
      if (String.valueOf(ex.getSQLState()).startsWith("42S")) {
        return Optional.empty();
      }
      throw ex;
    }
  }

  private static Kind kind(int code, String type) {
    if (type.matches("(?is)(uuid|uniqueidentifier|enum).*") && code != Types.ARRAY) {
      return Kind.SCALAR;
    }
    if (type.matches("(?i)json|xml.*")) {
      return Kind.DOCUMENT;
    }
    return switch (code) {
      case Types.CHAR, Types.VARCHAR, Types.LONGVARCHAR, Types.CLOB -> Kind.TEXT;
      case Types.NCHAR, Types.NVARCHAR, Types.LONGNVARCHAR, Types.NCLOB -> Kind.TEXT;
      case Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB -> Kind.BYTES;
      case Types.BINARY -> Kind.PADDED_BYTES;
      case Types.ARRAY -> Kind.ARRAY;
      default -> Kind.SCALAR;
    };
  }

  private boolean hasDefault(ResultSetMetaData result) throws SQLException {
    String name = result.getTableName(1);
    if (name == null || name.isEmpty()) {
      return false;
    }
    try (ResultSet row =
        connection
            .getMetaData()
            .getColumns(null, result.getSchemaName(1), name, result.getColumnName(1))) {
      String value = row.next() ? row.getString("COLUMN_DEF") : null;
      return value != null && !value.equalsIgnoreCase("null");
    }
  }

  @Override
  public List<Check> checks() throws SQLException {
    Optional<Described> described = dialect == Dialect.H2 ? describe() : Optional.empty();
    List<Check> checks = new ArrayList<>();
    if (described.isEmpty()) {
      return checks;
    }
    try (PreparedStatement query = connection.prepareStatement(H2_CHECKS)) {
      query.setString(1, described.get().schema);
      query.setString(2, described.get().table);
      query.setString(3, described.get().column);
      try (ResultSet row = query.executeQuery()) {
        while (row.next()) {
          String name = SqlNames.quoted(row.getString(2), '"');
          checks.add(
              new Check(
                  row.getString(1), "alter table %s drop constraint %s".formatted(table, name)));
        }
      }
    }
    return checks;
  }

  @Override
  public String alter(ColumnShape shape, StoredForm form, long size) {
    boolean isText = form == StoredForm.TEXT;
    boolean isLarge = size > LONGEST_VARCHAR;
    String type = isText ? "varchar" : "varbinary";
    String sized = isLarge ? (isText ? "clob" : "blob") : "%s(%s)".formatted(type, size);
    return switch (dialect) {
      case SQL_SERVER ->
          "alter table %s alter column %s %s(%s)%s"
              .formatted(
                  table, column, isText ? "nvarchar" : type, isLarge ? "max" : size, shape.rest());
      case ORACLE ->
          "alter table %s modify %s %s"
              .formatted(
                  table, column, sized.replace("varchar", "varchar2").replace("varbinary", "raw"));
      case H2 ->
          "alter table %s alter column %s set data type %s%s"
              .formatted(table, column, isLarge ? type : sized, using(shape));
      default -> "alter table %s alter column %s set data type %s".formatted(table, column, sized);
    };
  }

  private String using(ColumnShape shape) {
    return shape.kind() == Kind.ARRAY
        ? " using cast(cast(%s as json) as varchar)".formatted(column)
        : "";
  }
}
