package dev.latchkey.reencryption;

import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.internal.EveryBean;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.rotation.internal.ErasureSearch;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.data.KeySearch;
import dev.latchkey.key.rotation.internal.plan.Step.Block;
import dev.latchkey.reencryption.internal.DataSources;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.reencryption.internal.Router;
import dev.latchkey.reencryption.internal.UnsearchedTables;
import dev.latchkey.reencryption.internal.jdbc.Column;
import dev.latchkey.reencryption.internal.jdbc.RegisteredColumn;
import dev.latchkey.reencryption.internal.jdbc.RegisteredColumns;
import dev.latchkey.sql.internal.dialect.RowErrors;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;

/**
 * Searches the databases that have declared columns before a key is erased. For a keyset without
 * such columns, it also searches the primary database. {@link SearchPass} reads the tables.
 */
final class DatabaseSearch implements KeySearch, SmartInitializingSingleton {

  private final RotationService rotation;
  private final RegisteredColumns columns;
  private final ListableBeanFactory beans;
  private final UnsearchedTables unsearched;
  private final Set<SearchPass.Table> refusing = ConcurrentHashMap.newKeySet();

  DatabaseSearch(
      RotationService rotation,
      RegisteredColumns columns,
      ListableBeanFactory beans,
      UnsearchedTables unsearched) {
    this.rotation = rotation;
    this.columns = columns;
    this.beans = beans;
    this.unsearched = unsearched;
  }

  @Override
  public void afterSingletonsInstantiated() {
    ErasureSearch.require(
        this, rotation.owners().stream().map(KeysetOwner::erasureSearch).toList());
  }

  @Override
  public boolean hasDatabase() {
    return !declared().isEmpty()
        || BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, DataSource.class).length > 0;
  }

  private List<RegisteredColumn> declared() {
    return rotation.registry().names().stream()
        .flatMap(it -> columns.columnsOf(it).stream())
        .toList();
  }

  @Override
  public Result find(List<DueKey> keys, Consumer<String> progress) {
    try {
      Set<Route> routes = new LinkedHashSet<>();
      Set<String> tables = new HashSet<>();
      for (RegisteredColumn each : declared()) {
        List<RegisteredColumn.Part> parts = each.parts().get();
        parts.forEach(part -> routes.add(part.column().route()));
        parts.stream().limit(1).forEach(part -> storedName(part.column()).ifPresent(tables::add));
      }
      if (keys.stream().anyMatch(key -> columns.columnsOf(key.keyset()).isEmpty())) {
        Tenants tenants = beans.getBeanProvider(Tenants.class).getIfAvailable();
        for (DataSource each : primary()) {
          routes.addAll(tenants == null ? List.of(Route.to(each)) : tenants.routes(each));
        }
      }
      return new SearchPass(keys, unsearched, tables, refusing, progress)
          .through(withTargets(routes));
    } catch (SQLException | RuntimeException ex) {
      Map<DueKey, Block> refusals = new HashMap<>();
      Remedy remedy =
          ex instanceof LatchkeyException known
              ? Remedy.of(known)
              : Remedy.act(Text.of("Remove the cause of that failure."));
      for (DueKey key : keys) {
        Text finding =
            Text.of("the database cannot be searched for %s: %s", Text.key(key.id()), causeOf(ex));
        refusals.put(key, new Block(finding, remedy));
      }
      return new Result(refusals, List.of());
    }
  }

  /** A declared table may be a view. */
  private static Optional<String> storedName(Column<?> column) {
    return column
        .query("searched", connection -> Optional.ofNullable(column.entry(connection).origin()))
        .map(table -> table.name().toLowerCase(Locale.ROOT));
  }

  /** Returns all data sources if none is primary. */
  private Collection<DataSource> primary() {
    DataSource primary = beans.getBeanProvider(DataSource.class).getIfUnique();
    return primary == null ? EveryBean.of(DataSource.class, beans).values() : List.of(primary);
  }

  /**
   * Adds the targets of routers, unless those are declared to hold the same rows. Without a tenant,
   * the router itself may lead nowhere.
   */
  private static Set<Route> withTargets(Set<Route> routes) {
    Set<Route> all = new LinkedHashSet<>(routes);
    for (Route route : routes) {
      Router router = route.hasReplicas() ? null : DataSources.router(route.dataSource());
      if (router != null && !router.targets().isEmpty()) {
        all.remove(Route.to(route.dataSource()));
        router.targets().values().forEach(target -> all.add(Route.to(target)));
      }
    }
    return all;
  }

  /** Only our own messages are known to contain no value. */
  static String causeOf(Exception failure) {
    Throwable cause = failure.getCause() instanceof SQLException ? failure.getCause() : failure;
    return switch (cause) {
      case SQLException sql ->
          "%s (%s)".formatted(sql.getClass().getSimpleName(), RowErrors.codesOf(sql));
      case LatchkeyException own -> String.valueOf(own.getMessage());
      default -> cause.getClass().getName();
    };
  }
}
