package dev.latchkey.sql.internal.dialect;

import dev.latchkey.sql.internal.catalog.Queries;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.ddl.NewType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A column of MySQL or MariaDB, with what {@code modify} resets unless it is repeated.
 *
 * @param bytes the most bytes of a value
 * @param characterBytes the most bytes of a character
 * @param fallback its default as an expression; null if it has none
 */
record MySqlColumn(
    String name,
    long bytes,
    int characterBytes,
    boolean isLarge,
    boolean isNullable,
    @Nullable String fallback,
    boolean isInvisible) {

  /**
   * The bytes that a text or a blob takes in its row. Among numbers and times, only a decimal takes
   * more.
   */
  static final int POINTER_BYTES = 12;

  private static final int DECIMAL_BYTES = 30;

  private static final String COLUMNS =
      """
      select c.column_name, c.data_type, c.character_octet_length, s.maxlen, c.is_nullable,
        c.column_default, c.extra
      from information_schema.columns c
      left join information_schema.character_sets s on s.character_set_name = c.character_set_name
      where c.table_schema = coalesce(?, database()) and c.table_name = ?
      """;

  /** The columns of a table, by their names in any case. */
  static Map<String, MySqlColumn> of(SqlName table, Queries queries) throws SQLException {
    boolean isMariaDb = MySqlText.isMariaDb(queries.connection());
    Map<String, MySqlColumn> columns = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    queries
        .all(
            COLUMNS,
            row -> read(row, isMariaDb),
            table.schema(UnaryOperator.identity()),
            table.name())
        .forEach(column -> columns.put(column.name, column));
    return columns;
  }

  private static MySqlColumn read(ResultSet row, boolean isMariaDb) throws SQLException {
    String type = row.getString(2);
    String extra = String.valueOf(row.getString(7));
    String fallback = row.getString(6);
    if (fallback != null && !isMariaDb && !(type.endsWith("binary") && fallback.matches("0x.+"))) {
      fallback =
          extra.contains("DEFAULT_GENERATED")
              ? "(" + MySqlText.unescaped(fallback) + ")"
              : MySqlText.literal(type.endsWith("binary") ? "" : fallback);
    }
    long fixed = type.equals("decimal") ? DECIMAL_BYTES : POINTER_BYTES;
    return new MySqlColumn(
        row.getString(1),
        row.getLong(3) > 0 ? row.getLong(3) : fixed,
        Math.max(1, row.getInt(4)),
        type.endsWith("text") || type.endsWith("blob"),
        row.getString(5).equals("YES"),
        "NULL".equals(fallback) ? null : fallback,
        extra.contains("INVISIBLE"));
  }

  /** The column's share of the row, with the bytes for its length and for null. */
  long rowBytes() {
    return (isLarge ? POINTER_BYTES : bytes) + 3;
  }

  /** This column with a new type. A column that was not text gets the table's character set. */
  MySqlColumn as(NewType type, boolean large) {
    int each = !type.isText() ? 1 : type.shape().isText() ? characterBytes : 4;
    return new MySqlColumn(
        name, type.size() * each, each, large, isNullable, fallback, isInvisible);
  }
}
