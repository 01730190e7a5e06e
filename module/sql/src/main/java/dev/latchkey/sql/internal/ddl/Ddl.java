package dev.latchkey.sql.internal.ddl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.latchkey.sql.internal.catalog.ColumnShape;
import dev.latchkey.sql.internal.catalog.ForeignKey;
import dev.latchkey.sql.internal.catalog.Location;
import dev.latchkey.sql.internal.catalog.Queries;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.SqlText;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.ddl.Change.Phase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the statements that change a table, and runs none of them. This class writes standard SQL,
 * and a subclass knows its database. A name from the catalog is always quoted.
 */
public class Ddl {

  /** The longest {@code varchar} that all databases allow. */
  protected static final long LONGEST_VARCHAR = 4_000;

  /** How long a statement may wait for its lock, while requests queue up behind it. */
  protected static final int LOCK_SECONDS = 2;

  protected static final String TIMEOUT =
      "A statement fails if it waits %s seconds for a lock. Then ask for the remaining statements again."
          .formatted(LOCK_SECONDS);

  /** The bytes of a name on PostgreSQL, which allows the fewest of the supported databases. */
  private static final int LONGEST_NAME = 63;

  /**
   * How many rows a table may have for its keys to move before its indexes are filled. On a new
   * database, all migrations run in a row, and must pass the rows that they have seeded.
   */
  private static final int SEEDED_ROWS = 100;

  private static final String REENCRYPT_FIRST = "Request reencrypt first";

  protected final Queries queries;

  /**
   * The changes that give columns their new types.
   *
   * @param indexes those of the table afterwards, in the same order as before
   * @param dropDefaults replaces {@link #dropDefault} where that depends on the new type
   */
  public record Alteration(
      List<Change> changes, List<TableIndex> indexes, Map<SqlName, String> dropDefaults) {}

  public Ddl(Connection connection) {
    this.queries = new Queries(connection);
  }

  public String quoted(String name) {
    return SqlText.quoted(name, '"');
  }

  /** Gives columns new types, and keeps their values and their other properties. */
  public Alteration alter(SqlName table, List<NewType> types, List<TableIndex> indexes)
      throws SQLException {
    List<Change> changes = new ArrayList<>();
    for (NewType type : types) {
      for (String sql :
          alterColumn(table, type.column(), type.shape(), type.isText(), type.size())) {
        changes.add(
            Change.statement(Phase.ALTER, sql)
                .withEffects(
                    List.of(
                        "Altering a column locks the table until the statement has finished.")));
      }
    }
    return new Alteration(changes, indexes, Map.of());
  }

  protected List<String> alterColumn(
      SqlName table, SqlName column, ColumnShape shape, boolean isText, long size)
      throws SQLException {
    String type =
        size > LONGEST_VARCHAR
            ? (isText ? "clob" : "blob")
            : "%s(%s)".formatted(isText ? "varchar" : "varbinary", size);
    return List.of(
        "alter table %s alter column %s set data type %s".formatted(table, column, type));
  }

  /** The objects because of which the database refuses to alter a column, such as a view. */
  public List<String> obstaclesToAltering(Location column) throws SQLException {
    return List.of();
  }

  /** Whether a column of a foreign key can get this type. */
  public boolean keepsForeignKeys(NewType type) {
    return type.isWidening();
  }

  /** Whether an update of a column of this key makes inserts into child tables wait. */
  public boolean blocksChildRows(TableIndex key) {
    return false;
  }

  /** A key that rejects the same rows and does not {@link #blocksChildRows}, if there is one. */
  public TableIndex unblocking(TableIndex key) {
    return key;
  }

  /** Undoes {@link #unblocking}, for a key that became partial. */
  public TableIndex referable(TableIndex key) {
    return key;
  }

  /** The size beyond which a column rejects values once it is a part of a B-tree. */
  public long widestIndexed() {
    return ColumnShape.UNLIMITED;
  }

  public boolean indexesExpressions() throws SQLException {
    return false;
  }

  public boolean hasPartialIndexes() {
    return false;
  }

  public String dropDefault(SqlName table, SqlName column, ColumnShape shape) throws SQLException {
    return "alter table %s alter column %s drop default".formatted(table, column);
  }

  public String dropForeignKey(ForeignKey key) {
    return "alter table %s drop constraint %s".formatted(key.table(), quoted(key.name()));
  }

  /** Adds a nullable column of bytes. */
  public Change addBytes(SqlName table, SqlName column, int size) {
    return Change.statement(
        Phase.ALTER, "alter table %s add %s varbinary(%s)".formatted(table, column, size));
  }

  /** Drops a column of indexes. A migration also runs where that column has other content. */
  public List<Change> dropIndexes(SqlName table, SqlName column, int size) {
    List<Change> changes =
        new ArrayList<>(
            verify(
                Phase.VERIFY,
                "exists (select 1 from %s where octet_length(%s) <> %s)"
                    .formatted(table, column, size),
                "Not a column of indexes",
                "These statements fail if the column has values other than blind indexes."));
    changes.add(dropColumn(table, column));
    return changes;
  }

  protected Change dropColumn(SqlName table, SqlName column) {
    return Change.statement(Phase.SWAP, "alter table %s drop column %s".formatted(table, column));
  }

  /** The index as the database accepts it, if some of its columns may be too wide for a key. */
  public TableIndex fitted(TableIndex index, List<String> wideColumns) throws SQLException {
    return index;
  }

  public List<Change> create(TableIndex index) throws SQLException {
    String filter = index.filter();
    return List.of(
        Change.statement(
            Phase.BUILD,
            "create %sindex %s on %s (%s)%s"
                .formatted(
                    index.isUnique() ? "unique " : "",
                    quoted(index.name()),
                    index.table(),
                    parts(index),
                    filter == null ? "" : " where " + filter)));
  }

  /** A unique key that allows many rows in which one of these columns is null. */
  public TableIndex allowingNulls(TableIndex key, List<SqlName> columns) {
    return key;
  }

  /**
   * Fails if a table's indexes are not filled, since a migration also runs where step 2 was
   * skipped. Empty if this database has no such statement.
   */
  public List<Change> requireIndexes(SqlName table, SqlName value, SqlName index) {
    return requireFilled(Phase.VERIFY, table, value, index);
  }

  /**
   * Returns the check that a next column is filled. Its stale values must not be in a key even
   * briefly.
   */
  public List<Change> requireNextIndexes(SqlName table, SqlName value, SqlName next) {
    return requireFilled(Phase.VERIFY_BUILD, table, value, next);
  }

  /**
   * Fails while a column of indexes changes its key. An index begins with five bytes that name it.
   */
  public List<Change> requireOneKey(SqlName table, SqlName index) {
    return verify(
        Phase.VERIFY,
        "(select count(distinct substring(%s from 1 for 5)) from %s) > 1".formatted(index, table),
        REENCRYPT_FIRST,
        "These statements fail while the blind indexes have different keys. Then request reencrypt first.");
  }

  /**
   * Fails if rows would violate a key that ignores case.
   *
   * @param translation turns the key's parts and its filter into expressions of existing columns
   */
  public List<Change> requireDistinct(TableIndex key, UnaryOperator<String> translation) {
    if (!key.parts().stream().allMatch(part -> List.of("", " with =").contains(part.operator()))) {
      return List.of();
    }
    List<String> parts = key.parts().stream().map(TableIndex.Part::value).map(translation).toList();
    String rows =
        Stream.concat(
                parts.stream().map(part -> part + " is not null"),
                Stream.ofNullable(key.filter()).map(translation))
            .collect(joining(") and (", "(", ")"));
    return verify(
        Phase.VERIFY,
        "exists (select 1 from %s where %s group by %s having count(*) > 1)"
            .formatted(key.table(), rows, String.join(", ", parts)),
        "Duplicates that differ only in case",
        "These statements fail before they change anything if unique values differ only in case. Then encrypt-column names the rows.");
  }

  /** The value of a column, to be compared exactly or in lower case, whatever its collation. */
  public String comparable(String column, boolean ignoresCase) {
    return ignoresCase ? "lower(%s)".formatted(column) : column;
  }

  private List<Change> requireFilled(Phase phase, SqlName table, SqlName value, SqlName index) {
    String condition =
        ("exists (select 1 from %1$s where %2$s is not null and %3$s is null)"
                + " and (select 1 from %1$s limit 1 offset %4$s) = 1")
            .formatted(table, value, index, SEEDED_ROWS);
    String effect =
        ("In a table of more than %s rows, these statements fail while a row lacks its blind"
                + " index. Then request reencrypt first.")
            .formatted(SEEDED_ROWS);
    return verify(phase, condition, REENCRYPT_FIRST, effect);
  }

  private List<Change> verify(Phase phase, String condition, String error, String effect) {
    return Stream.ofNullable(failIf(condition, error))
        .map(sql -> Change.statement(phase, sql).withEffects(List.of(effect)))
        .toList();
  }

  /** The error consists of letters and spaces. */
  protected @Nullable String failIf(String condition, String error) {
    return null;
  }

  public Change drop(TableIndex index) {
    return Change.statement(
        Phase.SWAP, "drop index " + index.table().sibling(quoted(index.name())));
  }

  /**
   * Replaces a key so that one of the two is in force at all times.
   *
   * @param temporary a free name, which the successor has while both exist
   */
  public List<Change> replace(TableIndex key, TableIndex successor, String temporary)
      throws SQLException {
    List<Change> changes = new ArrayList<>(create(successor.named(temporary)));
    changes.add(drop(key));
    changes.add(
        Change.statement(
            Phase.SWAP,
            "alter index %s rename to %s"
                .formatted(key.table().sibling(quoted(temporary)), quoted(successor.name()))));
    return changes;
  }

  protected static String parts(TableIndex index) {
    return index.parts().stream()
        .map(
            part ->
                part.expression()
                    + (part.prefix() == 0 ? "" : "(" + part.prefix() + ")")
                    + part.comparison()
                    + part.order()
                    + (index.kind() == TableIndex.Kind.EXCLUSION ? part.operator() : ""))
        .collect(joining(", "));
  }

  /** Whether an object outside of a table has a name that an index of the table cannot share. */
  public boolean isTaken(SqlName table, String name) throws SQLException {
    return false;
  }

  /** A name that every database accepts. A hash replaces the end of a stem that is too long. */
  public static String name(String stem, String suffix) {
    String name = stem + suffix;
    for (int end = stem.length(); name.getBytes(UTF_8).length > LONGEST_NAME; ) {
      end = stem.offsetByCodePoints(end, -1);
      name = "%s_%08x%s".formatted(stem.substring(0, end), stem.hashCode(), suffix);
    }
    return name;
  }

  /** Rewrites a table, so that its files no longer contain earlier values; empty if unknown. */
  public List<Change> rewrite(SqlName table) {
    return List.of();
  }

  /** The statements for changes to one table, in order. Adjacent clauses share a statement. */
  public static List<String> statements(List<Change> changes) {
    List<String> statements = new ArrayList<>();
    SqlName open = null;
    for (Change change :
        changes.stream().distinct().sorted(Comparator.comparing(Change::phase)).toList()) {
      if (open != null && open.equals(change.table())) {
        statements.add(statements.removeLast() + ", " + change.text());
      } else {
        open = change.table();
        statements.add((open == null ? "" : "alter table " + open + " ") + change.text());
      }
    }
    return statements;
  }

  /**
   * The {@link #statements} with what keeps their locks short, whether they run one by one or in
   * the transaction of a migration tool. Needs no open connection.
   */
  public Script script(List<Change> changes) {
    return Script.of(changes, List.of(), statements(changes));
  }

  /**
   * The statements of several steps, for tables that no application uses meanwhile. They share one
   * transaction if the database can roll them back.
   */
  public Script offlineScript(List<List<Change>> steps) {
    return steps.stream().map(this::script).reduce(Script.EMPTY, Script::then);
  }

  /** A {@link #script} that does not block writes while it builds indexes, if that is possible. */
  public Script concurrentScript(List<Change> changes) {
    return script(changes);
  }
}
