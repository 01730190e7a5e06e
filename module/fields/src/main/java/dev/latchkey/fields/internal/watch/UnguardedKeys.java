package dev.latchkey.fields.internal.watch;

import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.write.ColumnGuard;
import dev.latchkey.fields.internal.write.DuplicateSearch;
import dev.latchkey.fields.internal.write.UnguardedKey;
import dev.latchkey.reencryption.internal.Route;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Knows which unique keys of one table do not guard all rows at the moment. A key misses plaintext
 * rows without an index, rows with the index of another key or normalization, and all rows if it
 * has not moved to the index. Sends no query, but may wait briefly for the first probe.
 */
public final class UnguardedKeys {

  private final GuardedTable table;
  private final DataSource database;
  private final Supplier<KnownRows> rows;
  private final Function<AttributeColumn, IndexCoverage.Index> indexes;

  UnguardedKeys(
      GuardedTable table,
      DataSource database,
      Supplier<KnownRows> rows,
      Function<AttributeColumn, IndexCoverage.Index> indexes) {
    this.table = table;
    this.database = database;
    this.rows = rows;
    this.indexes = indexes;
  }

  public String table() {
    return table.name();
  }

  /** Returns the columns that have a blind index. */
  public List<AttributeColumn> indexed() {
    return table.columns().stream()
        .map(ColumnGuard::column)
        .filter(it -> it.index() != null)
        .toList();
  }

  /**
   * Returns the keys for which a write has to look for a duplicate; none in a healthy table.
   *
   * @param tenant whose own tables are written; null if all tenants share them
   */
  public List<UnguardedKey> now(@Nullable String tenant) {
    TableProblems tables = rows.get().tables();
    UniqueKeys keys = tables.keysOf(table, tenant);
    if (keys == null
        && indexed().stream().anyMatch(it -> hasPlaintext(it, tenant) || hasOtherIndexes(it))) {
      keys = tables.awaitKeysOf(table, Route.toTenant(database, tenant));
    }
    List<UnguardedKey> unguarded = new ArrayList<>();
    for (DuplicateSearch each : keys == null ? List.<DuplicateSearch>of() : keys.searches()) {
      if (each.rule().isDecidable() && !guardsPlaintext(each)) {
        List<AttributeColumn> withPlaintext =
            each.columns().stream().filter(it -> hasPlaintext(it, tenant)).toList();
        if (!withPlaintext.isEmpty()
            || !each.rule().hasMoved()
            || each.columns().stream().anyMatch(this::hasOtherIndexes)) {
          unguarded.add(new UnguardedKey(each, withPlaintext));
        }
      }
    }
    return unguarded;
  }

  /** A key that has not moved still works while all of its columns are written as plaintext. */
  private static boolean guardsPlaintext(DuplicateSearch key) {
    return !key.rule().hasMoved()
        && key.columns().stream().allMatch(it -> it.declared().cipher().writesPlaintext());
  }

  private boolean hasPlaintext(AttributeColumn column, @Nullable String tenant) {
    return column.declared().cipher().acceptsPlaintext()
        && rows.get().mayLackPlaintextRows(indexes.apply(column), tenant);
  }

  private boolean hasOtherIndexes(AttributeColumn column) {
    AttributeColumn.Index index = column.index();
    return index != null
        && (index.hasFormerNormalization() || rows.get().hasOtherKeys(indexes.apply(column)));
  }
}
