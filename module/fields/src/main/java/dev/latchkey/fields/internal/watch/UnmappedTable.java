package dev.latchkey.fields.internal.watch;

import dev.latchkey.fields.annotation.Normalization;
import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.schema.ColumnNeeds;
import dev.latchkey.fields.internal.schema.TableJudge;
import dev.latchkey.fields.internal.schema.Verdict;
import dev.latchkey.fields.internal.value.NextIndexReencryptor;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.reencryption.internal.jdbc.JdbcColumnSql;
import dev.latchkey.reencryption.internal.jdbc.RegisteredColumn;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The table of a next column that a bean declares, and not an entity.
 *
 * @param known all next columns so far, since others of the same table can share its keys
 */
record UnmappedTable(RegisteredColumn next, Supplier<List<RegisteredColumn>> known)
    implements WatchedTable {

  @Override
  public Verdict judge(Connection connection) throws SQLException {
    return TableJudge.nextColumns(
        Stream.concat(known.get().stream().filter(this::isInTable), Stream.of(next))
            .map(UnmappedTable::needs)
            .distinct()
            .toList(),
        connection);
  }

  private boolean isInTable(RegisteredColumn other) {
    return other.direct().route().dataSource().equals(next.direct().route().dataSource())
        && other.direct().sql().table().equals(next.direct().sql().table());
  }

  /**
   * Describes the needs of a next column. Only the names and the keyset matter for the keys of a
   * next column.
   */
  private static ColumnNeeds needs(RegisteredColumn next) {
    JdbcColumnSql<?> sql = next.direct().sql();
    String first = ((NextIndexReencryptor) next.reencryptor()).indexColumn();
    return new ColumnNeeds(
        sql.table() + "." + sql.source(),
        sql.table(),
        sql.source(),
        StoredForm.BYTES,
        StoredForm.LEAST_OVERHEAD,
        /* isEncrypting= */ true,
        AttributeColumn.Mapping.PLAIN,
        List.of(),
        List.of(),
        new ColumnNeeds.Index(
            first,
            sql.column(),
            next.keyset(),
            Normalization.UNICODE,
            /* statesNormalization= */ false,
            /* isOfText= */ false,
            List.of()),
        /* decimal= */ null);
  }

  @Override
  public String toString() {
    return next.what();
  }

  @Override
  public boolean isKnownToCommand() {
    return false;
  }
}
