package dev.latchkey.reencryption.internal.catalog;

import dev.latchkey.reencryption.internal.catalog.Relation.Kind;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The catalog of PostgreSQL, with its row-level security. */
final class PostgresCatalog extends Catalog {

  private static final Pattern CAPITALS = Pattern.compile("[A-Z]+");
  private static final Pattern SETTING = Pattern.compile("(?i)current_setting\\s*\\(\\s*'([^']+)'");

  private static final String BYPASS = "use a database user with BYPASSRLS";

  /** Not by {@code regclass}, which needs a privilege on the schema that a view may hide. */
  private static final String RELATION =
      """
      select n.nspname, c.relname, c.relkind,
        case when c.relkind = 'v' then pg_get_viewdef(c.oid) end,
        case when not exists (select from pg_options_to_table(c.reloptions)
            where case when option_name = 'security_invoker' then option_value::boolean end)
          then pg_get_userbyid(c.relowner) end
      from pg_class c join pg_namespace n on n.oid = c.relnamespace
      where c.relname = ?::name and coalesce(n.nspname = ?::name, pg_table_is_visible(c.oid))
      """;

  private static final String SECURED =
      """
      select u.rolname from pg_class c join pg_namespace n on n.oid = c.relnamespace, pg_roles u
      where n.nspname = ? and c.relname = ? and u.rolname = coalesce(?::name, current_user)
        and c.relrowsecurity and not u.rolsuper and not u.rolbypassrls
        and (c.relforcerowsecurity or not pg_has_role(u.oid, c.relowner, 'USAGE'))
      """;

  private static final String POLICIES =
      """
      select p.polpermissive, pg_get_expr(p.polqual, p.polrelid), f.names, f.bodies
      from pg_policy p join pg_class c on c.oid = p.polrelid
        join pg_namespace n on n.oid = c.relnamespace,
        lateral (select string_agg(proname, ' ') names, string_agg(prosrc, ' ') bodies
          from pg_depend d join pg_proc on pg_proc.oid = d.refobjid
          where d.classid = 'pg_policy'::regclass and d.objid = p.oid
            and d.refclassid = 'pg_proc'::regclass) f
      where n.nspname = ? and c.relname = ? and p.polcmd in ('r', '*') and p.polqual is not null
        and exists (select from unnest(p.polroles) r
          where case when r = 0 then true else pg_has_role(?::name, r, 'USAGE') end)
      """;

  /** Includes the indexes of partitions. */
  private static final String UNIQUE_KEYS =
      """
      with recursive tree(id) as (
        select c.oid from pg_class c join pg_namespace n on n.oid = c.relnamespace
        where n.nspname = ? and c.relname = ?
        union select inhrelid from pg_inherits join tree on inhparent = id)
      select pg_get_indexdef(indexrelid, k, true)
      from pg_index join tree on indrelid = id, generate_series(1, indnkeyatts) k
      where indisunique or indisexclusion
      """;

  PostgresCatalog(Connection connection) {
    super(connection);
  }

  @Override
  @Nullable Relation find(SqlName name) throws SQLException {
    return first(
        query(
            RELATION,
            row ->
                new Relation(
                    null,
                    row.getString(1),
                    row.getString(2),
                    kind(row.getString(3)),
                    row.getString(4),
                    row.getString(5)),
            name.name(PostgresCatalog::fold),
            name.schema(PostgresCatalog::fold)));
  }

  private static Kind kind(String letter) {
    return switch (letter) {
      case "v" -> Kind.VIEW;
      case "m" -> Kind.MATERIALIZED_VIEW;
      default -> Kind.TABLE;
    };
  }

  private static String fold(String name) {
    return CAPITALS.matcher(name).replaceAll(each -> each.group().toLowerCase(Locale.ROOT));
  }

  /**
   * @param functions the names of the application's functions that it calls
   * @param text the condition and the source of those functions
   */
  private record Policy(boolean permissive, String condition, List<String> functions, String text) {

    boolean showsAll(boolean asTenant) {
      return condition.equals("true")
          || (asTenant && SqlText.selectsBySession(condition, functions));
    }
  }

  @Override
  @Nullable BlindSpot rowSecurity(Relation table, @Nullable String user, boolean asTenant)
      throws SQLException {
    String role =
        first(query(SECURED, row -> row.getString(1), table.schema(), table.name(), user));
    if (role == null) {
      return null;
    }
    List<Policy> policies = policies(table, role);
    if (showAll(policies, false)) {
      return null;
    }
    String cause = "row-level security of %s applies to user %s".formatted(table, role);
    if (!showAll(policies, true)) {
      return new BlindSpot(
          cause + ", and does not select rows by tenant alone",
          "Add a policy that shows this user all rows, or %s.".formatted(BYPASS));
    }
    return asTenant
        ? missingSetting(policies, cause)
        : new BlindSpot(cause, "Declare the tenants in a Tenants bean, or %s.".formatted(BYPASS));
  }

  private List<Policy> policies(Relation table, String role) throws SQLException {
    return query(
        POLICIES,
        row -> {
          String functions = row.getString(3);
          return new Policy(
              row.getBoolean(1),
              row.getString(2),
              functions == null ? List.of() : List.of(functions.split(" ")),
              row.getString(2) + " " + row.getString(4));
        },
        table.schema(),
        table.name(),
        role);
  }

  /** A row must pass one permissive policy, and all restrictive ones. */
  private static boolean showAll(List<Policy> policies, boolean asTenant) {
    return policies.stream().anyMatch(each -> each.permissive && each.showsAll(asTenant))
        && policies.stream().allMatch(each -> each.permissive || each.showsAll(asTenant));
  }

  /** An application may set the tenant in its own transactions only, which are not ours. */
  private @Nullable BlindSpot missingSetting(List<Policy> policies, String cause)
      throws SQLException {
    List<String> settings =
        policies.stream()
            .flatMap(each -> SETTING.matcher(each.text).results())
            .map(found -> found.group(1))
            .distinct()
            .toList();
    for (String setting : settings) {
      if (!query("select 1 where current_setting(?, true) <> ''", row -> 1, setting).isEmpty()) {
        return null;
      }
    }
    return settings.isEmpty()
        ? null
        : new BlindSpot(
            "%s, and %s is not set".formatted(cause, String.join(" or ", settings)),
            "Set it with Tenants.perTransaction, or on each connection that the DataSource"
                + " returns.");
  }

  @Override
  List<String> uniqueKeys(Relation table) throws SQLException {
    return query(UNIQUE_KEYS, row -> row.getString(1), table.schema(), table.name());
  }
}
