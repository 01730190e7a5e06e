package dev.latchkey.sql.internal.catalog;

import dev.latchkey.sql.internal.catalog.Relation.Kind;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Lists the tables that store rows in a database, without views, foreign tables and system schemas,
 * and spells a search of their values. This class knows what JDBC offers.
 */
public class StoredTables {

  private static final Pattern SYSTEM_SCHEMAS =
      Pattern.compile(
          "(?i)information_schema|pg_catalog|xdb|(|md|ctx|wm|olap|ord|lbac|dv)sys|system");

  /** Types that a driver does not report as numbers or times, and that hold no text either. */
  private static final Pattern WITHOUT_TEXT =
      Pattern.compile("(?i)(.*\\W)?(uuid|interval|(ts)?vector|halfvec|geometry|geography)\\W?");

  protected final Dialect dialect;
  protected final Connection connection;
  protected final Queries queries;

  public StoredTables(Dialect dialect) {
    this.dialect = dialect;
    this.connection = dialect.connection;
    this.queries = dialect.queries;
  }

  /**
   * A column that can hold text or bytes.
   *
   * @param name without quotes
   * @param sql with quotes
   */
  public record Content(String name, String sql, boolean isBinary) {}

  /** Returns a text that is equal only for connections that list the same tables. */
  public String place() throws SQLException {
    String url = String.valueOf(connection.getMetaData().getURL());
    return url.replaceFirst("\\?.*", "") + " " + dialect.databaseName();
  }

  /** Returns the tables that the catalog shows, whether this user may read them or not. */
  public List<Relation> all() throws SQLException {
    List<Relation> tables = new ArrayList<>();
    ResultSet listed = connection.getMetaData().getTables(connection.getCatalog(), null, "%", null);
    for (Relation each : Queries.read(listed, Queries::relation)) {
      if (each.kind() == Kind.TABLE
          && !SYSTEM_SCHEMAS.matcher(String.valueOf(each.schema())).matches()) {
        Relation found = dialect.find(nameOf(each));
        if (found == null || found.kind() != Kind.OTHER) {
          tables.add(each);
        }
      }
    }
    return tables;
  }

  /** Returns the tables that any role of the login can read, also one that is not active. */
  public Set<Relation> ofRoles() throws SQLException {
    return Set.of();
  }

  public SqlName nameOf(Relation table) throws SQLException {
    return queries.qualified(table);
  }

  /** Returns the columns that can hold text or bytes of some length. */
  public List<Content> contents(Relation table, int length) throws SQLException {
    return Queries.read(
        connection
            .getMetaData()
            .getColumns(table.catalog(), pattern(table.schema()), pattern(table.name()), "%"),
        row -> content(row, table, length));
  }

  private @Nullable String pattern(@Nullable String name) throws SQLException {
    String escape = connection.getMetaData().getSearchStringEscape();
    return name == null
        ? null
        : name.replace(escape, escape + escape)
            .replace("_", escape + "_")
            .replace("%", escape + "%");
  }

  private @Nullable Content content(ResultSet row, Relation table, int length) throws SQLException {
    boolean isMeant = table.name().equals(row.getString("TABLE_NAME"));
    String name = row.getString("COLUMN_NAME");
    int type = row.getInt("DATA_TYPE");
    boolean mayHaveText = !WITHOUT_TEXT.matcher(row.getString("TYPE_NAME")).matches();
    long size = row.getLong("COLUMN_SIZE");
    boolean holds =
        switch (type) {
          case Types.BIT,
              Types.BOOLEAN,
              Types.TINYINT,
              Types.SMALLINT,
              Types.INTEGER,
              Types.BIGINT ->
              false;
          case Types.REAL, Types.FLOAT, Types.DOUBLE, Types.NUMERIC, Types.DECIMAL -> false;
          case Types.DATE,
              Types.TIME,
              Types.TIMESTAMP,
              Types.TIME_WITH_TIMEZONE,
              Types.TIMESTAMP_WITH_TIMEZONE ->
              false;
          case Types.CHAR, Types.VARCHAR, Types.BINARY, Types.VARBINARY ->
              size <= 0 || size >= length;
          default -> true;
        };
    boolean isBinary =
        List.of(Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB, Types.JAVA_OBJECT)
            .contains(type);
    return isMeant && holds && mayHaveText
        ? new Content(name, queries.quoted(name).text(), isBinary)
        : null;
  }

  /** Returns the columns that this user may select. */
  public List<Content> readable(Relation table, List<Content> columns) throws SQLException {
    List<Content> readable = new ArrayList<>();
    for (Content each : columns) {
      if (dialect.mayRead(nameOf(table), List.of(each.sql()))) {
        readable.add(each);
      }
    }
    return readable;
  }

  /** Returns whether {@link #contents} omits columns that this user may not select. */
  public boolean hidesColumns(Relation table) throws SQLException {
    return !dialect.mayRead(nameOf(table), List.of("*"));
  }

  /** Returns the expression that yields a column's text or bytes. */
  public String valueOf(Content column) {
    return column.sql();
  }

  /**
   * Returns a condition for the values that match a pattern, or that begin with some bytes; null if
   * all values have to be read.
   *
   * @param patterns for {@code like}, in ASCII and without quotes or backslashes
   * @param prefixes in hexadecimal, all of one length
   */
  public @Nullable String mayMatch(Content column, List<String> patterns, List<String> prefixes) {
    return null;
  }
}
