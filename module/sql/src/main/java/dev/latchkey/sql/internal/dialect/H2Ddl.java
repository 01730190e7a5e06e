package dev.latchkey.sql.internal.dialect;

import dev.latchkey.sql.internal.catalog.ColumnShape;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.ddl.Ddl;
import java.sql.Connection;
import java.util.List;

/** The statements of H2. */
final class H2Ddl extends Ddl {

  H2Ddl(Connection connection) {
    super(connection);
  }

  @Override
  protected List<String> alterColumn(
      SqlName table, SqlName column, ColumnShape shape, boolean isText, long size) {
    return List.of(
        "alter table %s alter column %s set data type %s%s%s"
            .formatted(
                table,
                column,
                isText ? "varchar" : "varbinary",
                size > LONGEST_VARCHAR ? "" : "(" + size + ")",
                shape.kind() == ColumnShape.Kind.ARRAY
                    ? " using cast(cast(%s as json) as varchar)".formatted(column)
                    : ""));
  }
}
