package dev.latchkey.sql.internal.dialect;

import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.catalog.TableIndex.Kind;
import dev.latchkey.sql.internal.catalog.TableIndex.Options;
import dev.latchkey.sql.internal.catalog.TableIndex.Part;
import dev.latchkey.sql.internal.catalog.TableIndex.State;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the indexes and unique keys of PostgreSQL. */
final class PostgresIndexes {

  /**
   * One row for each part of the indexes of the tables in {@code tree}, without the copies in
   * partitions. A column that older versions lack is read through JSON.
   */
  static final String PARTS =
      """
      select x.relname as name, i.indisunique, i.indisvalid, c.contype,
        i.indisprimary or i.indisreplident or x.relispartition as fixed,
        case when i.indrelid <> (select id from tree limit 1)
          then i.indrelid::regclass::text end as child,
        pg_get_indexdef(i.indexrelid, k, false) as expression,
        concat((select ' collate ' || quote_ident(collname) from pg_collation l
            where l.oid = i.indcollation[k - 1] and l.oid <> coalesce(a.attcollation, 100)),
          (select ' ' || quote_ident(opcname) from pg_opclass o
            where o.oid = i.indclass[k - 1] and not opcdefault)) as comparison,
        (array['', ' desc nulls last', ' nulls first', ' desc'])
          [(i.indoption[k - 1] & 3) + 1] as ordering,
        concat((select ' with ' || oprname from pg_operator o
          where o.oid = c.conexclop[k])) as operator,
        pg_get_expr(i.indpred, i.indrelid) as condition,
        concat(quote_ident(nullif(m.amname, 'btree'))) as method,
        concat((select ' include ('
            || string_agg(pg_get_indexdef(i.indexrelid, n, false), ', ' order by n) || ')'
          from generate_series(i.indnkeyatts + 1, i.indnatts) n)) as included,
        (to_jsonb(i) ->> 'indnullsnotdistinct')::boolean as nulls_are_equal,
        concat(' with (' || array_to_string(x.reloptions, ', ') || ')') as storage,
        concat((select ' tablespace ' || quote_ident(spcname) from pg_tablespace s
          where s.oid = x.reltablespace)) as tablespace,
        concat(case when c.condeferrable then ' deferrable' end,
          case when c.condeferred then ' initially deferred' end) as timing
      from pg_index i join tree on i.indrelid = id
      join pg_class x on x.oid = i.indexrelid join pg_am m on m.oid = x.relam
      cross join generate_series(1, 32) k
      left join pg_attribute a on a.attrelid = i.indrelid and a.attnum = i.indkey[k - 1]
      left join pg_constraint c on c.conindid = i.indexrelid and c.contype in ('p', 'u', 'x')
      where k <= i.indnkeyatts
        and (not x.relispartition or i.indrelid = (select id from tree limit 1))
      order by i.indexrelid, k
      """;

  private static final Pattern QUOTED_OR_BREAK = Pattern.compile("('[^']*'|\"[^\"]*\")|\\n *");

  private PostgresIndexes() {}

  static TableIndex part(ResultSet row, SqlName table) throws SQLException {
    String child = row.getString("child");
    String filter = row.getString("condition");
    State valid = row.getBoolean("fixed") ? State.FIXED : State.REPLACEABLE;
    return new TableIndex(
        row.getString("name"),
        child == null ? table : SqlName.of(child),
        switch (String.valueOf(row.getString("contype"))) {
          case "p", "u" -> Kind.UNIQUE_CONSTRAINT;
          case "x" -> Kind.EXCLUSION;
          default -> row.getBoolean("indisunique") ? Kind.UNIQUE_INDEX : Kind.INDEX;
        },
        List.of(
            new Part(
                inOneLine(row.getString("expression")),
                0,
                row.getString("comparison"),
                row.getString("ordering"),
                row.getString("operator"))),
        filter == null ? null : inOneLine(filter),
        new Options(
            row.getString("method"),
            row.getString("included"),
            row.getBoolean("nulls_are_equal"),
            row.getString("storage"),
            row.getString("tablespace"),
            row.getString("timing")),
        row.getBoolean("indisvalid") ? valid : State.INVALID);
  }

  /** The server indents {@code case} expressions. */
  private static String inOneLine(String expression) {
    return QUOTED_OR_BREAK.matcher(expression).replaceAll(it -> it.group(1) == null ? " " : "$1");
  }
}
