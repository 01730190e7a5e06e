package dev.latchkey.reencryption;

import dev.latchkey.internal.Printable;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.rotation.internal.data.KeySearch;
import dev.latchkey.key.rotation.internal.data.KeySearch.DueKey;
import dev.latchkey.key.rotation.internal.plan.Step.Block;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.reencryption.internal.UnsearchedTables;
import dev.latchkey.reencryption.internal.jdbc.TableSearch;
import dev.latchkey.sql.internal.catalog.BlindSpot;
import dev.latchkey.sql.internal.catalog.Relation;
import dev.latchkey.sql.internal.catalog.StoredTables;
import dev.latchkey.sql.internal.dialect.Dialects;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * One search through all tables on some routes. Several routes may lead to a table, which is read
 * once if a route sees all its rows, and once for each tenant otherwise.
 */
final class SearchPass {

  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

  private final List<DueKey> wanted;
  private final UnsearchedTables unsearched;
  private final Set<String> declared;
  private final Set<Table> refusing;
  private final Consumer<String> progress;

  private final Map<DueKey, Block> refusals = new HashMap<>();
  private final Set<Table> complete = new HashSet<>();
  private final Set<Table> byTenant = new HashSet<>();
  private final Set<Table> unread = new HashSet<>();
  private final Map<Table, BlindSpot> hidden = new LinkedHashMap<>();
  private long shownAt = System.nanoTime() - PROGRESS_INTERVAL.toNanos();

  /** A table in one of the databases. */
  record Table(String place, Relation relation) {
    @Override
    public String toString() {
      return Printable.name(relation);
    }
  }

  private record Visit(Route route, Table table, boolean hasRole) {}

  /**
   * Prepares a search.
   *
   * @param declared the names of the tables that have declared columns, in lowercase
   * @param refusing the tables that have refused earlier searches; receives those of this search
   */
  SearchPass(
      List<DueKey> keys,
      UnsearchedTables unsearched,
      Set<String> declared,
      Set<Table> refusing,
      Consumer<String> progress) {
    this.wanted = new ArrayList<>(keys);
    this.unsearched = unsearched;
    this.declared = declared;
    this.refusing = refusing;
    this.progress = progress;
  }

  KeySearch.Result through(Set<Route> routes) throws SQLException {
    List<Visit> visits = new ArrayList<>();
    for (Route route : routes) {
      visits.addAll(visitsOf(route));
    }
    visits.sort(
        Comparator.comparing((Visit it) -> !refusing.contains(it.table))
            .thenComparing(it -> it.route.tenant() == null)); // a policy may fail without a tenant
    Set<Table> begun = new HashSet<>();
    Map<Table, Integer> last = new HashMap<>();
    for (int i = 0; i < visits.size(); i++) {
      last.put(visits.get(i).table, i);
    }
    for (int i = 0; i < visits.size() && !wanted.isEmpty(); i++) {
      Visit visit = visits.get(i);
      begun.add(visit.table);
      search(visit, "table %s of %s".formatted(begun.size(), last.size()));
      if (last.getOrDefault(visit.table, i) == i) {
        conclude(visit.table);
      }
    }
    Set<String> names = new TreeSet<>();
    unread.forEach(table -> names.add(table.toString()));
    return new KeySearch.Result(refusals, List.copyOf(names));
  }

  private List<Visit> visitsOf(Route route) throws SQLException {
    String place = route.read(connection -> Dialects.tables(connection).place());
    return route.read(
        connection -> {
          StoredTables catalog = Dialects.tables(connection);
          Set<Relation> tables = new LinkedHashSet<>(catalog.all());
          Set<Relation> ofRoles = catalog.ofRoles();
          tables.addAll(ofRoles);
          return tables.stream()
              .filter(it -> !unsearched.contains(it))
              .map(it -> new Visit(route, new Table(place, it), ofRoles.contains(it)))
              .toList();
        });
  }

  private void search(Visit visit, String position) {
    Table table = visit.table;
    if (complete.contains(table) || (byTenant.contains(table) && visit.route.tenant() == null)) {
      return;
    }
    try {
      show(table, position, 0);
      TableSearch search = TableSearch.of(visit.route, table.relation);
      search
          .find(wanted, rows -> show(table, position, rows))
          .forEach((key, column) -> refuse(key, table, found(key, table, column)));
      BlindSpot spot = search.hidden();
      if (spot != null) {
        hidden.put(table, spot);
      } else if (!search.isDenied()) {
        (search.isByTenant() ? byTenant : complete).add(table);
      } else if (visit.hasRole) {
        hidden.put(
            table,
            new BlindSpot(
                "only another role of the database login can read it",
                "Declare the tenants in a Tenants bean, or let the login read the table."));
      }
    } catch (SQLException | RuntimeException ex) {
      refuseAll(table, DatabaseSearch.causeOf(ex), "Remove the cause of that failure.");
    }
  }

  /** A table that no route has seen whole refuses only if it may belong to a tenant. */
  private void conclude(Table table) {
    if (complete.contains(table) || byTenant.contains(table)) {
      return;
    }
    BlindSpot spot = hidden.get(table);
    if (spot != null && declared.contains(table.relation.name().toLowerCase(Locale.ROOT))) {
      refuseAll(table, spot.cause(), spot.fix());
    } else {
      unread.add(table);
    }
  }

  private static Block found(DueKey key, Table table, String column) {
    return new Block(
        Text.of(
            "column %s of table %s has values that need %s",
            Printable.name(column), table, Text.key(key.id())),
        Remedy.act(
            Text.of(
                "Declare the column in a Reencryption bean and re-encrypt it, or delete those values. %s",
                toLeaveOut(table))));
  }

  private void refuseAll(Table table, String cause, String fix) {
    for (DueKey key : List.copyOf(wanted)) {
      Text finding =
          Text.of("table %s cannot be searched for %s: %s", table, Text.key(key.id()), cause);
      refuse(key, table, new Block(finding, Remedy.act(Text.of("%s %s", fix, toLeaveOut(table)))));
    }
  }

  private static Text toLeaveOut(Table table) {
    return Text.of(
        "Only if none of the table's values has to stay readable, add %s to `%s`.",
        table, UnsearchedTables.PROPERTY);
  }

  private void refuse(DueKey key, Table table, Block reason) {
    refusals.put(key, reason);
    wanted.remove(key);
    refusing.add(table);
  }

  private void show(Table table, String position, long rows) {
    long now = System.nanoTime();
    if (now - shownAt >= PROGRESS_INTERVAL.toNanos()) {
      shownAt = now;
      progress.accept(
          "Searching the database before keys are erased: %s (%s)%s"
              .formatted(
                  table,
                  position,
                  rows == 0 ? "" : ", %s rows so far".formatted(Text.number(rows))));
    }
  }
}
