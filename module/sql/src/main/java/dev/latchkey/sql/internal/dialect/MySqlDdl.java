package dev.latchkey.sql.internal.dialect;

import dev.latchkey.sql.internal.catalog.ColumnShape;
import dev.latchkey.sql.internal.catalog.ForeignKey;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.SqlText;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.ddl.Change;
import dev.latchkey.sql.internal.ddl.Change.Phase;
import dev.latchkey.sql.internal.ddl.Ddl;
import dev.latchkey.sql.internal.ddl.NewType;
import dev.latchkey.sql.internal.ddl.Script;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The statements of MySQL and MariaDB, which cannot roll them back. The changes to columns and
 * indexes are therefore clauses of one statement, which copies the table at most once.
 */
final class MySqlDdl extends Ddl {

  private static final long WIDEST_VARCHAR = 2_000;

  private static final long TEXT_BYTES = 65_535;

  /** The bytes that the columns of a row share, less a reserve for columns that are added. */
  private static final long ROW_BYTES = 65_535 - 4_096;

  MySqlDdl(Connection connection) {
    super(connection);
  }

  @Override
  public String quoted(String name) {
    return SqlText.quoted(name, '`');
  }

  @Override
  public Alteration alter(SqlName table, List<NewType> types, List<TableIndex> indexes)
      throws SQLException {
    Map<String, MySqlColumn> columns = MySqlColumn.of(table, queries);
    Map<String, Long> before = new LinkedHashMap<>();
    for (NewType type : types) {
      MySqlColumn column = named(type.column(), columns);
      before.put(column.name(), column.bytes());
      columns.put(column.name(), column.as(type, true));
    }
    List<Change> changes = new ArrayList<>();
    Map<SqlName, String> dropDefaults = new HashMap<>();
    for (NewType type : types) { // a column stays in the row as long as the row has room
      MySqlColumn inRow = named(type.column(), columns).as(type, false);
      long used = columns.values().stream().mapToLong(MySqlColumn::rowBytes).sum();
      if (type.size() <= WIDEST_VARCHAR && used + inRow.rowBytes() <= ROW_BYTES) {
        columns.put(inRow.name(), inRow);
      }
      MySqlColumn column = named(type.column(), columns);
      changes.add(modify(table, type, column));
      dropDefaults.put(type.column(), withoutDefault(table, column, definition(type, column)));
    }
    MySqlKeyWidth width = MySqlKeyWidth.of(table, columns, queries);
    List<TableIndex> after = new ArrayList<>();
    for (TableIndex index : indexes) {
      TableIndex fitted = index.options().method().isEmpty() ? width.fitted(index, before) : index;
      after.add(fitted);
      if (!fitted.equals(index)) {
        changes.add(
            Change.clause(Phase.ALTER, index.table(), drop(index).text() + ", " + add(fitted)));
      }
    }
    if (types.stream().anyMatch(type -> type.shape().type().startsWith("timestamp"))) {
      changes.addAll(inThisTimeZone());
    }
    return new Alteration(changes, after, dropDefaults);
  }

  private static MySqlColumn named(SqlName column, Map<String, MySqlColumn> columns)
      throws SQLException {
    MySqlColumn found = columns.get(column.name());
    if (found == null) {
      throw new SQLException("The catalog does not show column " + column, "42S22");
    }
    return found;
  }

  private static String definition(NewType type, MySqlColumn column) {
    String name =
        column.isLarge()
            ? (type.size() <= TEXT_BYTES ? "" : "long") + (type.isText() ? "text" : "blob")
            : "%s(%s)".formatted(type.isText() ? "varchar" : "varbinary", type.size());
    String rest = type.shape().rest();
    return name + (type.isText() ? rest : rest.replaceFirst("^ collate \\w+", ""));
  }

  private static Change modify(SqlName table, NewType type, MySqlColumn column) {
    StringBuilder clause =
        new StringBuilder("modify " + type.column() + " " + definition(type, column));
    if (column.fallback() != null && type.isWidening()) {
      // the default of a text must be an expression
      clause.append(
          (column.isLarge() ? " default (%s)" : " default %s").formatted(column.fallback()));
    }
    clause.append(column.isInvisible() ? " invisible" : "");
    type.checks().forEach(check -> clause.append(" check ").append(check));
    return Change.clause(Phase.ALTER, table, clause.toString())
        .withEffects(
            List.of(
                "Altering a column may copy the table. Reads continue, and writes wait"
                    + " until it has finished."));
  }

  /** The text of a timestamp is in the zone of the session, which must be the application's. */
  private List<Change> inThisTimeZone() throws SQLException {
    String zone = MySqlText.literal(String.valueOf(queries.text("select @@session.time_zone")));
    return List.of(
        Change.statement(
                Phase.CLEAR, "set @latchkey_zone = @@session.time_zone, time_zone = " + zone)
            .withEffects(
                List.of("Check that time_zone below is the zone of the application's sessions.")),
        Change.statement(Phase.SWAP, "set time_zone = @latchkey_zone"));
  }

  @Override
  public boolean keepsForeignKeys(NewType type) {
    return false;
  }

  @Override
  public boolean indexesExpressions() throws SQLException {
    return !MySqlText.isMariaDb(queries.connection());
  }

  @Override
  public String dropDefault(SqlName table, SqlName column, ColumnShape shape) throws SQLException {
    return withoutDefault(
        table, named(column, MySqlColumn.of(table, queries)), shape.type() + shape.rest());
  }

  /**
   * Returns the statement that removes a column's default. After {@code drop default}, MySQL
   * rejects an insert that omits even a nullable column. It also refuses {@code set default} for a
   * text.
   */
  private String withoutDefault(SqlName table, MySqlColumn column, String definition)
      throws SQLException {
    String name = quoted(column.name());
    return column.isLarge() && !MySqlText.isMariaDb(queries.connection())
        ? "alter table %s modify %s %s%s"
            .formatted(table, name, definition, column.isInvisible() ? " invisible" : "")
        : "alter table %s alter column %s %s"
            .formatted(table, name, column.isNullable() ? "set default null" : "drop default");
  }

  @Override
  public String dropForeignKey(ForeignKey key) {
    return "alter table %s drop foreign key %s".formatted(key.table(), quoted(key.name()));
  }

  @Override
  public Change addBytes(SqlName table, SqlName column, int size) {
    return Change.clause(Phase.ALTER, table, "add %s varbinary(%s)".formatted(column, size));
  }

  @Override
  public TableIndex fitted(TableIndex index, List<String> wideColumns) throws SQLException {
    return MySqlKeyWidth.of(index.table(), MySqlColumn.of(index.table(), queries), queries)
        .fitted(
            index,
            wideColumns.stream().distinct().collect(Collectors.toMap(name -> name, name -> 0L)));
  }

  @Override
  public List<Change> create(TableIndex index) {
    return List.of(Change.clause(Phase.BUILD, index.table(), add(index)));
  }

  private String add(TableIndex index) {
    String what =
        index.name().equals("PRIMARY")
            ? "primary key"
            : (index.isUnique() ? "unique index " : "index ") + quoted(index.name());
    return "add %s (%s)%s".formatted(what, parts(index), index.options().storage());
  }

  @Override
  public String comparable(String column, boolean ignoresCase) {
    return "cast(%s as binary)".formatted(super.comparable(column, ignoresCase));
  }

  /** A subquery fails with its second row. */
  @Override
  protected String failIf(String condition, String error) {
    return "set @%s = (select 1 union all select 2 from dual where %s)"
        .formatted(error.toLowerCase(Locale.ROOT).replace(' ', '_'), condition);
  }

  @Override
  public Change drop(TableIndex index) {
    return Change.clause(Phase.BUILD, index.table(), "drop index " + quoted(index.name()));
  }

  @Override
  public List<Change> replace(TableIndex key, TableIndex successor, String temporary) {
    return List.of(drop(key), create(successor).get(0));
  }

  @Override
  public List<Change> rewrite(SqlName table) {
    return List.of(
        Change.statement(Phase.ALTER, "optimize table " + table)
            .withEffects(
                List.of(
                    "They need room for a copy of the table. InnoDB locks it briefly, or"
                        + " blocks writes if it has a full-text index.")));
  }

  @Override
  public Script script(List<Change> changes) {
    List<String> statements = new ArrayList<>();
    statements.add("set session lock_wait_timeout = " + LOCK_SECONDS);
    statements.addAll(statements(changes));
    statements.add("set session lock_wait_timeout = default");
    return Script.of(
        changes,
        List.of(
            "Altering a table can abort a transaction that has read it and then writes it."
                + " Choose a time of low load.",
            TIMEOUT),
        statements);
  }
}
