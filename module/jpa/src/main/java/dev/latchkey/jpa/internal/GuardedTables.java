package dev.latchkey.jpa.internal;

import static java.util.Objects.requireNonNull;

import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.watch.EncryptedColumns;
import dev.latchkey.fields.internal.write.ColumnGuard;
import java.util.IdentityHashMap;
import java.util.List;
import org.hibernate.mapping.PersistentClass;

/** The one {@link ColumnGuard} of each mapped column, which all checks of a factory share. */
final class GuardedTables {

  private final MappedTables tables;
  private final IdentityHashMap<AttributeColumn, ColumnGuard> columns = new IdentityHashMap<>();

  GuardedTables(MappedTables tables, EncryptedColumns.InDatabase database) {
    this.tables = tables;
    tables.stored().forEach(each -> columns.put(each, database.add(each)));
    tables.readable().stream().filter(AttributeColumn::isOfQuery).forEach(database::addQueried);
  }

  List<ColumnGuard> writtenBy(PersistentClass entity) {
    return watched(tables.writtenBy(entity));
  }

  private List<ColumnGuard> watched(List<AttributeColumn> mapped) {
    return mapped.stream().map(each -> requireNonNull(columns.get(each))).toList();
  }
}
