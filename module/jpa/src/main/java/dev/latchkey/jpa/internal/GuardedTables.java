package dev.latchkey.jpa.internal;

import static java.util.Objects.requireNonNull;

import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.write.ColumnGuard;
import dev.latchkey.fields.internal.write.WriteChecks;
import java.util.IdentityHashMap;
import java.util.List;
import javax.sql.DataSource;
import org.hibernate.mapping.PersistentClass;

/** The one {@link ColumnGuard} of each mapped column, which all checks of a factory share. */
final class GuardedTables {

  private final MappedTables tables;
  private final IdentityHashMap<AttributeColumn, ColumnGuard> columns = new IdentityHashMap<>();

  GuardedTables(MappedTables tables, DataSource database, WriteChecks checks) {
    this.tables = tables;
    tables.stored().forEach(each -> columns.put(each, new ColumnGuard(each, database, checks)));
  }

  List<ColumnGuard> all() {
    return watched(tables.stored());
  }

  List<ColumnGuard> writtenBy(PersistentClass entity) {
    return watched(tables.writtenBy(entity));
  }

  private List<ColumnGuard> watched(List<AttributeColumn> mapped) {
    return mapped.stream().map(each -> requireNonNull(columns.get(each))).toList();
  }
}
