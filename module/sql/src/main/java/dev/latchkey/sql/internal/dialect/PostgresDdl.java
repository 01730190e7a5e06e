package dev.latchkey.sql.internal.dialect;

import static java.util.stream.Collectors.joining;

import dev.latchkey.sql.internal.catalog.ForeignKey;
import dev.latchkey.sql.internal.catalog.Location;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.SqlText;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.catalog.TableIndex.Kind;
import dev.latchkey.sql.internal.catalog.TableIndex.Options;
import dev.latchkey.sql.internal.ddl.Change;
import dev.latchkey.sql.internal.ddl.Change.Phase;
import dev.latchkey.sql.internal.ddl.Ddl;
import dev.latchkey.sql.internal.ddl.KeyMeaning;
import dev.latchkey.sql.internal.ddl.NewType;
import dev.latchkey.sql.internal.ddl.Script;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The statements of PostgreSQL, which holds a lock until its transaction ends. Each phase therefore
 * commits. A migration tool runs a failed file again from its first line, so statements tolerate
 * what an earlier attempt has done.
 */
final class PostgresDdl extends Ddl {

  private static final String IF_ABSENT = "index if not exists ";

  private static final String SHORT_LOCKS =
      "set local lock_timeout = '%ss'".formatted(LOCK_SECONDS);

  private static final String BLOCKS =
      "A key of a partitioned table and an exclusion constraint block reads and writes"
          + " until they are built.";

  /** Any change of the columns changes the result of {@code returning *}, as for generated IDs. */
  static final String STALE_PLANS =
      "Without prepareThreshold=0 in the JDBC URL, a prepared query can fail once on"
          + " each open connection. Keep that setting until the last migration.";

  PostgresDdl(Connection connection) {
    super(connection);
  }

  @Override
  public Alteration alter(SqlName table, List<NewType> types, List<TableIndex> indexes)
      throws SQLException {
    List<Change> changes = new ArrayList<>();
    for (NewType type : types) {
      changes.add(new PostgresTypes(queries).alter(table, type, indexes));
    }
    return new Alteration(changes, indexes, Map.of());
  }

  @Override
  public List<String> obstaclesToAltering(Location column) throws SQLException {
    return new PostgresTypes(queries).dependents(column);
  }

  /** Reads a large object and then deletes it, since it would keep the plaintext. */
  static String largeObject(String number, boolean isText) {
    String bytes = "substring(lo_get(%s) from lo_unlink(%s))".formatted(number, number);
    return isText ? "convert_from(%s, 'UTF8')".formatted(bytes) : bytes;
  }

  /**
   * Whether an update of a key's columns blocks writes of child rows. Such an update locks its row
   * {@code for update}, and a foreign key {@code for key share}.
   */
  @Override
  public boolean blocksChildRows(TableIndex key) {
    return key.isReferable();
  }

  /**
   * No foreign key can refer to a partial index. The condition is on the first part, so that the
   * index still serves every query for that part. A deferrable key cannot be partial.
   */
  @Override
  public TableIndex unblocking(TableIndex key) {
    if (!blocksChildRows(key) || !key.options().timing().isEmpty()) {
      return key;
    }
    String first = key.parts().get(0).expression();
    return key.as(Kind.UNIQUE_INDEX)
        .where(key.options().nullsAreEqual() ? KeyMeaning.always(first) : first + " is not null");
  }

  /** The catalog does not show whether the key was a constraint, which can do what an index can. */
  @Override
  public TableIndex referable(TableIndex key) {
    TableIndex whole = key.where(null);

    boolean isPlain =
        key.parts().stream().allMatch(part -> part.equals(TableIndex.Part.of(part.expression())));
    return whole.isReferable() && isPlain ? whole.as(Kind.UNIQUE_CONSTRAINT) : whole;
  }

  /** A third of a page, less the header of the entry. Ciphertexts do not compress. */
  @Override
  public long widestIndexed() {
    return 2_692;
  }

  @Override
  public boolean indexesExpressions() {
    return true;
  }

  @Override
  public boolean hasPartialIndexes() {
    return true;
  }

  @Override
  public String dropForeignKey(ForeignKey key) {
    return dropConstraint(key.table(), key.name());
  }

  private String dropConstraint(SqlName table, String name) {
    return "alter table %s drop constraint if exists %s".formatted(table, quoted(name));
  }

  @Override
  public Change addBytes(SqlName table, SqlName column, int size) {
    return Change.statement(
            Phase.ALTER, "alter table %s add if not exists %s bytea".formatted(table, column))
        .withEffects(List.of(STALE_PLANS));
  }

  @Override
  protected Change dropColumn(SqlName table, SqlName column) {
    return super.dropColumn(table, column).withEffects(List.of(STALE_PLANS));
  }

  @Override
  public List<Change> create(TableIndex index) throws SQLException {
    return isConstraint(index) ? constrain(index, index.name()) : List.of(build(index));
  }

  @Override
  public String comparable(String column, boolean ignoresCase) {
    return "(%s collate \"C\")".formatted(super.comparable(column + "::text", ignoresCase));
  }

  @Override
  protected String failIf(String condition, String error) {
    return "do "
        + SqlText.quoted(
            "begin if %s then raise '%s'; end if; end".formatted(condition, error), '\'');
  }

  @Override
  public Change drop(TableIndex index) {
    return Change.statement(
        Phase.SWAP,
        isConstraint(index)
            ? dropConstraint(index.table(), index.name())
            : "drop index if exists " + index.table().sibling(quoted(index.name())));
  }

  @Override
  public List<Change> replace(TableIndex key, TableIndex successor, String temporary)
      throws SQLException {
    // in a second attempt, the name already belongs to the successor
    Stream<Change> drops =
        Stream.of(key, successor)
            .sorted(Comparator.comparing(each -> !isConstraint(each)))
            .map(this::drop);
    List<Change> rest =
        isConstraint(successor)
            ? constrain(successor, temporary)
            : super.replace(key, successor, temporary);
    return Stream.concat(drops, rest.stream()).distinct().toList();
  }

  private static boolean isConstraint(TableIndex index) {
    return index.kind() == Kind.UNIQUE_CONSTRAINT || index.kind() == Kind.EXCLUSION;
  }

  private List<Change> constrain(TableIndex key, String index) throws SQLException {
    Options options = key.options();
    String add = "alter table %s add constraint %s ".formatted(key.table(), quoted(key.name()));
    if (key.kind() != Kind.EXCLUSION && !isPartitioned(key.table())) {
      return List.of(
          build(key.named(index)),
          Change.statement(
              Phase.SWAP, add + "unique using index " + quoted(index) + options.timing()));
    }
    String sql =
        add
            + (key.kind() == Kind.EXCLUSION ? "exclude" + method(key) : "unique" + nulls(key))
            + " (%s)".formatted(parts(key))
            + options.included()
            + options.storage()
            + (options.tablespace().isEmpty() ? "" : " using index" + options.tablespace())
            + (key.filter() == null ? "" : " where (%s)".formatted(key.filter()))
            + options.timing();
    return List.of(Change.statement(Phase.SWAP, sql).withEffects(List.of(BLOCKS)));
  }

  private Change build(TableIndex index) throws SQLException {
    Options options = index.options();
    String sql =
        (index.isUnique() ? "create unique " : "create ")
            + IF_ABSENT
            + "%s on %s%s (%s)"
                .formatted(quoted(index.name()), index.table(), method(index), parts(index))
            + options.included()
            + nulls(index)
            + options.storage()
            + options.tablespace()
            + (index.filter() == null ? "" : " where " + index.filter());
    return Change.statement(
        isPartitioned(index.table()) ? Phase.BUILD_PARTITIONS : Phase.BUILD, sql);
  }

  private static String method(TableIndex index) {
    return index.options().method().isEmpty() ? "" : " using " + index.options().method();
  }

  private static String nulls(TableIndex index) {
    return index.isUnique() && index.options().nullsAreEqual() ? " nulls not distinct" : "";
  }

  private boolean isPartitioned(SqlName table) throws SQLException {
    return queries.exists(
        "select 1 from pg_class where oid = to_regclass(?) and relkind = 'p'", table.text());
  }

  @Override
  public boolean isTaken(SqlName table, String name) throws SQLException {
    return queries.exists(
        "select 1 from pg_class t join pg_class other using (relnamespace) where t.oid ="
            + " to_regclass(?) and other.relname = ?::name",
        table.text(),
        name);
  }

  /** The statistics of the planner contain sample values. */
  @Override
  public List<Change> rewrite(SqlName table) {
    return List.of(
        Change.statement(Phase.ALTER, "vacuum (full, analyze) " + table)
            .withEffects(
                List.of(
                    "Run them outside of a transaction. They block reads and writes, and"
                        + " need room for a copy of the table.")),
        Change.statement(Phase.SWAP, "vacuum full pg_statistic"));
  }

  @Override
  public Script script(List<Change> changes) {
    return inPhases(changes, false);
  }

  @Override
  public Script concurrentScript(List<Change> changes) {
    return inPhases(changes, true);
  }

  /** One statement is atomic, both on its own and in the transaction of a migration tool. */
  @Override
  public Script offlineScript(List<List<Change>> steps) {
    String body =
        Stream.concat(Stream.of(SHORT_LOCKS), steps.stream().flatMap(it -> statements(it).stream()))
            .collect(joining(";\n    ", "\n  begin\n    ", ";\n  end "));
    String tag = "latchkey";
    while (body.contains("$" + tag + "$")) {
      tag += "_";
    }
    String quote = "$" + tag + "$";
    Script script =
        Script.of(
            steps.stream().flatMap(List::stream).toList(),
            List.of(TIMEOUT),
            List.of("do " + quote + body + quote));
    return new Script(
        script.effects().stream().filter(each -> !each.equals(STALE_PLANS)).toList(),
        script.statements(),
        false);
  }

  private static Script inPhases(List<Change> changes, boolean isConcurrent) {
    Script script = Script.EMPTY;
    for (Phase phase : Phase.values()) {

      List<Change> some = changes.stream().filter(each -> runsIn(phase, each)).toList();
      if (some.stream().anyMatch(each -> each.phase() == phase)) {
        script =
            script.then(
                isConcurrent && phase == Phase.BUILD
                    ? concurrently(some)
                    : transaction(phase, some));
      }
    }
    return script;
  }

  /**
   * Whether a change runs in a phase. psql continues after an error, so each transaction that needs
   * a verification repeats it.
   */
  private static boolean runsIn(Phase phase, Change change) {
    return switch (change.phase()) {
      case VERIFY -> phase == Phase.CLEAR || phase == Phase.SWAP;
      case VERIFY_BUILD -> phase.compareTo(Phase.BUILD) >= 0;
      default -> change.phase() == phase;
    };
  }

  /** Inside of a migration tool's transaction, {@code start transaction} only warns. */
  private static List<String> inTransaction(List<String> work) {
    List<String> statements = new ArrayList<>();
    statements.add("start transaction");
    statements.add(SHORT_LOCKS);
    statements.addAll(work);
    statements.add("commit");
    return statements;
  }

  private static Script transaction(Phase phase, List<Change> changes) {
    String builds = "While an index is built, reads continue and writes wait.";
    List<String> effects =
        switch (phase) {
          case BUILD ->
              List.of(builds + " For a large table, use encrypt-column --concurrently.", TIMEOUT);
          case BUILD_PARTITIONS -> List.of(builds, TIMEOUT);
          default -> List.of(TIMEOUT);
        };
    return Script.of(changes, effects, inTransaction(statements(changes)));
  }

  /**
   * Returns a script that builds indexes concurrently. A build that fails leaves an invalid index,
   * which a second attempt must not accept.
   */
  private static Script concurrently(List<Change> changes) {
    return new Script(
        List.of(
            "With Flyway, set spring.flyway.postgresql.transactional-lock=false, or a"
                + " concurrent build waits indefinitely.",
            "These statements cannot run twice. After a failure, drop any invalid index, and"
                + " replace the file."),
        statements(changes).stream()
            .map(sql -> sql.replaceFirst(IF_ABSENT, "index concurrently "))
            .toList(),
        true);
  }
}
