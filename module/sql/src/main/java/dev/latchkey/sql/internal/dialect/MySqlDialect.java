package dev.latchkey.sql.internal.dialect;

import dev.latchkey.sql.internal.catalog.ColumnShape;
import dev.latchkey.sql.internal.catalog.ColumnShape.Kind;
import dev.latchkey.sql.internal.catalog.Dialect;
import dev.latchkey.sql.internal.catalog.Location;
import dev.latchkey.sql.internal.catalog.Queries;
import dev.latchkey.sql.internal.catalog.Relation;
import dev.latchkey.sql.internal.catalog.SkippableTriggers;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.SqlText;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.catalog.Trigger;
import dev.latchkey.sql.internal.syntax.Sql;
import dev.latchkey.sql.internal.syntax.Token;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** MySQL and MariaDB, which may cut values silently and may not roll back. */
final class MySqlDialect extends Dialect implements SkippableTriggers {

  /** All {@code varchar} columns of a table share 65,535 bytes, and a character takes four. */
  static final long VARCHARS_PER_ROW = 16_000;

  private static final long TEXT_BYTES = 65_535;
  private static final int DUPLICATE = 1_062;
  private static final int CHECK_VIOLATED = 3_819;

  /** A row has changed since the snapshot, or its lock was not released in time. */
  private static final Set<Integer> CONFLICTS = Set.of(1_020, 1_205);

  /** Where a log without events ends. */
  private static final int FIRST_POSITION = 4;

  private static final Map<String, Long> BYTES_BY_PREFIX =
      Map.of("tiny", 255L, "", TEXT_BYTES, "medium", 16_777_215L, "long", ColumnShape.UNLIMITED);

  /** Engines that store their rows. Others, such as FEDERATED, may read them from a view. */
  private static final Pattern STORING =
      Pattern.compile(
          "(?i)innodb|(mrg_)?myisam|aria|memory|csv|archive|rocksdb|tokudb|ndb(cluster)?|mroonga");

  private static final String NAMED =
      " where table_schema = coalesce(?, database()) and table_name = ?";

  private static final String COLUMNS =
      "select column_name `Field`, column_type `Type`, collation_name `Collation`,"
          + " is_nullable `Null`, nullif(column_default, 'NULL') `Default`, column_comment `Comment`"
          + " from information_schema.columns"
          + NAMED;

  private static final Pattern SIZED = Pattern.compile("(var)?(char|binary)\\((\\d+)\\).*");
  private static final Pattern LARGE = Pattern.compile("(tiny|medium|long|)(text|blob)\\b.*");
  private static final Pattern AGGREGATES =
      Pattern.compile(
          "(?i)count|min|max|sum|avg|group_concat|bit_(and|or|xor)|std|stddev\\w*|variance|var_\\w+"
              + "|json_(array|object)agg|st_collect");

  MySqlDialect(Connection connection) {
    super(connection);
  }

  @Override
  public String updateOne(String table, String assignments, String condition) {
    return "update %s set %s where %s limit 1".formatted(table, assignments, condition);
  }

  @Override
  public String limit(int rows) {
    return "limit " + rows;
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
  public String size(String column, boolean isBinary) {
    return "length(%s)".formatted(column);
  }

  @Override
  public String utf8(String text) {
    return "cast(convert(%s using utf8mb4) as binary)".formatted(text);
  }

  @Override
  public String sameOrBothNull(String column, String bytes, String expected) {
    return bytes + " <=> " + expected;
  }

  /** MySQL accepts no less than a second. A single row waits, or a busy one might never be free. */
  @Override
  public LockTimeout lockTimeout(boolean isBatch) throws SQLException {
    int seconds = isBatch && MySqlText.isMariaDb(connection) ? 0 : 1;
    return new LockTimeout(
        "select @@innodb_lock_wait_timeout", "set innodb_lock_wait_timeout = ", seconds);
  }

  /** A short wait is not enough: InnoDB ends a deadlock immediately, and the batch would win. */
  @Override
  public boolean skipsLockedRows() throws SQLException {
    // MariaDB does not wait, and must not combine that with skipping
    return !MySqlText.isMariaDb(connection)
        && connection.getMetaData().getDatabaseMajorVersion() >= 8;
  }

  @Override
  public String selectForUpdate(String columns, String table, String condition) {
    return "select %s from %s where %s for update".formatted(columns, table, condition);
  }

  @Override
  public boolean locksGaps() {
    return true;
  }

  @Override
  public boolean truncates() {
    return true;
  }

  @Override
  public SQLException duplicate(String message) {
    return new SQLIntegrityConstraintViolationException(message, "23000", DUPLICATE);
  }

  @Override
  public String standardState(String state, int code) {
    if (code == CHECK_VIOLATED) {
      return "23514";
    }
    return code == DUPLICATE ? "23505" : CONFLICTS.contains(code) ? "40001" : state;
  }

  @Override
  public boolean isStandby() throws SQLException {
    // MariaDB 12 has names for the values of read_only
    return queries.exists(
        "select 1 from dual where concat(@@read_only) not in ('0', 'OFF') or @@innodb_read_only");
  }

  @Override
  public boolean isReplicated(SqlName table) throws SQLException {
    try {
      return queries.first("show replica status", row -> hasStarted(row) ? true : null) != null;
    } catch (SQLException ex) {
      if (String.valueOf(ex.getSQLState()).startsWith("42")) {
        return false; // it needs a privilege, without which only read_only shows a replica
      }
      throw ex;
    }
  }

  /**
   * Whether a replication channel has ever started. A server whose channel has stopped is still a
   * replica.
   */
  private static boolean hasStarted(ResultSet channel) throws SQLException {
    ResultSetMetaData columns = channel.getMetaData();
    for (int i = 1; i <= columns.getColumnCount(); i++) {
      String name = columns.getColumnLabel(i);
      if ((name.endsWith("_Running") && !"No".equals(channel.getString(i)))
          || (name.endsWith("_Server_Id") && channel.getLong(i) != 0)
          || (name.equals("Relay_Log_Pos") && channel.getLong(i) > FIRST_POSITION)) {
        return true;
      }
    }
    return false;
  }

  /** MySQL keeps its catalog in InnoDB tables. MariaDB does not. */
  @Override
  public boolean catalogTakesSnapshot() throws SQLException {
    return !connection.getAutoCommit() && !MySqlText.isMariaDb(connection);
  }

  /** Returns the current schema. Only the driver of MariaDB notices the statement {@code use}. */
  @Override
  public @Nullable String currentSchema() throws SQLException {
    return connection.getMetaData().getDriverName().contains("MariaDB")
        ? super.currentSchema()
        : queries.text("select database()");
  }

  @Override
  public boolean hasNamesakes(SqlName table) throws SQLException {
    return table.schema(UnaryOperator.identity()) == null
        && queries.exists(
            "select count(*) from information_schema.tables where table_name = ?"
                + " having count(*) > 1",
            table.name());
  }

  @Override
  public @Nullable Long sizeOf(SqlName table) throws SQLException {
    return queries.first(
        "select data_length + index_length from information_schema.tables" + NAMED,
        row -> row.getLong(1),
        table.schema(UnaryOperator.identity()),
        table.name());
  }

  /** An enum is sorted by its position, but compared by its text. */
  @Override
  public UnaryOperator<String> sortable(SqlName table) throws SQLException {
    List<String> enums =
        columns(
            table,
            row ->
                row.getString("Type").matches("(?is)(enum|set)\\(.*")
                    ? row.getString("Field")
                    : null);
    return column ->
        enums.stream().anyMatch(SqlName.of(column).name()::equalsIgnoreCase)
            ? "concat(" + column + ")"
            : column;
  }

  @Override
  public List<String> stampedColumns(SqlName table) throws SQLException {
    return columns(
        table,
        row ->
            String.valueOf(row.getString("Extra")).matches("(?is).*on update.*")
                    && String.valueOf(row.getString("Privileges")).contains("update")
                ? SqlText.quoted(row.getString("Field"), '`')
                : null);
  }

  private <T> List<T> columns(SqlName table, Queries.RowMapper<T> mapper) throws SQLException {
    return queries.all("show full columns from " + table, mapper);
  }

  @Override
  protected @Nullable Relation find(SqlName name) throws SQLException {
    Relation found =
        queries.first(
            "select table_schema, table_name, table_type, engine from information_schema.tables"
                + NAMED,
            MySqlDialect::relation,
            name.schema(UnaryOperator.identity()),
            name.name());
    if (found == null || found.kind() != Relation.Kind.VIEW) {
      return found;
    }
    String definition =
        "select view_definition from information_schema.views"
            + NAMED
            + " and view_definition <> ''";
    return found.asView(queries.text(definition, found.schema(), found.name()), null);
  }

  private static Relation relation(ResultSet row) throws SQLException {
    Relation table = Relation.table(row.getString(1), row.getString(1), row.getString(2));
    String type = row.getString(3);
    String engine = String.valueOf(row.getString(4));
    if (type.equals("VIEW")) {
      return table.asView(/* query= */ null, /* reader= */ null);
    }
    if (!STORING.matcher(engine).matches()) {
      return table.asOther("a table of the engine " + engine);
    }
    return switch (type) {
      case "BASE TABLE" -> table;
      case "SYSTEM VERSIONED" -> table.asVersioned();
      default -> table.asOther("of the type " + type.toLowerCase(Locale.ROOT));
    };
  }

  @Override
  protected @Nullable ColumnShape shape(SqlName table, SqlName column, @Nullable Location stored)
      throws SQLException {
    Queries.RowMapper<ColumnShape> named =
        row -> row.getString("Field").equalsIgnoreCase(column.name()) ? shape(row) : null;
    try {
      return columns(table, named).stream().findFirst().orElse(null);
    } catch (SQLException ex) {
      if (isDenied(ex)) { // MariaDB describes a table only to a user who may select
        return queries.first(COLUMNS, named, table.schema(UnaryOperator.identity()), table.name());
      }
      if ("42S02".equals(ex.getSQLState())) {
        return null;
      }
      throw ex;
    }
  }

  private static ColumnShape shape(ResultSet row) throws SQLException {
    String type = row.getString("Type").toLowerCase(Locale.ROOT);
    String collation = String.valueOf(row.getString("Collation"));
    Matcher sized = SIZED.matcher(type);
    Matcher large = LARGE.matcher(type);
    Kind kind;
    long room = ColumnShape.UNLIMITED;
    if (sized.matches()) {
      boolean isPadded = sized.group(1) == null;
      kind = sized.group(2).equals("char") ? Kind.TEXT : isPadded ? Kind.PADDED_BYTES : Kind.BYTES;
      room = Long.parseLong(sized.group(3));
    } else if (large.matches()) {
      kind = large.group(2).equals("text") ? Kind.TEXT : Kind.BYTES;
      int width = collation.startsWith("utf32") ? 4 : collation.matches("(ucs2|utf16).*") ? 2 : 1;
      room = BYTES_BY_PREFIX.getOrDefault(large.group(1), TEXT_BYTES) / width;
    } else {
      kind = type.matches("(json|set).*") ? Kind.DOCUMENT : Kind.SCALAR;
    }
    String comment = row.getString("Comment");
    String rest =
        (collation.equals("null") ? "" : " collate " + collation)
            + (row.getString("Null").equals("NO") ? " not null" : "")
            + (comment.isEmpty() ? "" : " comment " + MySqlText.literal(comment));
    boolean hasDefault = !Objects.toString(row.getString("Default"), "NULL").equals("NULL");
    return new ColumnShape(kind, type, room, hasDefault, rest);
  }

  @Override
  public void startReadOnly() throws SQLException {
    queries.execute("start transaction read only");
  }

  @Override
  protected List<TableIndex> indexes(Relation table, SqlName name) throws SQLException {
    return TableIndex.joined(
        queries.all(
            MySqlIndexes.PARTS, row -> MySqlIndexes.part(row, name), table.schema(), table.name()));
  }

  @Override
  protected List<String> readers(Location column) throws SQLException {
    return queries.all(
        "select table_name, view_definition from information_schema.views where table_schema = ?",
        row ->
            Sql.mayName(row.getString(2), column.table().name())
                    && Sql.mayName(row.getString(2), column.name())
                ? "view " + row.getString(1)
                : null,
        column.table().schema());
  }

  @Override
  protected List<Generated> generatedColumns(Relation table) throws SQLException {
    return queries.all(
        "select column_name, generation_expression from information_schema.columns"
            + NAMED
            + " and generation_expression <> '' order by ordinal_position",
        row ->
            new Generated(
                row.getString(1),
                MySqlText.isMariaDb(connection)
                    ? row.getString(2)
                    : MySqlText.unescaped(row.getString(2))),
        table.schema(),
        table.name());
  }

  /** A check in the column's own definition has no name: redefining the column drops it. */
  @Override
  protected List<Check> checks(SqlName table, SqlName column, Location stored) throws SQLException {
    String definition = queries.first("show create table " + table, row -> row.getString(2));
    List<Check> checks = new ArrayList<>();
    for (String line : String.valueOf(definition).lines().toList()) {
      Sql item = Sql.read(line).orElse(null);
      int check = item == null ? 0 : item.indexOf("check");
      if (item != null && item.isCall(check) && item.inside(check + 1).names(column.name())) {
        checks.add(
            new Check(
                item.at(item.at(0).is("constraint") ? 1 : 0).name(),
                item.at(check + 1).text(),
                !namesOnly(column, item.inside(check + 1)),
                item.at(0).isNamed(column.name())
                    ? ""
                    : "alter table %s drop constraint %s"
                        .formatted(table, item.at(item.at(0).is("constraint") ? 1 : 0).text())));
      }
    }
    return checks;
  }

  /** The database quotes the names of columns, and no others. */
  private static boolean namesOnly(SqlName column, Sql condition) {
    List<Token> names = condition.all().filter(it -> it.isName() && !it.is(it.name())).toList();
    return !names.isEmpty() && names.stream().allMatch(it -> it.isNamed(column.name()));
  }

  /** A trigger that runs afterwards may not change its own table, and a view has none. */
  @Override
  protected List<Trigger> triggers(Relation table) throws SQLException {
    List<Trigger> triggers =
        new ArrayList<>(
            queries.all(
                """
                select trigger_name, event_manipulation, action_statement
                from information_schema.triggers
                where event_object_schema = ? and event_object_table = ?
                  and event_manipulation <> 'DELETE' and action_timing = 'BEFORE'
                """,
                row ->
                    new Trigger(
                        row.getString(1),
                        row.getString(2).contains("UPDATE"),
                        row.getString(3),
                        "drop trigger "
                            + queries
                                .portable(table)
                                .sibling(SqlText.quoted(row.getString(1), '`'))),
                table.schema(),
                table.name()));
    if (table.kind() != Relation.Kind.VIEW && !MySqlGrants.showTriggers(grants(), table)) {
      triggers.add(Trigger.UNSEEN);
    }
    return triggers;
  }

  /**
   * Returns the user's grants; empty if a proxy does not pass the statement on, or the server has
   * no grants.
   */
  private List<String> grants() {
    try {
      return queries.all("show grants", row -> row.getString(1));
    } catch (SQLException ex) {
      return List.of();
    }
  }

  @Override
  protected boolean rollsBack(Relation table) throws SQLException {
    return queries.exists(
        "select 1 from information_schema.tables join information_schema.engines using (engine)"
            + NAMED
            + " and transactions = 'YES'",
        table.schema(),
        table.name());
  }

  @Override
  public String rowAfter(int skipped) {
    return "limit 1 offset " + skipped;
  }

  @Override
  public boolean readsFromSnapshot() {
    return true;
  }

  /**
   * Whether a function may change the number of rows. Without {@code ONLY_FULL_GROUP_BY}, an
   * aggregate next to a column returns one row.
   */
  @Override
  protected boolean changesRows(String function) {
    return AGGREGATES.matcher(function).matches();
  }

  /** The condition compares bytes, since a collation may ignore a change of case. */
  @Override
  public String adviceToSkip(Relation table, String trigger, Predicate<String> isSkipped)
      throws SQLException {
    List<String> unchanged =
        queries.all(
            "select column_name from information_schema.columns"
                + NAMED
                + " and coalesce(generation_expression, '') = '' order by ordinal_position",
            row ->
                isSkipped.test(row.getString(1))
                    ? null
                    : "cast(old.%1$s as binary) <=> cast(new.%1$s as binary)"
                        .formatted(SqlText.quoted(row.getString(1), '`')),
            table.schema(),
            table.name());
    return ("replace it with a column that has `on update current_timestamp`, if it only keeps a"
            + " time. If it keeps a history, put its body inside \"if not (%s) then ... end if\","
            + " and allow it. It then also skips a save that changes none of these columns")
        .formatted(String.join(" and ", unchanged));
  }

  /** MariaDB shows their names to a user who may update the table. */
  @Override
  protected boolean hidesUpdateTriggers(Relation table) throws SQLException {
    return !MySqlText.isMariaDb(connection) && !MySqlGrants.showTriggers(grants(), table);
  }

  @Override
  protected List<String> updateTriggers(Relation table) throws SQLException {
    return queries.all(
        "select trigger_name from information_schema.triggers where event_object_schema = ?"
            + " and event_object_table = ? and event_manipulation like '%UPDATE%'",
        row -> row.getString(1), table.schema(), table.name());
  }
}
