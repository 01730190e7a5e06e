package dev.latchkey.proof.model;

import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Writes rows, and remembers the values whose transaction has committed. */
final class Ledger {

  /** Few, so that a search has several results. */
  static final List<String> EMAILS = List.of("a@example.com", "b@example.com", "c@example.com");

  private final Map<Table, Map<Long, @Nullable String>> values = new EnumMap<>(Table.class);
  private final Set<Long> written = new HashSet<>();

  private long ids;
  private int writes;

  /** The acknowledged values of a table, by ID. No two tables have the same ID. */
  Map<Long, @Nullable String> of(Table table) {
    return values.computeIfAbsent(table, _ -> new TreeMap<>());
  }

  /** The IDs of the rows that were saved or updated since the last call. */
  Collection<Long> takeWritten() {
    Set<Long> taken = Set.copyOf(written);
    written.clear();
    return taken;
  }

  void save(Instance instance, Table table, int count) {
    List<Row> rows = LongStream.rangeClosed(ids + 1, ids + count).mapToObj(table::newRow).toList();
    ids += count;
    rows.forEach(row -> row.set(next(table, null)));
    instance.sessions().inTransaction(session -> rows.forEach(session::persist));
    rows.forEach(row -> acknowledged(table, row.id(), row.value()));
  }

  void update(Instance instance, Table table, long id) {
    String value = next(table, of(table).get(id));
    instance.sessions().inTransaction(session -> session.find(table.entity, id).set(value));
    acknowledged(table, id, value);
  }

  void delete(Instance instance, Table table, long id) {
    instance.sessions().inTransaction(session -> session.remove(session.find(table.entity, id)));
    of(table).remove(id);
  }

  private void acknowledged(Table table, long id, @Nullable String value) {
    of(table).put(id, value);
    written.add(id);
  }

  /** Never the value before, so that a lost update shows. */
  private @Nullable String next(Table table, @Nullable String before) {
    writes++;
    if (before != null && writes % 7 == 0) {
      return null;
    }
    if (table == Table.INVOICE) {
      return "DE" + writes;
    }
    List<String> others = EMAILS.stream().filter(email -> !email.equals(before)).toList();
    return others.get(writes % others.size());
  }
}
