package dev.latchkey.reencryption;

import static dev.latchkey.reencryption.internal.jdbc.JdbcColumnSql.label;

import dev.latchkey.reencryption.TablePass.Member;
import dev.latchkey.reencryption.internal.jdbc.AttributeData;
import dev.latchkey.reencryption.internal.jdbc.Column;
import dev.latchkey.reencryption.internal.jdbc.JdbcColumnSql;
import dev.latchkey.reencryption.internal.jdbc.Pages;
import dev.latchkey.reencryption.internal.jdbc.TablePages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides which later columns join the pass of a column, in a {@link TablePass}. */
final class SharedRows {

  private static final Logger logger = LoggerFactory.getLogger(SharedRows.class);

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
   * Returns the members of a pass, in their order; none if the first part has to go alone.
   *
   * @param own its rows, with the key by which its pass finds them
   * @param finished the later parts that an earlier pass has completed
   */
  <I> List<Member<I>> pass(
      Part<I> first, Rows.OfColumn<I> own, Run<I> run, RunGates gates, Set<Part<?>> finished) {
    Column<I> leader = own.column();
    List<String> key = leader.sql().id().names().stream().map(JdbcColumnSql::label).toList();
    if (!leader.sql().hasKey()
        || key.contains(label(leader.sql().column()))
        || !leader.sql().otherSources().isEmpty()) {
      return List.of();
    }
    List<Member<I>> members = new ArrayList<>();
    members.add(
        new Member<>(
            first,
            own,
            run,
            new TablePages.Source<>(
                leader, own.associatedData(), ofAttributes.contains(first.data())),
            /* indexes= */ List.of(),
            /* earlier= */ List.of()));
    List<Part<?>> all =
        tables.getOrDefault(Table.of(leader), List.of(first)).stream()
            .filter(it -> !finished.contains(it))
            .toList();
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
        try {
          if (members.size() == 1 && !own.writer().leads()) {
            return List.of();
          }
          members.add(member(part, rows.foundBy(leader), indexes, members, gates));
          together.add(part.data());
        } catch (RuntimeException ex) { // its own pass reports that
          logger.debug("The {} get their own pass: {}", rows.what(), ex.getClass().getName());
        }
      }
      open.put(part.data(), sql.column());
      changing.add(label(sql.column()));
    }
    return members.size() == 1 ? List.of() : members;
  }

  private <I> Member<I> member(
      Part<?> part,
      Rows.OfColumn<I> rows,
      List<String> indexes,
      List<Member<I>> earlier,
      RunGates gates) {
    boolean decrypts = part.data().decrypts();
    Rows.OfColumn<I> reviewed = (Rows.OfColumn<I>) gates.reviewed(rows, decrypts);
    return new Member<>(
        part,
        reviewed,
        new Run<>(part.data().reencryptor(), reviewed, /* position= */ null, failure -> {}),
        new TablePages.Source<>(
            rows.column(),
            gates.reviewed(rows, associatedData(rows, indexes), decrypts),
            ofAttributes.contains(part.data())),
        indexes,
        earlier);
  }

  /** An index whose pass is over is not computed again, so the attribute has to check it. */
  private static Pages.AssociatedData associatedData(Rows.OfColumn<?> rows, List<String> computed) {
    return rows.associatedData() instanceof AttributeData data && data.indexes().equals(computed)
        ? data.unchecked()
        : rows.associatedData();
  }
}
