package dev.latchkey.sql.internal.dialect;

import dev.latchkey.sql.internal.catalog.BlindSpot;
import dev.latchkey.sql.internal.catalog.ColumnShape;
import dev.latchkey.sql.internal.catalog.ColumnShape.Kind;
import dev.latchkey.sql.internal.catalog.Dialect;
import dev.latchkey.sql.internal.catalog.ForeignKey;
import dev.latchkey.sql.internal.catalog.Location;
import dev.latchkey.sql.internal.catalog.Relation;
import dev.latchkey.sql.internal.catalog.SkippableTriggers;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.catalog.Trigger;
import dev.latchkey.sql.internal.syntax.Filter;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * PostgreSQL. The queries of its catalog need no privilege and do not fail for a missing table,
 * since that would abort the transaction of the application.
 */
final class PostgresDialect extends Dialect implements SkippableTriggers {

  private static final Pattern CAPITALS = Pattern.compile("[A-Z]+");

  /** The types of IDs whose arrays can be compared with any column that returns them. */
  private static final Map<Class<?>, String> ARRAY_TYPES =
      Map.of(Long.class, "int8", Integer.class, "int4", UUID.class, "uuid");

  /**
   * The query for a relation. It avoids {@code regclass}, which needs a privilege on the schema
   * that a view may hide.
   */
  private static final String RELATION =
      """
      select n.nspname, c.relname, c.relkind, c.relpersistence = 't', c.relhassubclass,
        case when c.relkind = 'v' then pg_get_viewdef(c.oid) end,
        case when not exists (select from pg_options_to_table(c.reloptions)
            where case when option_name = 'security_invoker' then option_value::boolean end)
          then pg_get_userbyid(c.relowner) end
      from pg_class c join pg_namespace n on n.oid = c.relnamespace
      where c.relname = ?::name and coalesce(n.nspname = ?::name, pg_table_is_visible(c.oid))
      """;

  /** A table with its partitions, and with the tables that inherit from it. */
  private static final String TREE =
      """
      with recursive tree(id) as (
        select c.oid from pg_class c join pg_namespace n on n.oid = c.relnamespace
        where n.nspname = ? and c.relname = ?
        union select inhrelid from pg_inherits join tree on inhparent = id)
      """;

  private static final String READERS =
      """
      select distinct coalesce('view ' || r.ev_class::regclass, 'policy ' || p.polname,
        case when a.attnum = any(k.partattrs) then 'partition key' else null end)
      from pg_attribute a join tree on a.attrelid = id
      join pg_depend d on d.refclassid = 'pg_class'::regclass and d.refobjid = a.attrelid
      left join pg_rewrite r on d.classid = 'pg_rewrite'::regclass and r.oid = d.objid
        and d.refobjsubid = a.attnum and r.rulename = '_RETURN'
      left join pg_policy p on d.classid = 'pg_policy'::regclass and p.oid = d.objid
        and d.refobjsubid = a.attnum
      left join pg_partitioned_table k on k.partrelid = a.attrelid
      where lower(a.attname) = lower(?)
      """;

  /** The bits 4 and 16 of a type are insert and update. The copies in partitions are left out. */
  private static final String TRIGGERS =
      """
      select t.tgname,
        case when l.lanname = 'plpgsql'
          then case when t.tgqual is null then '' else 'if ? then ' end || p.prosrc end,
        format('drop trigger if exists %I on %s', t.tgname, t.tgrelid::regclass)
      from pg_trigger t join tree on t.tgrelid = id
        join pg_proc p on p.oid = t.tgfoid join pg_language l on l.oid = p.prolang
      where not t.tgisinternal and t.tgenabled in ('O', 'A') and t.tgtype & 20 <> 0
        and not exists (select from pg_depend d join pg_trigger parent on parent.oid = d.refobjid
          where d.classid = 'pg_trigger'::regclass and d.refclassid = d.classid
            and d.objid = t.oid and parent.tgrelid in (select id from tree))
      union all
      select r.rulename, null,
        format('drop rule if exists %I on %s', r.rulename, r.ev_class::regclass)
      from pg_rewrite r join tree on r.ev_class = id
      where r.ev_type in ('2', '3') and r.ev_enabled in ('O', 'A')
      """;

  private static final String SHAPE =
      """
      select format_type(a.atttypid, a.atttypmod), base.typname, base.typcategory,
        case when t.typtype = 'd' then t.typtypmod else a.atttypmod end - 4,
        pg_get_expr(d.adbin, d.adrelid) not like 'NULL%'
      from pg_attribute a
      join pg_type t on t.oid = a.atttypid
      join pg_type base on base.oid = case when t.typtype = 'd' then t.typbasetype else t.oid end
      left join pg_attrdef d on d.adrelid = a.attrelid and d.adnum = a.attnum
      where a.attrelid = to_regclass(?) and a.attname = ?
      """;

  private static final String NOT_NULL =
      """
      select 1 from pg_attribute a join pg_type t on t.oid = a.atttypid
      where a.attrelid = to_regclass(?) and a.attname = ?::name and (a.attnotnull or t.typnotnull)
      """;

  private static final String CHECKS =
      """
      select pg_get_expr(c.conbin, c.conrelid), quote_ident(c.conname), cardinality(c.conkey) > 1,
        c.conname from pg_constraint c
      join pg_attribute a on a.attrelid = c.conrelid and a.attnum = any(c.conkey)
      where c.contype = 'c' and a.attrelid = to_regclass(?) and a.attname = ?
      """;

  private static final String IN_FOREIGN_KEY =
      """
      select 1 from pg_class t join pg_attribute a on a.attrelid = t.oid
      join pg_constraint c on c.conrelid = t.oid and a.attnum = any(c.conkey)
        or c.confrelid = t.oid and a.attnum = any(c.confkey)
      where c.contype = 'f' and t.relname = ?::name
        and lower(a.attname::text collate "default") = lower(?)
      """;

  private static final String DOMAIN_CHECKS =
      """
      select pg_get_expr(c.conbin, 0), c.conname
      from pg_constraint c join pg_attribute a on a.atttypid = c.contypid
      where c.contype = 'c' and a.attrelid = to_regclass(?) and a.attname = ?
      """;

  PostgresDialect(Connection connection) {
    super(connection);
  }

  @Override
  public String updateOne(String table, String assignments, String condition) {
    return ("update %1$s set %2$s where (tableoid, ctid) ="
            + " (select tableoid, ctid from %1$s where %3$s limit 1 for update)")
        .formatted(table, assignments, condition);
  }

  @Override
  public boolean comparesAsItSorts() {
    return true;
  }

  @Override
  public boolean comparesBytes() {
    return true;
  }

  @Override
  public boolean comparesInUpdates() {
    return true;
  }

  @Override
  public boolean comparesAnyTypeAsText() {
    return true;
  }

  @Override
  public String size(String column, boolean isBinary) {
    return (isBinary ? "octet_length(%s)" : "octet_length(cast(%s as text))").formatted(column);
  }

  @Override
  public String utf8(String text) {
    return "convert_to(concat(%s), 'UTF8')".formatted(text); // keeps the padding
  }

  @Override
  public String head(String column, int length) {
    return utf8("substring(cast(%s as text), 1, %s)".formatted(column, length));
  }

  /** Tries {@code like} first, which is several times faster than the conversion to bytes. */
  @Override
  public Filter beginsWith(String column, List<String> heads) {
    String start = heads.get(0).replaceFirst("(?s)[^A-Za-z0-9:+/.-].*", "");
    for (String each : heads) {
      while (!each.startsWith(start)) {
        start = start.substring(0, start.length() - 1);
      }
    }
    String like = "cast(%s as text) collate \"C\" like '%s%%'".formatted(column, start);
    Filter exact = super.beginsWith(column, heads);
    return heads.equals(List.of(start))
        ? Filter.of(like)
        : Filter.of(like + exact.appended(), exact.parameters());
  }

  @Override
  public String selectForUpdate(String columns, String table, String condition) {
    return "select %s from %s where %s for update".formatted(columns, table, condition);
  }

  /** Far below the second after which PostgreSQL aborts a waiting transaction of a deadlock. */
  @Override
  public String shortLockWait() {
    return "set local lock_timeout = '50ms'";
  }

  /** One statement takes much less time than a batch. */
  @Override
  public @Nullable ArrayUpdate arrayUpdate(Class<?> id) {
    String type = ARRAY_TYPES.get(id);
    return type == null ? null : new ArrayUpdate(type, "text", "bytea");
  }

  @Override
  public boolean hasDirtyReads() {
    return false;
  }

  @Override
  public boolean takesTextAsBytes() {
    return false;
  }

  @Override
  public boolean failureAbortsTransaction() {
    return true;
  }

  /** The driver's description of a result is cached for as long as the connection lasts. */
  @Override
  public boolean mayBeNull(SqlName table, List<String> columns) throws SQLException {
    for (String column : columns) {
      if (!queries.exists(NOT_NULL, table.text(), SqlName.of(column).name(PostgresDialect::fold))) {
        return true;
      }
    }
    return false;
  }

  /** A query that is denied would be written to the server's log. */
  @Override
  public boolean mayRead(SqlName table, List<String> columns) throws SQLException {
    for (String column : columns) {
      if (queries.exists(
          "select 1 where not has_column_privilege(to_regclass(?), ?::text, 'select')",
          table.text(),
          SqlName.of(column).name(PostgresDialect::fold))) {
        return false;
      }
    }
    return true;
  }

  @Override
  public @Nullable String databaseName() throws SQLException {
    String name = queries.text("select current_database()"); // a pooler may have an alias
    try {
      return name
          + " of server "
          + queries.text("select system_identifier from pg_control_system()");
    } catch (SQLException ex) {
      if (String.valueOf(ex.getSQLState()).matches("(42|0A|XX)...")) {
        return name; // the function is denied, or a compatible database lacks it
      }
      throw ex;
    }
  }

  @Override
  public boolean isStandby() throws SQLException {
    return queries.exists("select 1 where pg_is_in_recovery()");
  }

  @Override
  public boolean isReplicated(SqlName table) throws SQLException {
    return queries.exists(
        "select 1 from pg_subscription_rel join pg_subscription s on s.oid = srsubid"
            + " where s.subenabled and srrelid = to_regclass(?)",
        table.text());
  }

  @Override
  public @Nullable Long sizeOf(SqlName table) throws SQLException {
    return queries.first(
        "select sum(pg_total_relation_size(relid)) from (select to_regclass(?) relid"
            + " union select relid from pg_partition_tree(to_regclass(?))) parts",
        row -> row.getLong(1),
        table.text(),
        table.text());
  }

  @Override
  protected @Nullable Relation find(SqlName name) throws SQLException {
    return queries.first(
        RELATION,
        this::relation,
        name.name(PostgresDialect::fold),
        name.schema(PostgresDialect::fold));
  }

  private Relation relation(ResultSet row) throws SQLException {
    Relation table = Relation.table(null, row.getString(1), row.getString(2));
    return switch (row.getString(3)) {
      case "v" -> table.asView(row.getString(6), row.getString(7));
      case "r", "p" -> {
        if (row.getBoolean(4)) {
          yield table.asOther("a temporary table");
        }
        String foreign = TREE + "select 1 from pg_class join tree on oid = id where relkind = 'f'";
        yield row.getBoolean(5) && queries.exists(foreign, table.schema(), table.name())
            ? table.asOther("partly stored in a foreign table")
            : table;
      }
      case "m" -> table.asOther("a materialized view");
      case "f" -> table.asOther("a foreign table");
      default -> table.asOther("not a table");
    };
  }

  /** Letters outside of ASCII keep their case. */
  private static String fold(String name) {
    return CAPITALS.matcher(name).replaceAll(each -> each.group().toLowerCase(Locale.ROOT));
  }

  @Override
  protected @Nullable BlindSpot restriction(
      Location column, @Nullable String user, boolean asTenant) throws SQLException {
    return new PostgresPolicies(queries).rowSecurity(column.table(), user, asTenant);
  }

  @Override
  protected @Nullable ColumnShape shape(SqlName table, SqlName column, @Nullable Location stored)
      throws SQLException {
    return queries.first(
        SHAPE,
        row -> {
          Kind kind = kind(row.getString(2), row.getString(3));
          long room =
              kind == Kind.TEXT && row.getLong(4) > 0 ? row.getLong(4) : ColumnShape.UNLIMITED;
          return new ColumnShape(kind, row.getString(1), room, row.getBoolean(5), "");
        },
        table.text(),
        column.name(PostgresDialect::fold));
  }

  private static Kind kind(String type, String category) {
    return switch (type) {
      case "varchar", "text", "bpchar", "citext" -> Kind.TEXT;
      case "bytea" -> Kind.BYTES;
      case "oid" -> Kind.LARGE_OBJECT;
      case "uuid" -> Kind.SCALAR;
      default ->
          category.equals("A")
              ? Kind.ARRAY
              : "BDEINT".contains(category) ? Kind.SCALAR : Kind.DOCUMENT;
    };
  }

  @Override
  public void startReadOnly() throws SQLException {
    super.startReadOnly();
    queries.execute("set transaction read only"); // the URL can tell the driver to ignore that
  }

  @Override
  protected List<TableIndex> indexes(Relation table, SqlName name) throws SQLException {
    return TableIndex.joined(
        queries.all(
            TREE + PostgresIndexes.PARTS,
            row -> PostgresIndexes.part(row, name),
            table.schema(),
            table.name()));
  }

  /** The driver's queries are slow to plan, and few encrypted columns are in a foreign key. */
  @Override
  protected List<ForeignKey> foreignKeys(Location column) throws SQLException {
    return queries.exists(IN_FOREIGN_KEY, column.table().name(), column.name())
        ? super.foreignKeys(column)
        : List.of();
  }

  @Override
  protected List<String> readers(Location column) throws SQLException {
    return queries.all(
        TREE + READERS,
        row -> row.getString(1),
        column.table().schema(),
        column.table().name(),
        column.name());
  }

  @Override
  protected List<Generated> generatedColumns(Relation table) throws SQLException {
    return queries.all(
        """
        select column_name, generation_expression from information_schema.columns
        where table_schema = ? and table_name = ? and generation_expression is not null
        """,
        row -> new Generated(row.getString(1), row.getString(2)),
        table.schema(),
        table.name());
  }

  @Override
  protected List<Check> checks(SqlName table, SqlName column, Location stored) throws SQLException {
    String name = column.name(PostgresDialect::fold);
    String drop = "alter table " + table + " drop constraint if exists ";
    String value = Matcher.quoteReplacement(column.text());
    List<Check> checks = new ArrayList<>();
    checks.addAll(
        queries.all(
            CHECKS,
            row ->
                new Check(
                    row.getString(4), row.getString(1), row.getBoolean(3), drop + row.getString(2)),
            table.text(),
            name));
    checks.addAll(
        queries.all(
            DOMAIN_CHECKS,
            row ->
                new Check(
                    row.getString(2), row.getString(1).replaceAll("\\bVALUE\\b", value), false, ""),
            table.text(),
            name));
    return checks;
  }

  @Override
  protected List<Trigger> triggers(Relation table) throws SQLException {
    return queries.all(
        TREE + TRIGGERS,
        row -> new Trigger(row.getString(1), true, row.getString(2), row.getString(3)),
        table.schema(),
        table.name());
  }

  @Override
  protected @Nullable String largeObjectsAsText(SqlName table, SqlName column, String marker)
      throws SQLException {
    String sql =
        """
        select 1
        from (select %s::text collate "C" as number from %s
          where %s::text collate "C" not like ? and exists (select from pg_largeobject_metadata)
          limit 20) sample
        left join pg_largeobject_metadata m
          on m.oid = case when number ~ '^[0-9]{1,10}$' then least(number::bigint, 4294967295) end::oid
        having count(*) > 0 and count(*) = count(m.oid)
        """
            .formatted(column, table, column);
    return queries.exists(sql, marker + "%")
        ? "update %s set %s = %s where %s in (select oid::text from pg_largeobject_metadata)"
            .formatted(table, column, PostgresDdl.largeObject(column + "::oid", true), column)
        : null;
  }

  @Override
  protected boolean hasLargeObject(long number) throws SQLException {
    return queries.exists(
        "select 1 from pg_largeobject_metadata where oid = least(?::bigint, 4294967295)::oid",
        Long.toString(number));
  }

  @Override
  public List<String> firingColumns(Relation table, String trigger) throws SQLException {
    return queries.all(
        TREE + PostgresTriggers.FIRING_COLUMNS,
        row -> row.getString(1),
        table.schema(),
        table.name(),
        trigger);
  }

  @Override
  public String adviceToSkip(Relation table, String trigger, Predicate<String> isSkipped)
      throws SQLException {
    List<String> statements =
        queries.all(
            TREE + PostgresTriggers.REPLACEABLE,
            row -> PostgresTriggers.skipping(row, isSkipped),
            table.schema(),
            table.name(),
            trigger);
    return (statements.isEmpty()
            ? FOR_OTHER_COLUMNS
            : "run `%s;`, after which only an update that sets one of these columns fires it"
                .formatted(String.join("; ", statements)))
        + ". A later `alter column ... type` or `drop column` of these columns then fails, and"
        + " PostgreSQL's hint CASCADE drops the trigger. Let such a migration drop the trigger"
        + " first, and create it again";
  }

  @Override
  protected List<String> updateTriggers(Relation table) throws SQLException {
    return queries.all(
        TREE
            + """
            select tgname from pg_trigger join tree on tgrelid = id
            where not tgisinternal and tgenabled in ('O', 'A') and tgtype & 16 <> 0
            union select rulename from pg_rewrite join tree on ev_class = id
            where ev_type = '2' and ev_enabled in ('O', 'A')
            """,
        row -> row.getString(1),
        table.schema(),
        table.name());
  }

  @Override
  protected boolean changesRows(String function) throws SQLException {
    return queries.exists(
        "select 1 from pg_proc where proname = ?::name and (proretset or prokind = 'a')", function);
  }
}
