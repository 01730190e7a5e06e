package dev.latchkey.reencryption.internal.jdbc;

import dev.latchkey.LatchkeyException;
import dev.latchkey.reencryption.internal.DataSources;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.reencryption.internal.Router;
import dev.latchkey.sql.internal.catalog.BlindSpot;
import dev.latchkey.sql.internal.catalog.CatalogEntry;
import dev.latchkey.sql.internal.catalog.Relation;
import dev.latchkey.sql.internal.dialect.Dialects;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** Looks for rows to which none of the declared tenants leads. */
public final class OtherTenants {

  private OtherTenants() {}

  /** A further route of the data source that has rows. */
  public static <I> Optional<LatchkeyException> onOtherRoutes(List<Column<I>> tenants) {
    Column<I> any = tenants.get(0);
    Set<String> reached = new HashSet<>();
    tenants.forEach(tenant -> reached.add(tenant.query("counted", each -> place(tenant, each))));
    Router router = DataSources.router(any.route().dataSource());
    Map<String, DataSource> targets = new LinkedHashMap<>();
    if (router != null) {
      targets.putAll(router.targets());
    }
    DataSources.withoutTenant(any.route().dataSource())
        .forEach(
            (name, target) -> {
              if (leadsAnywhere(any.on(Route.to(target)))) {
                targets.putIfAbsent(name, target);
              }
            });
    for (Map.Entry<String, DataSource> target : targets.entrySet()) {
      Column<I> other = any.on(Route.to(target.getValue()));
      if (other.query(
          "counted", each -> !reached.contains(place(other, each)) && hasRows(other, each))) {
        return Optional.of(
            other.hidden(
                new BlindSpot(
                    "the %s of the DataSource belongs to no declared tenant"
                        .formatted(target.getKey()),
                    "Add its tenant to the Tenants bean, and check that running as a tenant sets"
                        + " the lookup key. If it is a replica, make its connections read-only.")));
      }
    }
    return Optional.empty();
  }

  /**
   * A table of the same name in a further schema that has ciphertexts of a key. Other rows show
   * nothing, since such a table may belong to another application.
   *
   * @param ofKey counts the ciphertexts of that key
   */
  public static <I> Optional<LatchkeyException> inOtherSchemas(
      List<Column<I>> tenants, ToLongFunction<Column<I>> ofKey) {
    Set<Relation> reached = new HashSet<>();
    for (Column<I> tenant : tenants) {
      tenant
          .query("counted", each -> Optional.ofNullable(tenant.entry(each).origin()))
          .ifPresent(reached::add);
    }
    Column<I> any = tenants.get(0);
    Map<String, Relation> namesakes = any.query("counted", each -> any.entry(each).namesakes());
    for (Map.Entry<String, Relation> each : namesakes.entrySet()) {
      Column<I> other = new Column<>(any.sql().in(each.getKey()), any.encoding(), any.route());
      if (!reached.contains(each.getValue()) && hasAny(other, ofKey)) {
        return Optional.of(
            any.on(Route.to(any.route().dataSource()))
                .hidden(
                    new BlindSpot(
                        "%s has ciphertexts of this key, but belongs to no declared tenant"
                            .formatted(each.getValue()),
                        "Add its tenant to the Tenants bean. If it is a copy that you no longer"
                            + " need, drop it.")));
      }
    }
    return Optional.empty();
  }

  /**
   * Whether another tenant's table has ciphertexts of a key. Such a table may lack the column, or
   * this user the right to read it.
   */
  private static <I> boolean hasAny(Column<I> other, ToLongFunction<Column<I>> ofKey) {
    try {
      return ofKey.applyAsLong(other) > 0;
    } catch (LatchkeyException ex) {
      if (isOutage(ex)) {
        throw ex;
      }
      return false;
    }
  }

  /**
   * Whether the route of a column leads to a database. Without a tenant, a data source may refuse
   * connections. An outage is not such a refusal.
   */
  private static boolean leadsAnywhere(Column<?> column) {
    try {
      return column.route().read(each -> column.entry(each).origin() != null);
    } catch (SQLException | RuntimeException ex) {
      return isOutage(ex);
    }
  }

  private static boolean isOutage(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(
            cause ->
                cause instanceof SQLTransientException
                    || (cause instanceof SQLException sql
                        && String.valueOf(sql.getSQLState()).matches("(08|53|57)...")));
  }

  /** Returns a text that is equal for two connections that read the same table. */
  private static String place(Column<?> column, Connection connection) throws SQLException {
    String url = String.valueOf(connection.getMetaData().getURL()).replaceFirst("\\?.*", "");
    return url + " " + connection.getCatalog() + " " + column.entry(connection).origin();
  }

  private static boolean hasRows(Column<?> column, Connection connection) throws SQLException {
    if (connection.isReadOnly() || Dialects.of(connection).isStandby()) {
      return false;
    }
    CatalogEntry entry = column.entry(connection);
    Column<?> all =
        entry.hasHistory()
            ? new Column<>(column.sql().withHistory(), column.encoding(), column.route())
            : column;
    return entry.origin() != null && (entry.blindSpot(false) != null || all.hasRows(connection));
  }
}
