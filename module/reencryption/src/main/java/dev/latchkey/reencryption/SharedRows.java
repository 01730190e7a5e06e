package dev.latchkey.reencryption;

import static dev.latchkey.reencryption.internal.jdbc.JdbcColumnSql.label;

import dev.latchkey.reencryption.internal.jdbc.AttributeData;
import dev.latchkey.reencryption.internal.jdbc.Column;
import dev.latchkey.reencryption.internal.jdbc.JdbcColumnSql;
import dev.latchkey.reencryption.internal.jdbc.LaterColumn;
import dev.latchkey.reencryption.internal.jdbc.Pages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides which later columns the pass of a column may write in the same statements. */
final class SharedRows {

  private record Table(String name, @Nullable String tenant) {

    static Table of(Column<?> column) {
      return new Table(column.sql().table(), column.route().tenant());
    }
  }

  private final Map<Table, List<Part<?>>> tables = new HashMap<>();

  /** Encrypted attributes, and the indexes that they wait for. */
  private final Set<Reencryption<?>> ofAttributes = new HashSet<>();

  SharedRows(List<Part<?>> parts) {
    for (Part<?> part : parts) {
      if (part.rows() instanceof Rows.OfColumn<?> rows) {
        tables.computeIfAbsent(Table.of(rows.column()), key -> new ArrayList<>()).add(part);
        if (part.data().isAttribute()) {
          part.data().inOrder().forEach(ofAttributes::add);
        }
      }
    }
  }

  /** Returns all parts with the table and tenant of a part; none if it is not a column. */
  List<Part<?>> inTableOf(Part<?> part) {
    return part.rows() instanceof Rows.OfColumn<?> rows
        ? tables.getOrDefault(Table.of(rows.column()), List.of(part))
        : List.of();
  }

  /**
   * Returns the later parts that go along with a part, in their order.
   *
   * @param leader its column, with the key by which its pass finds rows
   */
  <I> Map<Part<?>, LaterColumn<I>> after(Part<I> first, Column<I> leader, RunGates gates) {
    Map<Part<?>, LaterColumn<I>> later = new LinkedHashMap<>();
    List<String> key = leader.sql().id().names().stream().map(JdbcColumnSql::label).toList();
    if (!leader.sql().hasKey() || key.contains(label(leader.sql().column()))) {
      return later;
    }
    List<Part<?>> all = tables.getOrDefault(Table.of(leader), List.of(first));
    Map<Reencryption<?>, String> open = new HashMap<>(Map.of(first.data(), leader.sql().column()));
    Set<String> changing = new HashSet<>(Set.of(label(leader.sql().column())));
    Set<Reencryption<?>> together = new HashSet<>(Set.of(first.data()));
    for (Part<?> part : all.subList(all.indexOf(first) + 1, all.size())) {
      Rows.OfColumn<?> rows = (Rows.OfColumn<?>) part.rows();
      JdbcColumnSql<?> sql = rows.column().sql();
      List<Reencryption<?>> awaited = part.data().inOrder().filter(open::containsKey).toList();
      List<String> indexes = awaited.stream().map(open::get).toList();
      if (first.data().sharesRowsWith(part.data())
          && !key.contains(label(sql.column()))
          && !changing.contains(label(sql.column()))
          // an application's "after" promises that the other data is complete
          && (ofAttributes.contains(part.data()) || part.data().inOrder().count() == 1)
          && together.containsAll(awaited)
          // a column that reads an earlier one has to see its new value
          && sql.selected().stream()
              .allMatch(it -> indexes.contains(it) || !changing.contains(label(it)))) {
        together.add(part.data());
        later.put(
            part,
            new LaterColumn<>(
                leader,
                rows.column(),
                rows.routed(part.data().reencryptor()),
                gates.reviewed(rows, associatedData(rows, indexes), part.data().decrypts()),
                ofAttributes.contains(part.data()),
                indexes));
      }
      open.put(part.data(), sql.column());
      changing.add(label(sql.column()));
    }
    return later;
  }

  /** An index whose pass is over is not computed again, so the attribute has to check it. */
  private static Pages.AssociatedData associatedData(Rows.OfColumn<?> rows, List<String> computed) {
    return rows.associatedData() instanceof AttributeData data && data.indexes().equals(computed)
        ? data.unchecked()
        : rows.associatedData();
  }
}
