package dev.latchkey.jpa.internal;

import static java.util.Objects.requireNonNull;

import dev.latchkey.fields.check.internal.WatchedColumn;
import dev.latchkey.fields.internal.WriteChecks;
import dev.latchkey.fields.table.internal.TableColumn;
import java.util.IdentityHashMap;
import java.util.List;
import javax.sql.DataSource;
import org.hibernate.mapping.PersistentClass;

/** The one {@link WatchedColumn} of each mapped column, which all checks of a factory share. */
final class WatchedTables {

  private final MappedTables tables;
  private final IdentityHashMap<TableColumn, WatchedColumn> columns = new IdentityHashMap<>();

  WatchedTables(MappedTables tables, DataSource database, WriteChecks checks) {
    this.tables = tables;
    tables.stored().forEach(each -> columns.put(each, new WatchedColumn(each, database, checks)));
  }

  List<WatchedColumn> all() {
    return watched(tables.stored());
  }

  List<WatchedColumn> writtenBy(PersistentClass entity) {
    return watched(tables.writtenBy(entity));
  }

  private List<WatchedColumn> watched(List<TableColumn> mapped) {
    return mapped.stream().map(each -> requireNonNull(columns.get(each))).toList();
  }
}
