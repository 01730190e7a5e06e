package dev.latchkey.sql.internal.dialect;

import dev.latchkey.sql.internal.catalog.BlindSpot;
import dev.latchkey.sql.internal.catalog.Queries;
import dev.latchkey.sql.internal.catalog.Relation;
import dev.latchkey.sql.internal.syntax.SessionCondition;
import dev.latchkey.sql.internal.syntax.Sql;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The row-level security of PostgreSQL. */
record PostgresPolicies(Queries queries) {

  private static final String BYPASS = "use a database user with BYPASSRLS";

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
        lateral (select string_agg(proname, ' ') names, array_agg(prosrc) bodies
          from pg_depend d join pg_proc on pg_proc.oid = d.refobjid
          where d.classid = 'pg_policy'::regclass and d.objid = p.oid
            and d.refclassid = 'pg_proc'::regclass) f
      where n.nspname = ? and c.relname = ? and p.polcmd in ('r', '*') and p.polqual is not null
        and exists (select from unnest(p.polroles) r
          where case when r = 0 then true else pg_has_role(?::name, r, 'USAGE') end)
      """;

  /**
   * @param functions the names of the application's functions that it calls
   * @param bodies the source of those functions
   */
  private record Policy(
      boolean permissive, String condition, List<String> functions, List<String> bodies) {

    boolean showsAll(boolean asTenant) {
      return condition.equals("true")
          || (asTenant && new SessionCondition(functions).selectsByTenant(condition));
    }
  }

  @Nullable BlindSpot rowSecurity(Relation table, @Nullable String user, boolean asTenant)
      throws SQLException {
    String role = queries.text(SECURED, table.schema(), table.name(), user);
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
    return queries.all(
        POLICIES,
        row -> {
          String functions = row.getString(3);
          return new Policy(
              row.getBoolean(1),
              row.getString(2),
              functions == null ? List.of() : List.of(functions.split(" ")),
              functions == null ? List.of() : List.of((String[]) row.getArray(4).getArray()));
        },
        table.schema(),
        table.name(),
        role);
  }

  /**
   * Whether the policies show all rows. A row must pass one permissive policy, and all restrictive
   * policies.
   */
  private static boolean showAll(List<Policy> policies, boolean asTenant) {
    return policies.stream().anyMatch(each -> each.permissive && each.showsAll(asTenant))
        && policies.stream().allMatch(each -> each.permissive || each.showsAll(asTenant));
  }

  /** An application may set the tenant in its own transactions only, which are not ours. */
  private @Nullable BlindSpot missingSetting(List<Policy> policies, String cause)
      throws SQLException {
    List<String> code =
        policies.stream()
            .flatMap(each -> Stream.concat(Stream.of(each.condition), each.bodies.stream()))
            .filter(each -> Sql.mayName(each, "current_setting"))
            .toList();
    List<String> settings =
        code.stream()
            .flatMap(each -> Sql.read(each).stream())
            .flatMap(SessionCondition::settings)
            .distinct()
            .toList();

    for (String setting : settings) {
      if (queries.exists("select 1 where current_setting(?, true) <> ''", setting)) {
        return null;
      }
    }
    if (code.stream().map(Sql::read).anyMatch(Optional::isEmpty)) {
      return new BlindSpot(
          cause + ", and the setting that selects the tenant is not recognized",
          "Call current_setting in the policy itself, or %s.".formatted(BYPASS));
    }
    return settings.isEmpty()
        ? null
        : new BlindSpot(
            "%s, and %s is not set".formatted(cause, String.join(" or ", settings)),
            "Set it with Tenants.perTransaction, or on each connection that the DataSource"
                + " returns.");
  }
}
