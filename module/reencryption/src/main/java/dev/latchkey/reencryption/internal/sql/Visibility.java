package dev.latchkey.reencryption.internal.sql;

import dev.latchkey.LatchkeyException;
import dev.latchkey.reencryption.internal.DataSources;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.reencryption.internal.Router;
import dev.latchkey.reencryption.internal.TenantDataSource;
import dev.latchkey.reencryption.internal.catalog.BlindSpot;
import dev.latchkey.reencryption.internal.catalog.Dialect;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;

/** Establishes that queries show all rows of a column. Each method returns why they may not. */
public final class Visibility {

  private Visibility() {}

  /**
   * What the database hides from one route.
   *
   * @param verb what cannot be done if the database fails, such as {@code counted}
   */
  public static Optional<LatchkeyException> inDatabase(Column<?> column, String verb) {
    return column
        .query(verb, connection -> inDatabase(column, connection))
        .map(spot -> hidden(column, spot));
  }

  private static Optional<BlindSpot> inDatabase(Column<?> column, Connection connection)
      throws SQLException {
    if (column.type(connection).name().equals("oid")) {
      return Optional.of(
          new BlindSpot(
              "the column holds the numbers of large objects",
              "Move their content into a column of type bytea or text."));
    }
    return Optional.ofNullable(column.entry(connection).blindSpot(column.route().tenant() != null));
  }

  /** What a data source hides if the application has declared nothing. */
  public static Optional<LatchkeyException> withoutTenants(Column<?> column) {
    return Optional.ofNullable(DataSources.router(column.route().dataSource()))
        .map(
            router ->
                TenantDataSource.class.isAssignableFrom(router.type())
                    ? "connections are provided per tenant"
                    : "the DataSource routes to several databases (%s)"
                        .formatted(router.type().getSimpleName()))
        .map(
            cause ->
                hidden(
                    column,
                    new BlindSpot(
                        cause,
                        "Declare the tenants in a Tenants bean, or Tenants.sameRows() if all"
                            + " routes hold the same rows.")));
  }

  /** What the declared tenants miss: a route with rows, to which none of them leads. */
  public static <I> Optional<LatchkeyException> besides(List<Column<I>> tenants) {
    Column<I> any = tenants.get(0);
    Router router = DataSources.router(any.route().dataSource());
    if (router == null || router.targets().isEmpty()) {
      return Optional.empty();
    }
    Set<String> reached = new HashSet<>();
    tenants.forEach(tenant -> reached.add(tenant.query("counted", Visibility::place)));
    for (Map.Entry<String, DataSource> target : router.targets().entrySet()) {
      Column<I> other = new Column<>(any.sql(), any.encoding(), Route.to(target.getValue()));
      if (other.query("counted", each -> !reached.contains(place(each)) && hasRows(other, each))) {
        return Optional.of(
            hidden(
                other,
                new BlindSpot(
                    "no declared tenant leads to the %s of the DataSource"
                        .formatted(target.getKey()),
                    "Add its tenant to the Tenants bean, and check that running as a tenant sets"
                        + " the lookup key. If it is a replica, make its connections read-only.")));
      }
    }
    return Optional.empty();
  }

  private static String place(Connection connection) throws SQLException {
    String url = String.valueOf(connection.getMetaData().getURL()).replaceFirst("\\?.*", "");
    return url + " " + connection.getCatalog() + " " + connection.getSchema();
  }

  private static boolean hasRows(Column<?> column, Connection connection) throws SQLException {
    return !isReplica(connection)
        && column.entry(connection).exists()
        && (column.entry(connection).blindSpot(false) != null
            || Column.count(connection, column.sql().count(), List.of()) > 0);
  }

  private static boolean isReplica(Connection connection) throws SQLException {
    return connection.isReadOnly()
        || switch (Dialect.of(connection)) {
          case POSTGRESQL ->
              Column.count(connection, "select pg_is_in_recovery()::int", List.of()) > 0;
          case MYSQL ->
              Column.count(connection, "select @@read_only or @@innodb_read_only", List.of()) > 0;
          default -> false;
        };
  }

  private static LatchkeyException hidden(Column<?> column, BlindSpot spot) {
    return new LatchkeyException(
        "Not all %s are visible: %s".formatted(column.what(), spot.cause()), spot.fix());
  }
}
