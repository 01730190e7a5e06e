package dev.latchkey.fields.table.internal;

import dev.latchkey.fields.table.internal.ColumnShape.Kind;
import dev.latchkey.fields.value.internal.StoredForm;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;

/**
 * A column of PostgreSQL. The queries need no privilege and do not fail for a missing table, since
 * that would abort the transaction of the application.
 */
record PostgresCatalog(Connection connection, String table, String column) implements Catalog {

  private static final long LONGEST_VARCHAR = 10_485_760;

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

  private static final String CHECKS =
      """
      select pg_get_expr(c.conbin, c.conrelid), quote_ident(c.conname)
      from pg_constraint c
      join pg_attribute a on a.attrelid = c.conrelid and c.conkey = array[a.attnum]
      where c.contype = 'c' and a.attrelid = to_regclass(?) and a.attname = ?
      """;

  private static final String DOMAIN_CHECKS =
      """
      select pg_get_expr(c.conbin, 0)
      from pg_constraint c join pg_attribute a on a.atttypid = c.contypid
      where c.contype = 'c' and a.attrelid = to_regclass(?) and a.attname = ?
      """;

  private static final String LOCATION =
      """
      select n.nspname, c.relname, a.attname
      from pg_attribute a
      join pg_class c on c.oid = a.attrelid
      join pg_namespace n on n.oid = c.relnamespace
      where a.attrelid = to_regclass(?) and a.attname = ?
      """;

  @Override
  public Optional<ColumnShape> shape() throws SQLException {
    try (PreparedStatement query = prepare(SHAPE);
        ResultSet row = query.executeQuery()) {
      if (!row.next()) {
        return Optional.empty();
      }
      Kind kind = kind(row.getString(2), row.getString(3));
      long room = kind == Kind.TEXT && row.getLong(4) > 0 ? row.getLong(4) : ColumnShape.UNLIMITED;
      return Optional.of(new ColumnShape(kind, row.getString(1), room, row.getBoolean(5), ""));
    }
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
  public List<Check> checks() throws SQLException {
    List<Check> checks = new ArrayList<>();
    try (PreparedStatement query = prepare(CHECKS);
        ResultSet row = query.executeQuery()) {
      while (row.next()) {
        checks.add(
            new Check(
                row.getString(1),
                "alter table %s drop constraint %s".formatted(table, row.getString(2))));
      }
    }
    try (PreparedStatement query = prepare(DOMAIN_CHECKS);
        ResultSet row = query.executeQuery()) {
      while (row.next()) {
        String condition =
            row.getString(1).replaceAll("\\bVALUE\\b", Matcher.quoteReplacement(column));
        checks.add(new Check(condition, ""));
      }
    }
    return checks;
  }

  @Override
  public Optional<Location> location() throws SQLException {
    try (PreparedStatement query = prepare(LOCATION);
        ResultSet row = query.executeQuery()) {
      return row.next()
          ? Optional.of(new Location(null, row.getString(1), row.getString(2), row.getString(3)))
          : Optional.empty();
    }
  }

  private PreparedStatement prepare(String sql) throws SQLException {
    PreparedStatement query = connection.prepareStatement(sql);
    query.setString(1, table);
    query.setString(2, SqlNames.folded(column));
    return query;
  }

  @Override
  public String alter(ColumnShape shape, StoredForm form, long size) {
    boolean isText = form == StoredForm.TEXT;
    String type = !isText ? "bytea" : size > LONGEST_VARCHAR ? "text" : "varchar(" + size + ")";
    String text = shape.kind() == Kind.ARRAY ? "to_json(%s)::text" : "%s::text";
    String value =
        switch (shape.kind()) {
          case LARGE_OBJECT -> largeObject(column, form);
          case BYTES -> "convert_from(%s, 'UTF8')".formatted(column);
          default -> (isText ? text : "convert_to(" + text + ", 'UTF8')").formatted(column);
        };
    return "alter table %s %salter column %s set data type %s%s"
        .formatted(
            table,
            // a default of another type may not convert
            shape.hasDefault() && !shape.stores(form, false)
                ? "alter column %s drop default, ".formatted(column)
                : "",
            column,
            type,
            value.equals(column + "::text") ? "" : " using " + value);
  }

  /** Reads a large object and then deletes it, since it would keep the plaintext. */
  private static String largeObject(String number, StoredForm form) {
    String bytes = "substring(lo_get(%s) from lo_unlink(%s))".formatted(number, number);
    return form == StoredForm.TEXT ? "convert_from(%s, 'UTF8')".formatted(bytes) : bytes;
  }

  /**
   * If the plaintext in a column of text is only the numbers of large objects: the statement that
   * replaces them with their text.
   */
  Optional<String> largeObjectsAsText() throws SQLException {
    String sql =
        """
        select count(*) > 0 and count(*) = count(m.oid)
        from (select %s::text as number from %s
          where %s::text not like 'lk:%%' and exists (select from pg_largeobject_metadata)
          limit 20) sample
        left join pg_largeobject_metadata m
          on m.oid = case when number ~ '^[0-9]{1,10}$' then least(number::bigint, 4294967295) end::oid
        """
            .formatted(column, table, column);
    try (Statement query = connection.createStatement();
        ResultSet row = query.executeQuery(sql)) {
      return row.next() && row.getBoolean(1)
          ? Optional.of(
              "update %s set %s = %s where %s in (select oid::text from pg_largeobject_metadata)"
                  .formatted(table, column, largeObject(column + "::oid", StoredForm.TEXT), column))
          : Optional.empty();
    }
  }

  boolean hasLargeObject(long number) throws SQLException {
    String sql = "select 1 from pg_largeobject_metadata where oid = least(%s, 4294967295)::oid";
    try (Statement query = connection.createStatement();
        ResultSet row = query.executeQuery(sql.formatted(number))) {
      return row.next();
    }
  }

  @Override
  public boolean takesTextAsBytes() {
    return false;
  }
}
