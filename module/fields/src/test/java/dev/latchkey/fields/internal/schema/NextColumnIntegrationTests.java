package dev.latchkey.fields.internal.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.latchkey.fields.annotation.Normalization;
import dev.latchkey.sql.internal.catalog.Queries;
import dev.latchkey.test.internal.database.MariaDbServer;
import dev.latchkey.test.internal.database.MySqlServer;
import dev.latchkey.test.internal.database.PostgresServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The twins of unique keys. The server itself shows what each of the two columns rejects. */
class NextColumnIntegrationTests extends JudgedTable {

  private static final String ENCRYPTED =
      "create table t (id int, shop int, team varchar(9), gone boolean, email text, phone text,"
          + " email_index varbinary(21), phone_index varbinary(21))";
  private static final String ON_POSTGRES = ENCRYPTED.replace("varbinary(21)", "bytea");
  private static final String ADD_NEXT = "alter table t add email_next bytea";
  private static final String KEY = "create unique index k on t (shop, email_index) where not gone";
  private static final String BLOCKING_KEYS =
      "select count(*) from pg_index where indrelid = 't'::regclass and indisunique"
          + " and indimmediate and indpred is null and indexprs is null";

  NextColumnIntegrationTests() {
    columns = List.of(rotating("email", "index"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "alter table t add constraint k unique (email_index)",
        "alter table t add constraint k unique (shop, email_index) deferrable initially deferred",
        "alter table t add constraint k unique nulls not distinct (email_index, shop) include (id)",
        "alter table t add constraint k unique nulls not distinct (shop, email_index)",
        "alter table t add constraint k exclude (email_index with =, shop with =) where (not gone)",
        "create unique index k on t (email_index desc) where not gone and email_index is not null",
        "create unique index k on t ((case when gone then null else email_index end), left(team, 1))",
        "alter table t add live bytea generated always as (case when not gone then email_index end) stored; create unique index k on t (live) where live is not null",
        "create unique index \"a\"\"; a name that has all the 63 bytes that the database allows!!\" on t (email_index)",
        "alter table t add unique (shop, email_index), add unique (team, email_index)"
      })
  void addsAndRemovesTheTwinOfAKeyOfPostgres(String key) throws SQLException {
    postgres(ON_POSTGRES, key);
    addsAndRemovesTwins();
    assertThat(text(BLOCKING_KEYS)).isEqualTo("0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "alter table t add unique (shop, email_index)",
        "alter table rest add unique (email_index)"
      })
  void addsAndRemovesTheTwinOfAKeyOfPartitions(String key) throws SQLException {
    postgres(
        ON_POSTGRES + " partition by list (shop)", "create table rest partition of t default", key);
    addsAndRemovesTwins();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "create unique index k on t (email_index, team(1)) comment 'it''s'",
        "alter table t modify email_index blob, add unique k (shop, email_index(100))",
        "create unique index k on t (email_index(16))"
      })
  void addsAndRemovesTheTwinOfAKeyOfMariaDb(String key) throws SQLException {
    connect(MariaDbServer.shared().url(), ENCRYPTED, key);
    addsAndRemovesTwins();
  }

  @Tag("mysql")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "create unique index k on t ((if(gone, null, email_index))) invisible",
        "create unique index k on t (email_index desc, (if(gone, null, 'yes')))",
        "alter table t add live varbinary(21) as (if(gone, null, email_index)), add unique k (live)"
      })
  void addsAndRemovesTheTwinOfAKeyOfMySql(String key) throws SQLException {
    connect(MySqlServer.shared().url(), ENCRYPTED, key);
    addsAndRemovesTwins();
  }

  private void addsAndRemovesTwins() throws SQLException {
    run(judge().only(it -> it.step() == Step.PREPARE));
    List<String> original = rejected("email_index", "email_next");
    assertThat(original).isNotEmpty();
    assertThat(rejected("email_next", "email_index")).as("while older instances run").isEmpty();
    assertThat(obstacles()).isNotEmpty().allMatch(it -> it.contains("no valid twin on email_next"));

    follow(judge());
    assertThat(obstacles()).isEmpty();
    assertThat(rejected("email_index", "email_next")).isEqualTo(original);
    assertThat(rejected("email_next", "email_index")).isEqualTo(original);

    run(removal().only(it -> it.step() == Step.PREPARE));
    assertThat(obstacles()).isNotEmpty();
    assertThat(rejected("email_index", "email_next")).isEqualTo(original);
    assertThat(rejected("email_next", "email_index")).isEmpty();

    columns = List.of(indexed("email"));
    follow(removal());
    assertThat(removal().texts())
        .singleElement()
        .asString()
        .startsWith("There is no column t.email_next");
    assertThat(rejected("email_index", "phone_index")).isEqualTo(original);
  }

  /**
   * The pairs of rows that the table rejects if they agree in one index column, and not in the
   * other.
   */
  private List<String> rejected(String guarding, String moving) throws SQLException {
    List<String> rows =
        List.of(
            "1, 'ab', false, 'x'",
            "2, 'ab', false, 'x'",
            "1, 'ac', false, 'x'",
            "1, 'ab', true, 'x'",
            "null, 'b', false, 'x'",
            "1, 'ab', false, null");
    List<String> rejected = new ArrayList<>();
    for (String row : rows) {
      for (String other : List.of(row, rows.get(0))) {
        String values = "('lk:1', %s, 'old'), ('lk:2', %s, 'new')".formatted(row, other);
        try {
          execute(
              "insert into t (email, shop, team, gone, %s, %s) values %s"
                  .formatted(guarding, moving, values),
              "delete from t");
        } catch (SQLException ex) {
          assertThat(ex.getSQLState()).as(ex.getMessage()).startsWith("23");
          rejected.add(values);
        }
      }
    }
    return rejected;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "create unique index k_next on t (email_next) where not gone",
        "create unique index k_next on t (shop, team, email_next) where not gone",
        "create unique index k_next on t (shop, email_next) where gone",
        "create unique index k_next on t (shop, email_next) nulls not distinct where not gone",
        "create unique index k_next on t (shop, email_index, email_next) where not gone",
        "create index k_next on t (shop, email_next) where not gone",
        "alter table t add constraint k_next exclude (shop with =, email_next with =) where (not gone) deferrable"
      })
  void correctsATwinThatRejectsOtherRows(String twin) throws SQLException {
    postgres(ON_POSTGRES, ADD_NEXT, KEY);
    List<String> original = rejected("email_index", "email_next");
    execute(twin);
    assertThat(obstacles()).isNotEmpty();

    follow(judge());
    assertThat(obstacles()).isEmpty();
    assertThat(rejected("email_index", "email_next")).isEqualTo(original);
    assertThat(rejected("email_next", "email_index")).isEqualTo(original);
  }

  @Test
  void acceptsATwinWithAnotherNameOrderAndSpelling() throws SQLException {
    postgres(
        ON_POSTGRES,
        ADD_NEXT,
        KEY,
        "create unique index other on t (email_next desc, shop) include (id) where email_next is not null and (not gone)");
    assertThat(obstacles()).isEmpty();
    assertThat(judge().script().statements()).isEmpty();
  }

  @Test
  void needsNoKeyForAnIndexThatIsNotUnique() throws SQLException {
    postgres(ON_POSTGRES, ADD_NEXT, "create index on t (email_index)");
    assertThat(obstacles()).isEmpty();
    assertThat(judge().script().statements()).isEmpty();
  }

  @Test
  void takesATableThatItCannotFindForUnguarded() throws SQLException {
    postgres();
    assertThat(obstacles()).containsExactly("The unique keys of t.email cannot be read");
  }

  @Test
  void replacesATwinWhoseBuildHasFailed() throws SQLException {
    postgres(
        ON_POSTGRES,
        ADD_NEXT,
        KEY,
        "insert into t (shop, gone, email_next) values (1, false, 'x'), (1, false, 'x')");
    assertThatThrownBy(
            () ->
                execute(
                    "create unique index concurrently k_next on t (shop, email_next) where not gone"))
        .hasMessageContaining("duplicated");
    execute("delete from t");
    assertThat(obstacles()).isNotEmpty();

    follow(judge());
    assertThat(text("select to_regclass('k_next')")).isNull();
    assertThat(rejected("email_next", "email_index"))
        .isEqualTo(rejected("email_index", "email_next"));
  }

  @Test
  void needsTheKeyOfANextColumnOnTheFirstColumnToo() throws SQLException {
    postgres(ON_POSTGRES, ADD_NEXT, "create unique index k_next on t (shop, email_next)");
    assertThat(obstacles())
        .containsExactly("The unique key k_next of t has no valid twin on email_index");
    assertThat(removal().changes(Step.PREPARE)).as("the only key stays").isEmpty();

    follow(judge());
    assertThat(rejected("email_index", "email_next"))
        .isNotEmpty()
        .isEqualTo(rejected("email_next", "email_index"));
  }

  @Test
  void asksForPartialKeysWithoutHoldingBackTheRotation() throws SQLException {
    postgres(
        ON_POSTGRES,
        ADD_NEXT,
        "alter table t add primary key (id), add unique (email_index), add unique (email_next)",
        "create table child (parent int references t)",
        "insert into t (id) values (1)",
        "set lock_timeout = 50");
    assertThat(obstacles()).isEmpty();
    assertThatThrownBy(this::moveIndexesWhileAChildIsInserted).hasMessageContaining("lock timeout");

    follow(judge());
    moveIndexesWhileAChildIsInserted();
  }

  private void moveIndexesWhileAChildIsInserted() throws SQLException {
    try (Connection other =
        DriverManager.getConnection(PostgresServer.shared().url(), "postgres", "")) {
      other.setAutoCommit(false);
      new Queries(other)
          .execute("insert into %s.child values (1)".formatted(connection.getSchema()));
      execute("update t set email_index = 'x', email_next = 'y'");
    }
  }

  @ParameterizedTest
  @CsvSource({"index, 2", "other, 4"})
  void needsATwinForEachCombinationOfKeysets(String keyset, String keys) throws SQLException {
    columns = List.of(rotating("email", "index"), rotating("phone", keyset));
    postgres(ON_POSTGRES, "alter table t add unique (email_index, phone_index)");

    follow(judge());
    assertThat(obstacles()).isEmpty();
    assertThat(
            text(
                "select count(distinct indkey::text) from pg_index where indrelid = 't'::regclass"))
        .isEqualTo(keys);
    assertThatThrownBy(
            () -> execute("insert into t (email_next, phone_next) values ('a', 'b'), ('a', 'b')"))
        .hasMessageContaining("duplicate");
  }

  @Test
  void needsANextColumnForEachIndexOfItsKeysetInAKey() throws SQLException {
    columns = List.of(rotating("email", "index"), indexed("phone"));
    postgres(
        ON_POSTGRES,
        ADD_NEXT,
        "alter table t add unique (email_index, phone_index), add unique (email_next, phone_index)");
    assertThat(obstacles()).singleElement().asString().contains("T.phone", "nextColumn");

    columns = List.of(rotating("email", "other"), indexed("phone"));
    assertThat(obstacles()).isEmpty();
  }

  @Test
  void acceptsATwinOverAGeneratedColumnButNotWithAnotherPrefix() throws SQLException {
    connect(
        MariaDbServer.shared().url(),
        ENCRYPTED,
        "alter table t add email_next varbinary(21), add live varbinary(21) as (if(gone, null, email_index)), add unique k (live, team(1))");
    assertThat(judge().texts()).anyMatch(it -> it.contains("with a generated column"));
    execute(
        "alter table t add live_next varbinary(21) as (if(gone, null, email_next)), add unique twin (live_next, team(2))");
    assertThat(obstacles()).isNotEmpty();
    execute("alter table t drop index twin, add unique twin (live_next, team(1))");
    assertThat(obstacles()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "alter table t add constraint k unique (shop, email)",
        "alter table t add constraint k unique (email) deferrable",
        "alter table t add constraint k unique nulls not distinct (email)",
        "create unique index k on t (lower(email))",
        "create unique index k on t (email) where email is not null"
      })
  void encryptsWithBothKeysAndRestoresTheOriginal(String key) throws SQLException {
    postgres(TABLE, "alter table t add team text", key);
    String keys =
        "select string_agg(concat(pg_get_indexdef(indexrelid), (select contype from pg_constraint where conindid = indexrelid)), '') from pg_index where indrelid = 't'::regclass and indisunique";
    String original = text(keys);

    Verdict verdict = judge();
    follow(verdict);
    follow(verdict); // as after a timeout in a later statement
    assertThat(text(BLOCKING_KEYS)).isEqualTo("0");
    assertThat(rejected("email_next", "email_index"))
        .isNotEmpty()
        .isEqualTo(rejected("email_index", "email_next"));

    goBack();
    assertThat(text(keys)).isEqualTo(original);
  }

  @Test
  void buildsNoTwinBeforeTheColumnIsFilled() throws SQLException {
    postgres(
        ON_POSTGRES,
        KEY,
        "insert into t (email, email_index) select n, n::text::bytea from generate_series(0, 100) n");
    assertThat(failuresInPsql(judge())).anyMatch(it -> it.contains("reencrypt"));
    assertThat(text("select to_regclass('k_next')")).isNull();

    execute("update t set email_next = email_index");
    follow(judge());
  }

  @Test
  void dropsNoTwinWhileTheFirstColumnChangesItsKey() throws SQLException {
    postgres(ON_POSTGRES, KEY, "insert into t (email_index) values ('key 1: a'), ('key 2: b')");
    follow(judge());
    Verdict twins = removal().only(it -> it.step() == Step.PREPARE);
    assertThat(failuresInPsql(twins)).anyMatch(it -> it.contains("reencrypt"));
    assertThat(obstacles()).isEmpty();

    execute("update t set email_index = 'key 2: a' where email_index = 'key 1: a'");
    assertThat(failuresInPsql(twins)).isEmpty();
    assertThat(obstacles()).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"email", "email_index", "shop", "photo"})
  void removesNoOtherColumn(String name) throws SQLException {
    postgres(ON_POSTGRES, "alter table t add photo bytea", "insert into t (photo) values ('GIF')");
    Verdict verdict = TableJudge.withoutNextColumn(name, columns, connection);
    assertThat(verdict.texts()).singleElement().asString().contains("Check its name");
    assertThat(verdict.script().statements()).isEmpty();
  }

  @Test
  void dropsNoOtherDataWithStatementsFromAnEmptyDatabase() throws SQLException {
    postgres(ON_POSTGRES, "alter table t add photo bytea");
    Verdict verdict = TableJudge.withoutNextColumn("photo", columns, connection);
    execute("insert into t (photo) values ('GIF')");

    assertThat(failuresInPsql(verdict)).anyMatch(it -> it.contains("Not a column of indexes"));
    assertThat(text("select count(photo) from t")).isEqualTo("1");
  }

  @Test
  void warnsOfPreparedQueriesWhenItAddsOrDropsTheColumn() throws SQLException {
    postgres(ON_POSTGRES);
    assertThat(judge().script().effects()).anyMatch(it -> it.contains("prepareThreshold=0"));
    follow(judge());
    assertThat(removal().script().effects()).anyMatch(it -> it.contains("prepareThreshold=0"));
  }

  /** psql continues after an error. */
  private List<String> failuresInPsql(Verdict verdict) {
    return verdict.script().statements().stream()
        .map(each -> catchThrowable(() -> execute(each)))
        .filter(Objects::nonNull)
        .map(Throwable::toString)
        .toList();
  }

  private List<String> obstacles() throws SQLException {
    return judge().unguarded().get(columns.get(0));
  }

  private Verdict removal() throws SQLException {
    return TableJudge.withoutNextColumn("email_next", columns, connection);
  }

  private static ColumnNeeds rotating(String name, String keyset) {
    return needs(
        name,
        new ColumnNeeds.Index(
            name + "_index",
            name + "_next",
            keyset,
            Normalization.CASE_FOLD,
            true,
            true,
            List.of()));
  }
}
