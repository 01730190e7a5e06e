package dev.latchkey.reencryption;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.rotation.KeyReferences;
import dev.latchkey.key.rotation.internal.column.SharedCount;
import dev.latchkey.reencryption.internal.UnsearchedTables;
import dev.latchkey.reencryption.internal.jdbc.Column;
import dev.latchkey.reencryption.internal.jdbc.PrefixCounter;
import dev.latchkey.reencryption.internal.jdbc.TableCounter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One count of a keyset's data, in which the columns of a table share a {@link TableCounter}. */
final class CountsByTable implements SharedCount {

  private final KeysetId keyset;
  private final List<Reencryption<?>> data = new ArrayList<>();
  private final Map<Reencryption<?>, TableCounter> counters;
  private UnsearchedTables unsearched = UnsearchedTables.NONE;
  private @Nullable Row first;

  CountsByTable(KeysetId keyset, List<KeyReferences> sources, List<Long> keys, boolean stopsEarly) {
    this.keyset = keyset;
    for (KeyReferences each : sources) {
      if (each instanceof Reencryption<?> own && own.column().isPresent() && own.covers(keyset)) {
        data.add(own);
      }
    }
    counters =
        byTable(
            data,
            columns ->
                PrefixCounter.together(
                    columns,
                    keys.stream().map(Reencryption::prefixOf).toList(),
                    () -> Reencryption.prefixOf(data.get(0).primaryKeyId()),
                    stopsEarly));
  }

  /** Lets the values of these tables keep no key, although they have the name of a declared one. */
  CountsByTable without(UnsearchedTables tables) {
    unsearched = tables;
    return this;
  }

  /** Returns what counts the rows of a part for a display of progress, and never throws. */
  static Function<Part<?>, OptionalLong> totals(List<Part<?>> parts) {
    Map<Reencryption<?>, TableCounter> counters =
        byTable(
            parts.stream()
                .<Reencryption<?>>map(Part::data)
                .filter(each -> each.column().isPresent())
                .distinct()
                .toList(),
            TableCounter::ofTotals);
    return part -> {
      TableCounter table = counters.get(part.data());
      return table != null && part.rows() instanceof Rows.OfColumn<?> rows
          ? table.totalIfKnown(rows.column())
          : part.rows().totalIfKnown();
    };
  }

  private static Map<Reencryption<?>, TableCounter> byTable(
      List<Reencryption<?>> all, Function<List<Column<?>>, TableCounter> create) {
    Map<Reencryption<?>, TableCounter> counters = new HashMap<>();
    for (Reencryption<?> column : all) {
      if (!counters.containsKey(column)) {
        List<Reencryption<?>> table = all.stream().filter(each -> shareRows(column, each)).toList();
        TableCounter counter =
            create.apply(table.stream().<Column<?>>map(each -> source(each).direct()).toList());
        table.forEach(each -> counters.put(each, counter));
      }
    }
    return counters;
  }

  private static boolean shareRows(Reencryption<?> one, Reencryption<?> other) {
    try {
      return one.equals(other) || source(one).hasRowsOf(source(other));
    } catch (Exception ex) {
      return false; // the tenants are unknown, which the count of each column reports
    }
  }

  private static ColumnSource<?> source(Reencryption<?> column) {
    return column.column().orElseThrow();
  }

  @Override
  public long count(KeyReferences source, long key) {
    TableCounter table = source instanceof Reencryption<?> own ? counters.get(own) : null;
    if (table == null) {
      return source.count(keyset, key);
    }
    long count =
        ((Reencryption<?>) source)
            .count(
                key,
                table,
                data.stream().<ColumnSource<?>>map(CountsByTable::source).toList(),
                unsearched);
    table.stoppedAt().ifPresent(row -> first = found(row, table));
    return count;
  }

  private Row found(TableCounter.Row row, TableCounter table) {
    Reencryption<?> owner =
        data.stream()
            .filter(each -> table.equals(counters.get(each)))
            .filter(each -> source(each).sql().column().equals(row.column().sql().column()))
            .findFirst()
            .orElseThrow();
    return new Row(owner, () -> remains(row, source(owner)));
  }

  private static boolean remains(TableCounter.Row row, ColumnSource<?> source) {
    try {
      return source.columns().stream().anyMatch(it -> it.route().equals(row.column().route()))
          && row.remains().getAsBoolean();
    } catch (Exception ex) {
      return false; // the search that follows reports the cause
    }
  }

  @Override
  public Optional<Row> stoppedAt() {
    return Optional.ofNullable(first);
  }
}
