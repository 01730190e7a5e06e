package dev.latchkey.sql.internal.dialect;

import static java.util.stream.Collectors.joining;

import dev.latchkey.sql.internal.catalog.ColumnShape;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.SqlText;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.ddl.Ddl;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The statements of SQL Server, as its documentation describes them. No test runs them. */
final class SqlServerDdl extends Ddl {

  SqlServerDdl(Connection connection) {
    super(connection);
  }

  /** A default prevents a change of the type. */
  @Override
  protected List<String> alterColumn(
      SqlName table, SqlName column, ColumnShape shape, boolean isText, long size)
      throws SQLException {
    String type =
        "%s(%s)"
            .formatted(isText ? "nvarchar" : "varbinary", size > LONGEST_VARCHAR ? "max" : size);
    String alter = "alter table %s alter column %s ".formatted(table, column);
    List<String> statements = new ArrayList<>();
    if (shape.hasDefault()) {
      statements.add(dropDefault(table, column, shape));
    }
    // the implicit conversion to text drops digits and seconds of these types
    switch (shape.type().toLowerCase(Locale.ROOT)) {
      case "money", "smallmoney" -> statements.add(alter + "decimal(19, 4)" + shape.rest());
      case "datetime", "smalldatetime" -> statements.add(alter + "datetime2(3)" + shape.rest());
      case "float", "real" -> statements.add(copyAsText(table, column));
      default -> {}
    }
    statements.add(alter + type + shape.rest());
    return statements;
  }

  /** Style 3 has all 17 digits. The update is compiled only once its column exists. */
  private static String copyAsText(SqlName table, SqlName column) {
    String update =
        "update %s set latchkey_new = convert(nvarchar(255), %s, 3)".formatted(table, column);
    return ("begin try begin transaction; alter table %1$s add latchkey_new nvarchar(255);"
            + " exec(%3$s); alter table %1$s drop column %2$s; exec sp_rename %4$s, %5$s, 'COLUMN';"
            + " commit; end try begin catch if @@trancount > 0 rollback; throw; end catch")
        .formatted(
            table,
            column,
            SqlText.quoted(update, '\''),
            SqlText.quoted(table + ".latchkey_new", '\''),
            SqlText.quoted(column.name(), '\''));
  }

  @Override
  public String dropDefault(SqlName table, SqlName column, ColumnShape shape) throws SQLException {
    String constraint =
        queries.text(
            "select quotename(object_name(default_object_id)) from sys.columns"
                + " where name = ? and object_id = object_id(?)",
            column.name(),
            table.text());
    return "alter table %s drop constraint %s"
        .formatted(table, constraint == null ? "<its default>" : constraint);
  }

  /** Nulls are equal in a unique index. */
  @Override
  public TableIndex allowingNulls(TableIndex key, List<SqlName> columns) {
    return key.where(
        Stream.concat(
                Stream.ofNullable(key.filter()),
                columns.stream().map(each -> each + " is not null"))
            .collect(joining(" and ")));
  }
}
