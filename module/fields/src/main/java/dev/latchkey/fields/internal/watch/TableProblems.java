package dev.latchkey.fields.internal.watch;

import dev.latchkey.fields.internal.schema.ColumnNeeds;
import dev.latchkey.fields.internal.schema.UniqueRule;
import dev.latchkey.fields.internal.schema.Verdict;
import dev.latchkey.internal.Inspectable;
import dev.latchkey.internal.Printable;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemSource;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.reencryption.internal.jdbc.RegisteredColumn;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * Presents the findings for tables in the log and in the list of problems. A table with a problem
 * is judged again in the background, so that running its statements needs no restart. A table with
 * a next column is judged for each tenant.
 */
public final class TableProblems implements ProblemSource, Inspectable, AutoCloseable {

  private static final Logger logger = LoggerFactory.getLogger(TableProblems.class);

  private static final Duration INTERVAL = Duration.ofMinutes(1);

  private static final Duration ROUTINE_INTERVAL = Duration.ofHours(1);

  /** A table of one tenant, or as its data source shows it without a tenant. */
  private record Place(WatchedTable table, @Nullable String tenant) {}

  private record Judged(Route route, List<String> findings, List<Problem> problems) {}

  private final Map<GuardedTable, DataSource> mapped = new ConcurrentHashMap<>();
  private final Map<GuardedTable, DataSource> skipped = new ConcurrentHashMap<>();
  private final Map<Place, Judged> tables = new ConcurrentHashMap<>();
  private final List<RegisteredColumn> watched = new CopyOnWriteArrayList<>();
  private final Map<RegisteredColumn, UnmappedTable> unmapped = new ConcurrentHashMap<>();
  private final Set<Place> queued = ConcurrentHashMap.newKeySet();
  private final Map<Place, List<ColumnNeeds>> unique = new ConcurrentHashMap<>();
  private final Map<Place, UniqueKeys> keys = new ConcurrentHashMap<>();
  private final Map<Place, ProbeAttempts> awaited = new ConcurrentHashMap<>();

  /** The declared tenant whose keys apply to writes of an unknown tenant. */
  private final Map<Place, Place> standIns = new ConcurrentHashMap<>();

  private final Consumer<List<Problem>> atStartup;
  private final Object judging = new Object();
  private final TableAdvice advice;
  private @Nullable ScheduledThreadPoolExecutor timer;
  private boolean isClosed;

  /** Takes what receives the problems that startup finds. */
  TableProblems(TableAdvice advice, Consumer<List<Problem>> atStartup) {
    this.advice = advice;
    this.atStartup = atStartup;
  }

  /** Notes a table, which startup may be unable to reach. */
  void add(GuardedTable table, DataSource database) {
    mapped.put(table, database);
    skipped.put(table, database);
    table
        .columns()
        .forEach(
            each -> each.onOverflow(tenant -> judgeSoon(table, Route.toTenant(database, tenant))));
  }

  /** Judges a table outside of the request that has failed. */
  private synchronized void judgeSoon(WatchedTable table, Route route) {
    startTimer();
    Place place = new Place(table, route.tenant());
    if (timer != null && !isClosed && queued.add(place)) {
      timer.execute(
          () -> {
            queued.remove(place);
            judgeIfReachable(table, route);
          });
    }
  }

  /** Takes the verdict of startup. */
  void present(GuardedTable table, Verdict verdict, DataSource database) {
    skipped.remove(table);
    advice.log(table.name(), verdict);
    keep(table, verdict, Route.to(database));
    atStartup.accept(problems());
  }

  /**
   * Reads the catalog of each tenant now, and lists what is wrong as problems.
   *
   * @return why a step of an index with this next column could admit duplicates, in sentences
   *     without the last full stop
   */
  List<String> obstacles(RegisteredColumn next) {
    List<? extends WatchedTable> candidates = tablesOf(next);
    List<Route> routes;
    try {
      routes = next.parts().get().stream().map(each -> each.column().route()).toList();
    } catch (RuntimeException ex) {
      return unknown(next, ex);
    }

    Set<@Nullable String> tenants = new HashSet<>();
    List<String> reasons = new ArrayList<>();
    for (Route route : routes) {
      tenants.add(route.tenant());
      for (WatchedTable table : candidates) {
        unguarded(next, table, route).forEach(each -> reasons.add(tenantOf(route) + each));
      }
    }
    tables
        .keySet()
        .removeIf(
            each ->
                candidates.contains(each.table)
                    && each.tenant != null
                    && !tenants.contains(each.tenant));
    return reasons.stream().distinct().toList();
  }

  /**
   * Returns the tables that may contain a column. Two databases can have a table of one name. A
   * wrapped data source does not show which it is.
   */
  private List<? extends WatchedTable> tablesOf(RegisteredColumn next) {
    List<GuardedTable> named = mapped.keySet().stream().filter(each -> each.has(next)).toList();
    if (named.isEmpty()) {
      return List.of(unmapped.computeIfAbsent(next, it -> new UnmappedTable(it, () -> watched)));
    }
    List<GuardedTable> same =
        named.stream()
            .filter(each -> next.direct().route().dataSource().equals(mapped.get(each)))
            .toList();
    return same.isEmpty() ? named : same;
  }

  private List<String> unguarded(RegisteredColumn next, WatchedTable table, Route route) {
    try {
      return judge(table, route).unguarded().entrySet().stream()
          .filter(each -> next.direct().sql().column().equals(each.getKey().nextColumn()))
          .flatMap(each -> each.getValue().stream())
          .map(
              reason ->
                  isListed(reason) ? "the table must be altered for the " + next.what() : reason)
          .toList();
    } catch (SQLException | RuntimeException ex) {
      return unknown(next, ex);
    }
  }

  /** Whether a problem of a table has this reason, so that a keyset need not repeat it. */
  private boolean isListed(String reason) {
    return tables.values().stream()
        .flatMap(each -> each.findings.stream())
        .anyMatch(each -> each.contains(reason));
  }

  private static List<String> unknown(RegisteredColumn next, Exception cause) {
    String text =
        "The unique keys for the %s cannot be read (%s)"
            .formatted(next.what(), CheckLoop.cause(cause));
    logger.debug(text, cause);
    return List.of(text);
  }

  private static String tenantOf(Route route) {
    String tenant = route.tenant();
    return tenant == null ? "" : "Tenant %s: ".formatted(Printable.name(tenant));
  }

  /** Judges one table at a time, so that an earlier verdict never replaces a later verdict. */
  private Verdict judge(WatchedTable table, Route route) throws SQLException {
    synchronized (judging) {
      Verdict verdict = route.read(table::judge);
      keep(table, verdict, route);
      return verdict;
    }
  }

  private void keep(WatchedTable table, Verdict verdict, Route route) {
    Verdict urgent = TableAdvice.urgent(verdict);
    List<Problem> problems =
        advice.problems(
            urgent, tenantOf(route), route.tenant() == null && table.isKnownToCommand());
    Place place = new Place(table, route.tenant());
    unique.put(place, verdict.unique());
    List<UniqueRule> rules = verdict.rules();
    if (rules != null && table instanceof GuardedTable guarded) {
      keys.compute(
          place,
          (it, last) -> last != null && last.has(rules) ? last : UniqueKeys.of(guarded, rules));
    }
    if (problems.isEmpty()) {
      tables.remove(place);
    } else {
      tables.put(place, new Judged(route, urgent.texts(), problems));
      startTimer();
    }
  }

  /** Whether the blind index of these values was unique when their table was last judged. */
  boolean isUnique(RegisteredColumn values) {
    return unique.values().stream()
        .flatMap(List::stream)
        .anyMatch(
            each ->
                each.table().equals(values.direct().sql().table())
                    && each.name().equals(values.direct().sql().column()));
  }

  /** Returns whether every write of these values finds its duplicates among plaintext rows. */
  boolean searchesPlaintext(RegisteredColumn values) {
    return keys.values().stream()
        .filter(each -> each.table().equals(values.direct().sql().table()))
        .allMatch(each -> each.searchPlaintextOf(values.direct().sql().column()));
  }

  /** Returns the unique keys of a table; null if it has not been found for this tenant. */
  @Nullable UniqueKeys keysOf(GuardedTable table, @Nullable String tenant) {
    Place place = new Place(table, tenant);
    return keys.get(standIns.getOrDefault(place, place));
  }

  /**
   * Judges a table in the background, waits briefly for that, and returns its unique keys.
   *
   * @param routes where to look for the table, until one of them has it
   */
  @Nullable UniqueKeys awaitKeysOf(
      GuardedTable table, @Nullable String tenant, Supplier<List<Route>> routes) {
    awaited
        .computeIfAbsent(
            new Place(table, tenant),
            it ->
                new ProbeAttempts(
                    () -> findKeys(it, routes.get()), this::execute, Clock.systemUTC()))
        .await(false);
    return keysOf(table, tenant);
  }

  private void findKeys(Place wanted, List<Route> routes) {
    for (Route route : routes) {
      judgeIfReachable(wanted.table, route);
      Place judged = new Place(wanted.table, route.tenant());
      if (keys.containsKey(judged)) {
        standIns.put(wanted, judged);
        return;
      }
    }
  }

  private synchronized void execute(Runnable task) {
    startTimer();
    if (timer != null && !isClosed) {
      timer.execute(task);
    }
  }

  /** Checks a next column in the background from now on. The tenants must be available. */
  synchronized void watch(RegisteredColumn next) {
    watched.add(next);
    startTimer();
    if (timer != null && !isClosed) {
      var _ =
          timer.scheduleWithFixedDelay(
              () -> obstacles(next), 0, ROUTINE_INTERVAL.toSeconds(), TimeUnit.SECONDS);
    }
  }

  private synchronized void startTimer() {
    if (timer == null && !isClosed) {
      CustomizableThreadFactory threads = new CustomizableThreadFactory("latchkey-tables-");
      threads.setDaemon(true);
      timer = new ScheduledThreadPoolExecutor(1, threads);
      var _ =
          timer.scheduleWithFixedDelay(
              this::judgeAgain, INTERVAL.toSeconds(), INTERVAL.toSeconds(), TimeUnit.SECONDS);
    }
  }

  @Override
  public void inspect() {
    watched.forEach(this::obstacles);
  }

  /**
   * Judges the tables that startup could not reach, for the tenants of their registered columns.
   */
  void judgeSkippedTables(List<RegisteredColumn> columns) {
    skipped.forEach(
        (table, database) -> {
          try {
            routesTo(table, database, columns).forEach(route -> judgeOrList(table, route));
          } catch (RuntimeException ex) { // the tenants cannot be listed
            listUnchecked(table, Route.to(database), ex);
          }
        });
  }

  private static List<Route> routesTo(
      GuardedTable table, DataSource database, List<RegisteredColumn> columns) {
    return columns.stream()
        .filter(each -> table.name().equals(each.direct().sql().table()))
        .max(Comparator.comparing(each -> database.equals(each.direct().route().dataSource())))
        .map(each -> each.parts().get().stream().map(part -> part.column().route()).toList())
        .orElseGet(() -> List.of(Route.to(database)));
  }

  private void judgeOrList(GuardedTable table, Route route) {
    try {
      judge(table, route);
    } catch (SQLException | RuntimeException ex) {
      listUnchecked(table, route, ex);
    }
  }

  private void listUnchecked(GuardedTable table, Route route, Exception cause) {
    logger.debug("Table {} is not checked", table.name(), cause);
    Problem problem = TableAdvice.unchecked(table.name(), tenantOf(route), CheckLoop.cause(cause));
    tables.put(new Place(table, route.tenant()), new Judged(route, List.of(), List.of(problem)));
  }

  /** Judges the tables with problems again. A table that cannot be reached keeps its problems. */
  public void judgeAgain() {
    tables.forEach((place, last) -> judgeIfReachable(place.table, last.route));
  }

  private void judgeIfReachable(WatchedTable table, Route route) {
    try {
      judge(table, route);
    } catch (SQLException | RuntimeException ex) {
      logger.debug("Encrypted columns {} are not checked", table, ex);
    }
  }

  @Override
  public List<Problem> problems() {
    return tables.values().stream()
        .flatMap(each -> each.problems.stream())
        .distinct()
        .sorted(Comparator.comparing(Problem::text))
        .toList();
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    if (timer != null) {
      timer.shutdown();
    }
  }
}
