package dev.latchkey.sql.internal.dialect;

import static java.util.stream.Collectors.joining;

import dev.latchkey.sql.internal.catalog.Dialect;
import dev.latchkey.sql.internal.catalog.Relation;
import dev.latchkey.sql.internal.catalog.StoredTables;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/** The tables of a PostgreSQL database. Its catalog also shows those that a user may not read. */
final class PostgresTables extends StoredTables {

  /**
   * Lists a partitioned table instead of its partitions, unless the user may not read it, or one of
   * them is a foreign table.
   */
  private static final String TABLES =
      """
      with stored as (
        select c.oid, n.oid as schema, n.nspname, c.relname, c.relispartition
        from pg_class c join pg_namespace n on n.oid = c.relnamespace
        where n.nspname !~ '^(pg_|information_schema$)' and case c.relkind
          when 'p' then not exists (select from pg_partition_tree(c.oid) t
            join pg_class part on part.oid = t.relid where part.relkind = 'f')
          else c.relkind = 'r' end)
      select nspname, relname from stored t
      where case when relispartition then not exists (
        select from pg_partition_ancestors(t.oid) a join stored parent on parent.oid = a.relid
        where parent.oid <> t.oid and has_schema_privilege(parent.schema, 'usage')
          and has_table_privilege(parent.oid, 'select')) else true end
      """;

  private static final String OF_ROLES =
      """
      and exists (select from unnest(array(
          select oid from pg_roles where pg_has_role(session_user, oid, 'member'))) r (id)
        where has_schema_privilege(r.id, t.schema, 'usage')
          and has_any_column_privilege(r.id, t.oid, 'select'))
      """;

  private static final String READABLE =
      """
      select a.attname from pg_attribute a
      join pg_class c on c.oid = a.attrelid join pg_namespace n on n.oid = c.relnamespace
      where n.nspname = ?::name and c.relname = ?::name and has_schema_privilege(n.oid, 'usage')
        and has_column_privilege(a.attrelid, a.attnum, 'select')
      """;

  PostgresTables(Dialect dialect) {
    super(dialect);
  }

  @Override
  public List<Relation> all() throws SQLException {
    return tables(TABLES + "order by 1, 2");
  }

  @Override
  public Set<Relation> ofRoles() throws SQLException {
    return Set.copyOf(tables(TABLES + OF_ROLES));
  }

  private List<Relation> tables(String query) throws SQLException {
    return queries.all(query, row -> Relation.table(null, row.getString(1), row.getString(2)));
  }

  @Override
  public List<Content> readable(Relation table, List<Content> columns) throws SQLException {
    List<String> names =
        queries.all(READABLE, row -> row.getString(1), table.schema(), table.name());
    return columns.stream().filter(each -> names.contains(each.name())).toList();
  }

  @Override
  public boolean hidesColumns(Relation table) {
    return false;
  }

  /** The driver's own text depends on the format in which it has received a value. */
  @Override
  public String valueOf(Content column) {
    return column.isBinary() ? column.sql() : "cast(%s as text)".formatted(column.sql());
  }

  @Override
  public String mayMatch(Content column, List<String> patterns, List<String> prefixes) {
    String any = patterns.stream().collect(joining(",", "like any ('{", "}')"));
    return column.isBinary()
        ? "%1$s %2$s or substring(%1$s, 1, %3$s) in (%4$s)"
            .formatted(
                column.sql(),
                any,
                prefixes.getFirst().length() / 2,
                prefixes.stream().map("decode('%s', 'hex')"::formatted).collect(joining(", ")))
        : "%s collate \"C\" %s".formatted(valueOf(column), any);
  }
}
