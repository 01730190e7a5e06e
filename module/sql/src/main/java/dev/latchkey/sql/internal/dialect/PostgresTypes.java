package dev.latchkey.sql.internal.dialect;

import static java.util.Objects.requireNonNull;

import dev.latchkey.sql.internal.catalog.ColumnShape;
import dev.latchkey.sql.internal.catalog.ColumnShape.Kind;
import dev.latchkey.sql.internal.catalog.Location;
import dev.latchkey.sql.internal.catalog.Queries;
import dev.latchkey.sql.internal.catalog.Relation;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.ddl.Change;
import dev.latchkey.sql.internal.ddl.Change.Phase;
import dev.latchkey.sql.internal.ddl.NewType;
import dev.latchkey.sql.internal.syntax.Sql;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Changes the type of a column on PostgreSQL. */
record PostgresTypes(Queries queries) {

  private static final long WIDEST_VARCHAR = 10_485_760;

  private static final String PROPERTIES =
      """
      select concat((select ' collate ' || concat(case when not pg_collation_is_visible(l.oid)
            then collnamespace::regnamespace || '.' end, quote_ident(collname))
          from pg_collation l where l.oid = a.attcollation and collname <> 'default')),
        t.typnotnull and not a.attnotnull,
        case when not a.atthasdef then pg_get_expr(t.typdefaultbin, 0) end,
        array(select quote_ident(conname) from pg_constraint where conrelid = a.attrelid
          and contype = 'c' and convalidated and a.attnum = any(conkey)) <> '{}'
      from pg_attribute a join pg_type t on t.oid = a.atttypid
      where a.attrelid = to_regclass(?) and a.attname = (parse_ident(?))[1]::name
      """;

  private static final String DEPENDENTS =
      """
      with target as (select attrelid, attnum from pg_attribute
        where attrelid = to_regclass(?) and lower(attname) = lower(?))
      select case when r.rulename = '_RETURN' then 'view ' || r.ev_class::regclass
        when g.oid is not null
          then 'generated ' || pg_describe_object('pg_class'::regclass, g.adrelid, g.adnum)
        else pg_describe_object(d.classid, d.objid, d.objsubid) end
      from target join pg_depend d on d.refclassid = 'pg_class'::regclass
        and d.refobjid = attrelid and d.refobjsubid = attnum
      left join pg_rewrite r on d.classid = 'pg_rewrite'::regclass and r.oid = d.objid
      left join pg_attrdef g on d.classid = 'pg_attrdef'::regclass and g.oid = d.objid
      where g.adnum <> attnum or d.objsubid > 0 or d.classid::regclass::text in
        ('pg_rewrite', 'pg_trigger', 'pg_policy', 'pg_proc', 'pg_publication_rel')
      union
      select 'partition key' from target
      join pg_partitioned_table on partrelid = attrelid and attnum = any(partattrs)
      order by 1
      """;

  /**
   * The properties that a new type resets: the collation, and what the column has only through its
   * domain.
   */
  private record Properties(
      String collation, boolean isRequired, @Nullable String fallback, boolean hasChecks) {}

  List<String> dependents(Location column) throws SQLException {
    Relation table = column.table();
    return queries.all(
        DEPENDENTS,
        row -> row.getString(1),
        SqlName.quoted('"', table.schema(), table.name()).text(),
        column.name());
  }

  Change alter(SqlName table, NewType type, List<TableIndex> indexes) throws SQLException {
    Properties kept =
        requireNonNull(
            queries.first(
                PROPERTIES,
                row ->
                    new Properties(
                        row.getString(1), row.getBoolean(2), row.getString(3), row.getBoolean(4)),
                table.text(),
                type.column().text()));
    String alter = "alter column " + type.column();
    String text = type.size() > WIDEST_VARCHAR ? "text" : "varchar(" + type.size() + ")";
    List<String> clauses = new ArrayList<>();
    if (type.shape().hasDefault() && !type.isWidening()) {
      clauses.add(alter + " drop default"); // it may not convert
    }
    clauses.add(
        alter
            + " set data type "
            + (type.isText() ? text + kept.collation : "bytea")
            + using(type));
    if (kept.isRequired) {
      clauses.add(alter + " set not null");
    }
    if (kept.fallback != null && type.isWidening()) {
      clauses.add(alter + " set default " + kept.fallback);
    }
    type.checks().forEach(check -> clauses.add("add check (%s) not valid".formatted(check)));
    return Change.clause(Phase.ALTER, table, String.join(", ", clauses))
        .withEffects(effects(type, kept, indexes));
  }

  /**
   * Returns the conversion of a column to its new type. Each conversion fails for a column that has
   * its new type, so that none is applied twice.
   */
  private static String using(NewType type) {
    ColumnShape shape = type.shape();
    String column = type.column().text();
    String text =
        switch (shape.kind()) {
          case ARRAY -> "array_to_json(%s)::text".formatted(column);
          case BYTES -> "convert_from(%s, 'UTF8')".formatted(column);
          case TEXT -> column;
          default ->
              shape.type().equals("money")
                  ? column + "::numeric::text"
                  : type.isText() ? column : "%s::%s::text".formatted(column, shape.type());
        };
    if (shape.kind() == Kind.LARGE_OBJECT) {
      return " using " + PostgresDdl.largeObject(column, type.isText());
    }
    String value = type.isText() ? text : "convert_to(%s, 'UTF8')".formatted(text);
    return type.isWidening() || value.equals(column) ? "" : " using " + value;
  }

  private static List<String> effects(NewType type, Properties kept, List<TableIndex> indexes) {
    List<String> effects = new ArrayList<>();
    String column = type.column().name();
    if (!type.isWidening() || type.shape().type().startsWith("character(")) {
      effects.add(
          "Changing a type rewrites the table, and blocks reads and writes until it has finished.");
    }
    for (TableIndex index : indexes) {
      String filter = index.filter();
      boolean isComputed =
          filter != null || index.parts().stream().anyMatch(part -> part.column() == null);
      if (isComputed && (index.covers(column) || (filter != null && Sql.mayName(filter, column)))) {
        effects.add(
            "PostgreSQL builds the index %s again, and blocks reads and writes meanwhile."
                .formatted(index.name()));
      }
    }
    if (kept.hasChecks) {
      effects.add(
          "PostgreSQL tests the check constraints on all rows, and blocks reads and writes meanwhile.");
    }
    effects.add(PostgresDdl.STALE_PLANS);
    return effects;
  }
}
