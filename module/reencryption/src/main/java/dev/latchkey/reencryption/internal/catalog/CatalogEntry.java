package dev.latchkey.reencryption.internal.catalog;

import static java.util.Objects.requireNonNull;

import dev.latchkey.LatchkeyException;
import dev.latchkey.reencryption.internal.catalog.Catalog.Generated;
import dev.latchkey.reencryption.internal.catalog.Relation.Kind;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A column, followed through views to the table that stores it. Valid while its connection is. */
public final class CatalogEntry {

  private static final String USE_THE_TABLE =
      "Use the table that stores the rows, or a view of all rows of one table.";

  private final Catalog catalog;
  private final SqlName name;
  private final String column;
  private final List<Filter> filters = new ArrayList<>();
  private String storedColumn;
  private @Nullable Relation table;
  private @Nullable String reader;
  private @Nullable BlindSpot unresolved;

  private record Filter(Relation view, String condition) {}

  private CatalogEntry(Catalog catalog, SqlName name, String column) {
    this.catalog = catalog;
    this.name = name;
    this.column = column;
    this.storedColumn = column;
  }

  /** Looks up names that are written as in a statement. */
  public static CatalogEntry of(Connection connection, String table, String column)
      throws SQLException {
    Dialect dialect = Dialect.of(connection);
    Catalog catalog =
        switch (dialect) {
          case POSTGRESQL -> new PostgresCatalog(connection);
          case MYSQL -> new MySqlCatalog(connection);
          default -> new StandardCatalog(connection, dialect);
        };
    CatalogEntry entry = new CatalogEntry(catalog, SqlName.of(table), SqlName.of(column).name());
    entry.unresolved = entry.follow(entry.name);
    return entry;
  }

  private @Nullable BlindSpot follow(SqlName next) throws SQLException {
    Relation found = catalog.find(next);
    if (found == null) {
      return new BlindSpot(
          "the catalog of the database does not show " + next,
          "Name the table with its schema, and grant this user access to it.");
    }
    if (found.kind() == Kind.MATERIALIZED_VIEW) {
      return new BlindSpot("%s is a materialized view".formatted(found), USE_THE_TABLE);
    }
    if (found.kind() != Kind.VIEW) {
      table = found;
      return null;
    }
    if (found.query() == null) {
      return new BlindSpot(
          "%s is a view whose definition cannot be read".formatted(found),
          "Use the table that stores the rows. On MySQL and MariaDB, you can grant SHOW VIEW.");
    }
    PlainView view = PlainView.of(found.query(), storedColumn);
    if (view == null) {
      return new BlindSpot(
          "%s is a view that may leave out rows or values".formatted(found), USE_THE_TABLE);
    }
    if (view.condition() != null) {
      filters.add(new Filter(found, view.condition()));
    }
    storedColumn = view.column();
    reader = found.definer();
    return follow(view.table());
  }

  /**
   * Why queries may not show all rows; null if they do.
   *
   * @param asTenant whether the session is one of several, one for each declared tenant
   */
  public @Nullable BlindSpot blindSpot(boolean asTenant) throws SQLException {
    for (Filter filter : filters) {
      boolean byTenant = SqlText.selectsBySession(filter.condition, List.of());
      if (!byTenant || !asTenant) {
        return new BlindSpot(
            "%s is a view that filters rows".formatted(filter.view),
            USE_THE_TABLE + (byTenant ? " Or declare the tenants in a Tenants bean." : ""));
      }
    }
    return table == null ? unresolved : catalog.rowSecurity(table, reader, asTenant);
  }

  /** Whether this is a view, and all its values are stored in a column of a table. */
  public boolean isViewOf(String otherTable, String otherColumn) throws SQLException {
    return table != null
        && storedColumn.equalsIgnoreCase(SqlName.of(otherColumn).name())
        && !table.equals(catalog.find(name))
        && table.equals(catalog.find(SqlName.of(otherTable)));
  }

  /** Whether the catalog has the table or view. */
  public boolean exists() throws SQLException {
    return catalog.find(name) != null;
  }

  /** Whether {@code for system_time all} shows earlier versions of rows. */
  public boolean hasHistory() {
    return table != null && table.kind() == Kind.VERSIONED_TABLE;
  }

  /**
   * Whether a unique index covers the column, or one that is generated from it.
   *
   * @throws LatchkeyException if the table that stores the column is unknown
   */
  public boolean isUnique() throws SQLException {
    if (table == null) {
      BlindSpot reason = requireNonNull(unresolved);
      throw new LatchkeyException(
          "Cannot determine whether %s.%s is unique: %s".formatted(name, column, reason.cause()),
          reason.fix());
    }
    List<String> names = new ArrayList<>(List.of(storedColumn));
    for (Generated generated : catalog.generatedColumns(table)) {
      if (names.stream().anyMatch(each -> SqlText.mentions(generated.expression(), each))) {
        names.add(generated.name());
      }
    }
    return catalog.uniqueKeys(table).stream()
        .anyMatch(key -> names.stream().anyMatch(each -> SqlText.mentions(key, each)));
  }

  public Storage storage() throws SQLException {
    return catalog instanceof MySqlCatalog mySql
        ? mySql.storage(name, column, table, storedColumn)
        : Storage.TRANSACTIONAL;
  }
}
