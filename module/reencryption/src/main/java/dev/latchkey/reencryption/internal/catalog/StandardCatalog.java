package dev.latchkey.reencryption.internal.catalog;

import dev.latchkey.reencryption.internal.catalog.Relation.Kind;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The catalog as JDBC describes it, with additions for H2, Oracle and SQL Server. */
final class StandardCatalog extends Catalog {

  private static final String ORACLE_POLICIES =
      """
      select policy_name from all_policies
      where object_owner = ? and object_name = ? and enable = 'YES' and sel = 'YES'
        and not exists (select 1 from session_privs where privilege = 'EXEMPT ACCESS POLICY')
      """;

  private static final String SQL_SERVER_POLICIES =
      """
      select s.name from sys.security_policies s
        join sys.security_predicates p on p.object_id = s.object_id
      where s.is_enabled = 1 and p.predicate_type = 0
        and p.target_object_id = object_id(quotename(?) + '.' + quotename(?))
      """;

  private final Dialect dialect;

  StandardCatalog(Connection connection, Dialect dialect) {
    super(connection);
    this.dialect = dialect;
  }

  @Override
  @Nullable Relation find(SqlName name) throws SQLException {
    UnaryOperator<String> fold = fold();
    String catalog = name.catalog(fold);
    String schema = name.schema(fold);
    List<Relation> found =
        tables(catalog, schema == null ? connection.getSchema() : schema, name.name(fold));
    if (found.isEmpty() && schema == null) { // on a search path
      found = tables(catalog, null, name.name(fold));
    }
    return found.size() == 1 ? withQuery(found.get(0)) : null;
  }

  private UnaryOperator<String> fold() throws SQLException {
    DatabaseMetaData database = connection.getMetaData();
    if (database.storesUpperCaseIdentifiers()) {
      return name -> name.toUpperCase(Locale.ROOT);
    }
    return database.storesLowerCaseIdentifiers()
        ? name -> name.toLowerCase(Locale.ROOT)
        : UnaryOperator.identity();
  }

  private List<Relation> tables(@Nullable String catalog, @Nullable String schema, String name)
      throws SQLException {
    List<Relation> found = new ArrayList<>();
    try (ResultSet row = connection.getMetaData().getTables(catalog, schema, name, null)) {
      while (row.next()) {
        Relation table =
            new Relation(
                row.getString("TABLE_CAT"),
                row.getString("TABLE_SCHEM"),
                row.getString("TABLE_NAME"),
                row.getString("TABLE_TYPE").contains("VIEW") ? Kind.VIEW : Kind.TABLE,
                null,
                null);
        // the arguments are patterns, in which _ matches any character
        if (name.equalsIgnoreCase(table.name())
            && (schema == null || schema.equalsIgnoreCase(table.schema()))) {
          found.add(table);
        }
      }
    }
    return found;
  }

  private Relation withQuery(Relation table) throws SQLException {
    if (table.kind() != Kind.VIEW || dialect != Dialect.H2) {
      return table;
    }
    List<String> definition =
        query(
            "select VIEW_DEFINITION from INFORMATION_SCHEMA.VIEWS"
                + " where TABLE_SCHEMA = ? and TABLE_NAME = ?",
            row -> row.getString(1),
            table.schema(),
            table.name());
    return new Relation(
        table.catalog(), table.schema(), table.name(), Kind.VIEW, first(definition), null);
  }

  @Override
  @Nullable BlindSpot rowSecurity(Relation table, @Nullable String user, boolean asTenant)
      throws SQLException {
    if (asTenant || (dialect != Dialect.ORACLE && dialect != Dialect.SQL_SERVER)) {
      return null;
    }
    String sql = dialect == Dialect.ORACLE ? ORACLE_POLICIES : SQL_SERVER_POLICIES;
    String policy = first(query(sql, row -> row.getString(1), table.schema(), table.name()));
    return policy == null
        ? null
        : new BlindSpot(
            "the security policy %s filters %s".formatted(policy, table),
            "Declare the tenants in a Tenants bean.");
  }

  @Override
  List<Generated> generatedColumns(Relation table) throws SQLException {
    return dialect == Dialect.H2 ? super.generatedColumns(table) : List.of();
  }
}
