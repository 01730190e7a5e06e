package dev.latchkey.reencryption.internal.dialect.ddl;

import dev.latchkey.reencryption.internal.catalog.ColumnShape;
import dev.latchkey.reencryption.internal.catalog.SqlName;
import java.sql.Connection;
import java.util.List;

/** The statements of H2. */
public final class H2Ddl extends Ddl {

  public H2Ddl(Connection connection) {
    super(connection);
  }

  @Override
  List<String> alterColumn(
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
