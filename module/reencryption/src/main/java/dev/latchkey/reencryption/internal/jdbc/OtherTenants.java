package dev.latchkey.reencryption.internal.jdbc;

import dev.latchkey.LatchkeyException;
import dev.latchkey.reencryption.internal.DataSources;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.reencryption.internal.Router;
import dev.latchkey.sql.internal.catalog.BlindSpot;
import dev.latchkey.sql.internal.catalog.CatalogEntry;
import dev.latchkey.sql.internal.catalog.Relation;
import dev.latchkey.sql.internal.dialect.Dialects;
import dev.latchkey.sql.internal.dialect.RowErrors;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks for rows to which neither the data source nor a declared tenant leads. */
public final class OtherTenants {

  private static final Logger logger = LoggerFactory.getLogger(OtherTenants.class);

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
   * Returns a route that has ciphertexts of a key, although it is declared to hold the same rows as
   * the primary, which has none. A route that is not reachable is taken for a replica.
   *
   * @param ofKey counts the ciphertexts of that key
   */
  public static <I> Optional<LatchkeyException> withOtherRows(
      Column<I> primary, ToLongFunction<Column<I>> ofKey) {
    Router router = DataSources.router(primary.route().dataSource());
    Map<String, DataSource> targets = router == null ? Map.of() : router.targets();
    String own = targets.isEmpty() ? "" : primary.query("counted", each -> place(primary, each));
    for (Map.Entry<String, DataSource> target : targets.entrySet()) {
      Column<I> other = primary.on(Route.toPrimary(target.getValue()));
      try {
        if (!other.query("counted", each -> place(other, each)).equals(own)
            && ofKey.applyAsLong(other) > 0) {
          return Optional.of(
              primary.hidden(
                  new BlindSpot(
                      "the %s of the DataSource has ciphertexts of this key, unlike the default route"
                          .formatted(target.getKey()),
                      "If it belongs to a tenant, declare the tenants instead of Tenants.sameRows()."
                          + " If it is a replica, wait until it has caught up.")));
        }
      } catch (RuntimeException ex) {
        logger.debug("The {} are not counted on the {}", other.what(), target.getKey());
      }
    }
    return Optional.empty();
  }

  /**
   * A table of the same name in a further schema that has ciphertexts of a key. Other rows show
   * nothing, since such a table may belong to another application.
   *
   * @param tenants the column of each tenant, or the one column if there are no tenants
   * @param declared columns that have counts of their own
   * @param ofKey counts the ciphertexts of that key
   */
  public static <I> Optional<LatchkeyException> inOtherSchemas(
      List<Column<I>> tenants,
      Stream<Column<?>> declared,
      Predicate<Relation> isLeftOut,
      ToLongFunction<Column<I>> ofKey) {
    Column<I> any = tenants.get(0);
    Map<String, Relation> namesakes = any.query("counted", each -> any.entry(each).namesakes());
    if (namesakes.size() < 2) {
      return Optional.empty();
    }
    Set<Relation> reached = new HashSet<>();
    Stream.concat(tenants.stream(), declared)
        .forEach(
            column ->
                column
                    .query("counted", each -> Optional.ofNullable(column.entry(each).origin()))
                    .ifPresent(reached::add));
    for (Map.Entry<String, Relation> each : namesakes.entrySet()) {
      Column<I> other = new Column<>(any.sql().in(each.getKey()), any.encoding(), any.route());
      if (!reached.contains(each.getValue())
          && !isLeftOut.test(each.getValue())
          && hasAny(other, ofKey)) {
        return Optional.of(
            any.on(Route.to(any.route().dataSource()))
                .hidden(
                    new BlindSpot(
                        "%s has ciphertexts of this key, but belongs to no declared tenant"
                            .formatted(each.getValue()),
                        (any.route().tenant() == null
                                ? "If the DataSource switches the schema, declare the tenants in a"
                                    + " Tenants bean. Otherwise, declare a Reencryption bean for"
                                    + " that table."
                                : "Add its tenant to the Tenants bean.")
                            + " If it is a copy that you no longer need, drop it.")));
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
      if (RowErrors.isOutage(ex)) {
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
      return RowErrors.isOutage(ex);
    }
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
