package dev.latchkey.sql.internal.catalog;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.Statement;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One kind of database, on one connection. This class knows what JDBC and standard SQL offer, and a
 * subclass knows its database. None changes the state of the session.
 */
public class Dialect implements Syntax {

  private static final String NO_ROWS = "select %s from %s where 1 = 0";

  protected final Connection connection;
  protected final Queries queries;

  public Dialect(Connection connection) {
    this.connection = connection;
    this.queries = new Queries(connection);
  }

  /** A name that is the same for all clients, also after a failover; null if there is none. */
  public @Nullable String databaseName() throws SQLException {
    return connection.getCatalog();
  }

  /** Whether the server replays the changes of another one, and accepts none of its own. */
  public boolean isStandby() throws SQLException {
    return false;
  }

  /** Whether a table receives the changes of another server, although it accepts writes. */
  public boolean isReplicated(SqlName table) throws SQLException {
    return false;
  }

  /** Roughly the bytes of a table with its indexes; null if unknown. */
  public @Nullable Long sizeOf(SqlName table) throws SQLException {
    return null;
  }

  /** Whether a query of the catalog would fix which rows the current transaction sees. */
  public boolean catalogTakesSnapshot() throws SQLException {
    return false;
  }

  /** Whether a transaction accepts no further statement after one has failed. */
  public boolean failureAbortsTransaction() {
    return false;
  }

  /** Where the session looks for a table whose name has no schema. */
  public @Nullable String currentSchema() throws SQLException {
    return connection.getSchema();
  }

  /** Whether a name may refer to another table once the session has another schema. */
  public boolean hasNamesakes(SqlName table) throws SQLException {
    UnaryOperator<String> fold = queries.folding();
    return table.schema(fold) == null
        && queries.tables(/* catalog= */ null, /* schema= */ null, table.name(fold)).size() > 1;
  }

  /** A column as the result of a query describes it, without the catalog and without a default. */
  public ColumnShape describe(SqlName table, SqlName column) throws SQLException {
    try (Statement query = connection.createStatement();
        ResultSet none = query.executeQuery(NO_ROWS.formatted(column, table))) {
      return ColumnShape.of(none.getMetaData(), false);
    }
  }

  /** Returns whether any of these columns accepts null now, or is not known to refuse it. */
  public boolean mayBeNull(SqlName table, List<String> columns) throws SQLException {
    try (PreparedStatement query =
            connection.prepareStatement(NO_ROWS.formatted(String.join(", ", columns), table));
        ResultSet none = query.executeQuery()) {
      for (int i = 1; i <= columns.size(); i++) {
        if (none.getMetaData().isNullable(i) != ResultSetMetaData.columnNoNulls) {
          return true;
        }
      }
      return false;
    }
  }

  /** Returns the quoted columns of a primary key; none if there is no such table or key. */
  public List<String> primaryKey(SqlName table) throws SQLException {
    Relation found = find(table);
    return found == null ? List.of() : queries.primaryKey(found);
  }

  /** Whether this user may select columns. */
  public boolean mayRead(SqlName table, List<String> columns) throws SQLException {
    try {
      return !queries.exists(NO_ROWS.formatted(String.join(", ", columns), table));
    } catch (SQLException ex) {
      if (isDenied(ex)) {
        return false;
      }
      throw ex;
    }
  }

  /** Whether a statement has failed for lack of a privilege. */
  protected boolean isDenied(SQLException failure) {
    return List.of("42000", "42501").contains(String.valueOf(failure.getSQLState()));
  }

  /** For each column of a table, an expression that sorts as it compares. */
  public UnaryOperator<String> sortable(SqlName table) throws SQLException {
    return UnaryOperator.identity();
  }

  /** The quoted names of the columns that an update changes unless it assigns them. */
  public List<String> stampedColumns(SqlName table) throws SQLException {
    return List.of();
  }

  /**
   * Finds the relation that a name refers to. Only an object that is known to hold its rows is a
   * table.
   */
  protected @Nullable Relation find(SqlName name) throws SQLException {
    UnaryOperator<String> fold = queries.folding();
    String catalog = name.catalog(fold);
    String schema = name.schema(fold);
    List<Relation> found =
        queries.tables(catalog, schema == null ? connection.getSchema() : schema, name.name(fold));
    if (found.isEmpty() && schema == null) {
      found = queries.tables(catalog, fallbackSchema(), name.name(fold));
    }
    return found.size() == 1 ? found.get(0) : null;
  }

  /** Where the database looks for a name that the current schema lacks; null for any schema. */
  protected @Nullable String fallbackSchema() {
    return null;
  }

  /**
   * Why the database may hide rows or values of an object from a user; null if it hides none.
   *
   * @param user who reads it; null for the current user
   * @param asTenant whether the session is one of several, one for each declared tenant
   */
  protected @Nullable BlindSpot restriction(
      Location column, @Nullable String user, boolean asTenant) throws SQLException {
    return null;
  }

  /**
   * The definition of a column; null if there is no such table or column.
   *
   * @param stored where its values are stored, if that is known
   */
  protected @Nullable ColumnShape shape(SqlName table, SqlName column, @Nullable Location stored)
      throws SQLException {
    boolean hasDefault = stored != null && queries.hasDefault(stored);
    try (Statement query = connection.createStatement();
        ResultSet none = query.executeQuery(NO_ROWS.formatted(column, table))) {
      return ColumnShape.of(none.getMetaData(), hasDefault);
    } catch (SQLException ex) {
      if (String.valueOf(ex.getSQLState()).startsWith("42S") || find(table) == null) {
        return null;
      }
      throw ex;
    }
  }

  /**
   * The indexes and unique keys of a table.
   *
   * @param name how statements refer to the table
   */
  protected List<TableIndex> indexes(Relation table, SqlName name) throws SQLException {
    return queries.indexes(table, name);
  }

  /** The foreign keys that have a column, on either side. */
  protected List<ForeignKey> foreignKeys(Location column) throws SQLException {
    return queries.foreignKeys(column);
  }

  /**
   * The objects that read a column, such as {@code view contacts}, as far as this user may see
   * them.
   */
  protected List<String> readers(Location column) throws SQLException {
    return List.of();
  }

  /** Whether a column takes two texts for equal. */
  public boolean comparesAsEqual(SqlName table, SqlName column, String one, String other)
      throws SQLException {
    return queries.exists(comparison(table, column, one, SqlText.quoted(other, '\'')));
  }

  /**
   * Returns whether a parameter finds a stored text. Unlike a literal, a parameter has a type,
   * which prevails over PostgreSQL's {@code citext}.
   */
  public boolean findsByParameter(SqlName table, SqlName column, String stored, String parameter)
      throws SQLException {
    return queries.exists(comparison(table, column, stored, "?"), parameter);
  }

  /** The union has the collation of the column, and reads no row. */
  private String comparison(SqlName table, SqlName column, String stored, String operand) {
    return "select 1 from (select %s as text_ from %s where 1 = 0 union all select %s%s) probe where text_ = %s"
        .formatted(column, table, SqlText.quoted(stored, '\''), fromNoTable(), operand);
  }

  /** Returns the query for one row with these values, which reads no table. */
  public String selectRow(String values) {
    return "select " + values + fromNoTable();
  }

  /** The clause that follows the columns of a query that reads no table. */
  protected String fromNoTable() {
    return "";
  }

  /** Makes the transaction that begins now reject writes. */
  public void startReadOnly() throws SQLException {
    connection.setReadOnly(true);
  }

  /** A column whose value the database computes. */
  public record Generated(String name, String expression) {}

  protected List<Generated> generatedColumns(Relation table) throws SQLException {
    return List.of();
  }

  /**
   * A check constraint that names a column.
   *
   * @param drop the statement that drops it; empty if altering the type of the column does that
   */
  public record Check(String name, String condition, boolean hasOtherColumns, String drop) {}

  protected List<Check> checks(SqlName table, SqlName column, Location stored) throws SQLException {
    return List.of();
  }

  /**
   * Returns the triggers for inserts and updates, including triggers that this user may not see.
   */
  protected List<Trigger> triggers(Relation table) throws SQLException {
    return List.of(Trigger.UNSEEN);
  }

  protected boolean rollsBack(Relation table) throws SQLException {
    return true;
  }

  /**
   * Returns the statement that replaces the numbers of large objects with their text; null unless
   * all plaintext in the column consists of such numbers.
   *
   * @param marker what ciphertexts begin with
   */
  protected @Nullable String largeObjectsAsText(SqlName table, SqlName column, String marker)
      throws SQLException {
    return null;
  }

  /** Returns whether the catalog may omit {@link #updateTriggers} for this user. */
  protected boolean hidesUpdateTriggers(Relation table) throws SQLException {
    return false;
  }

  /** The names of the triggers that an update fires, whatever they do. */
  protected List<String> updateTriggers(Relation table) throws SQLException {
    return List.of();
  }

  /** Whether a query that selects this function may return fewer rows than its table has. */
  protected boolean changesRows(String function) throws SQLException {
    return false; // standard SQL refuses an aggregate next to a column that is not grouped
  }

  protected boolean hasLargeObject(long number) throws SQLException {
    return false;
  }

  /** Returns an error with the SQL state and the code of a duplicate in a unique index. */
  public SQLException duplicate(String message) {
    return new SQLIntegrityConstraintViolationException(message, "23505");
  }
}
