package dev.latchkey.fields.internal.schema;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.latchkey.fields.annotation.Normalization;
import dev.latchkey.sql.internal.ddl.Ddl;
import dev.latchkey.test.internal.database.MariaDbServer;
import dev.latchkey.test.internal.database.MySqlServer;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The statements of the judge, run on real servers and compared through their own catalogs. */
class TableJudgeIntegrationTests extends JudgedTable {

  /** The oracle is the planner, with the condition by which a write looks for its duplicate. */
  @Test
  void indexesTheLowerCaseOfPlaintextRowsUntilTheRolloutEnds() throws SQLException {
    postgres(
        TABLE,
        "create unique index k on t (email)",
        "create unique index l on t (lower(phone))",
        "insert into t (id, email) select n, 'User' || n from generate_series(1, 20000) n");
    String lower =
        "select string_agg(indexname, ',') from pg_indexes"
            + " where schemaname = current_schema() and indexname like '%lower'";
    Verdict verdict = judge();

    for (Step step : List.of(Step.PREPARE, Step.CONSTRAIN)) { // as in a pause
      execute(
          Ddl.statements(verdict.changes(step).stream().filter(it -> !it.isCheck()).toList())
              .toArray(String[]::new));
    }
    execute("analyze t");

    assertThat(
            text(
                "explain (format json) select email from t where (email_index in ('a', 'b')"
                    + " or (email_index is null and lower(email) in (lower('USER7'))))"))
        .contains("ix_t_email_lk_lower")
        .doesNotContain("Seq Scan");
    assertThat(text(lower)).isEqualTo("ix_t_email_lk_lower");
    assertThat(judge().texts()).noneMatch(it -> it.contains("lk_lower"));
    assertThat(TableJudge.leftovers(columns, connection).script().statements())
        .contains("drop index if exists \"ix_t_email_lk_lower\"");
    goBack();
    assertThat(text("select coalesce((%s), 'none')".formatted(lower))).isEqualTo("none");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "alter table t add constraint k unique (email, phone)",
        "alter table t add constraint k unique (shop, email) deferrable initially deferred",
        "alter table t add constraint k unique nulls not distinct (email) include (id)",
        "alter table t add constraint k exclude (email with =, shop with =) where (not gone)",
        "create unique index k on t (email desc, shop nulls first) with (fillfactor = 70)",
        "create unique index k on t (\"group\", \"a\"\"); drop table t; --\", email) where not gone"
      })
  void movesAKeyOfPostgresWithItsNameAndOptionsAndBack(String key) throws SQLException {
    postgres(TABLE, "alter table t add \"group\" int, add \"a\"\"); drop table t; --\" int", key);
    String definition =
        "select concat(pg_get_indexdef('k'::regclass), (select pg_get_constraintdef(oid)"
            + " from pg_constraint where conindid = 'k'::regclass))";
    String original = text(definition);
    Verdict verdict = judge();

    follow(verdict);
    follow(verdict); // as after a timeout in a later statement

    assertThat(text(definition)).isEqualTo(original.replaceAll("email|phone", "$0_index"));
    goBack();
    assertThat(text(definition)).isEqualTo(original);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "create unique index k on t (lower(trim(email)) text_pattern_ops) where not gone",
        "create unique index k on t ((case when gone then null else lower(email) end))",
        "create unique index k on t (left(email, 5)) where not gone",
        "create unique index k on t (md5(email)) where email is not null and not gone"
      })
  void movesAKeyOfPostgresThatComputes(String key) throws SQLException {
    postgres(TABLE, key);
    assertThat(judge().script().effects()).anyMatch(it -> it.contains("builds the index k again"));
    movesAKeyOfTheRowsThatAreNotGone();
  }

  @Tag("mysql")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "create unique index k on t ((if(gone, null, lower(email)))) comment 'it''s' invisible",
        "create unique index k on t (email desc, (if(gone, null, 'yes')))"
      })
  void movesAKeyOfMySqlThatComputes(String key) throws SQLException {
    connect(MySqlServer.shared().url(), TABLE, key);
    assertThat(judge().texts())
        .filteredOn(it -> it.contains("index k would be too wide"))
        .hasSize(key.contains("lower") ? 1 : 0);
    movesAKeyOfTheRowsThatAreNotGone();
  }

  @Tag("mysql")
  @Test
  void movesAKeyOfMySqlOverAGeneratedColumn() throws SQLException {
    connect(
        MySqlServer.shared().url(),
        TABLE,
        "alter table t add live varchar(100) as (if(gone, null, email)), add unique k (live)");
    assertThat(judge().texts()).anyMatch(it -> it.matches(".*column live.*drop it after step 3"));
    run(judge());
    execute("alter table t drop live");
    movesAKeyOfTheRowsThatAreNotGone();
  }

  private void movesAKeyOfTheRowsThatAreNotGone() throws SQLException {
    String insert = "insert into t (gone, email, email_index) values ";
    follow(judge());
    execute(insert + "(false, 'a', '1'), (true, 'b', '1'), (true, 'c', '1')");
    assertThatThrownBy(() -> execute(insert + "(false, 'd', '1')"))
        .hasMessageFindingMatch("\\bk\\b");
    goBack();
    execute(insert + "(false, 'd', '1'), (true, 'a', '2')");
    assertThatThrownBy(() -> execute(insert + "(false, 'a', '3')"))
        .hasMessageFindingMatch("\\bk\\b");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void movesNoKeyToEmptyIndexesButPassesSeededRows(boolean isPostgres) throws SQLException {
    if (isPostgres) {
      postgres(TABLE);
    } else {
      connect(MariaDbServer.shared().url(), TABLE);
    }
    execute(
        "create unique index k on t (email)",
        IntStream.rangeClosed(0, 100)
            .mapToObj("('%s')"::formatted)
            .collect(joining(", ", "insert into t (email) values ", "")));

    run(judge().only(it -> it.step() == Step.PREPARE));
    execute(
        "update t set email_index = %s where email <> '0'"
            .formatted(isPostgres ? "email::bytea" : "email"));
    List<String> statements = judge().script().statements();
    // psql continues after an error, and the client of MySQL stops
    Stream<Throwable> failures =
        statements.stream()
            .map(each -> catchThrowable(() -> execute(each)))
            .filter(Objects::nonNull);
    assertThat((isPostgres ? failures : failures.limit(1)).toList().get(0))
        .hasMessageFindingMatch("reencrypt|more than 1 row");
    assertThatThrownBy(() -> execute("insert into t (email) values ('0')"))
        .hasMessageContaining("uplicate");

    execute("delete from t where email = '1'");
    follow(judge());
  }

  @ParameterizedTest
  @CsvSource({"UK_4m8ew8qnw0dba3qkvcgi2et0, 1", "wider_on_purpose, 0"})
  void takesAWiderKeyForTheMappedOneUnlessItWasGenerated(String name, int missing)
      throws SQLException {
    columns =
        List.of(
            needs(
                "email",
                new ColumnNeeds.Index(
                    "email_index",
                    null,
                    "index",
                    Normalization.UNICODE,
                    true,
                    true,
                    List.of(List.of("email_index")))));
    postgres(
        TABLE,
        "alter table t add email_index bytea, add phone_index bytea",
        "create unique index %s on t (email_index, phone_index)".formatted(name));

    assertThat(judge().newKeys()).hasSize(missing);
    follow(judge());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | unique index k on t (email)                | ix_t_email_index ix_t_email_lk_lower k_plain
          true  | unique index k on t (lower(email))         | ix_t_email_index k_plain
          true  | unique index k on t (shop, email)          | ix_t_email_lk_lower k_plain
          true  | unique index k on t (email) where not gone | ix_t_email_lk_lower k_plain
          true  | index own_plain on t (email)               | ''
          false | unique index k on t (email)                | ix_t_email_index k_plain
          false | unique index k on t (shop, email)          | k_plain
          """)
  void offersToDropOnlyTheIndexesThatNothingNeeds(boolean isPostgres, String index, String offered)
      throws SQLException {
    if (isPostgres) {
      postgres(TABLE, "create " + index);
    } else {
      connect(MariaDbServer.shared().url(), TABLE, "create " + index);
    }
    run(judge().only(it -> it.step() == Step.PREPARE));
    assertThat(TableJudge.leftovers(columns, connection).texts()).as("before step 3").isEmpty();
    follow(judge());

    Verdict leftovers = TableJudge.leftovers(columns, connection);

    assertThat(
            leftovers.texts().stream()
                .map(it -> it.split(" ", -1)[2])
                .sorted()
                .collect(joining(" ")))
        .isEqualTo(offered);
    follow(leftovers);
    assertThat(TableJudge.leftovers(columns, connection).texts()).isEmpty();
  }

  @Test
  void copiesACompositeIndexOnce() throws SQLException {
    postgres(TABLE, "create index on t (shop, email, phone)");
    assertThat(judge().script().statements())
        .filteredOn(it -> it.endsWith("(shop, email_index, phone_index)"))
        .hasSize(1);
    follow(judge());
  }

  @Test
  void holdsBackAKeyThatIgnoresCaseUntilTheIndexDoes() throws SQLException {
    postgres(TABLE, "create unique index k on t (lower(email))");
    assertThat(judge().findings()).noneMatch(Finding::isObstacle);
    columns = List.of(indexed("email", Normalization.UNICODE));
    assertThat(judge().only(Finding::isObstacle).texts())
        .singleElement()
        .asString()
        .contains("Before step 3", "CASE_FOLD");
  }

  @Test
  void movesAKeyOfAPartitionedTable() throws SQLException {
    postgres(
        TABLE + " partition by list (shop)",
        "create table rest partition of t default",
        "alter table t add constraint k unique (shop, email)");
    follow(judge());
    assertThat(text("select pg_get_indexdef('k'::regclass)")).endsWith("(shop, email_index)");
  }

  @Test
  void replacesKeysThatWereMovedOneColumnAtATime() throws SQLException {
    postgres(
        TABLE,
        "alter table t add email_index bytea, add phone_index bytea",
        "create unique index on t (email_index, phone)",
        "create unique index on t (email, phone_index)",
        "alter table t add constraint k unique (email, phone)");
    follow(judge());
    assertThat(
            text(
                "select string_agg(pg_get_indexdef(indexrelid), '') from pg_index where"
                    + " indrelid = 't'::regclass and indisunique"))
        .containsOnlyOnce("CREATE")
        .contains("INDEX k ", "(email_index, phone_index)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          create view v as select email from t                                 | 1 | view v
          create policy p on t using (email is not null)                       | 1 | policy p
          alter table t add g text generated always as (lower(email)) stored   | 1 | column g
          create unique index k on t (split_part(email, '@', 2))               | 3 | key k
          create unique index k on t (email) where email <> ''                 | 3 | key k
          alter table t add constraint c check (gone or email like '%@%')      | 3 | constraint c
          """)
  void namesAnObstacle(String statement, int step, String name) throws SQLException {
    postgres(TABLE, statement);
    assertThat(judge().only(Finding::isObstacle).texts())
        .singleElement()
        .asString()
        .startsWith("Before step " + step)
        .contains(name);
  }

  @Test
  void namesWhatWouldSeeOrRejectCiphertexts() throws SQLException {
    columns = List.of(indexed("email").withRoomFor(8_000));
    postgres(
        "create table t (email text, copy varchar(50) generated always as (email) stored)"
            + " partition by list (email)",
        "create view v as select email from t",
        "create policy p on t using (email = user)",
        "create index whole on t (email)",
        "create index parsed on t ((email::int))");

    assertThat(String.join(" ", judge().texts()))
        .contains(
            "the view v",
            "the policy p",
            "the partition key",
            "the index parsed",
            "index such as whole",
            "longer than that column")
        .doesNotContain("Before step");
  }

  @Test
  void keepsInStepOneWhatTheRunningVersionNeeds() throws SQLException {
    postgres(
        "create domain number as varchar(20) not null default '0'",
        "create table t (email varchar(99) collate \"C\" default '@' check (email like"
            + " '%@%'), phone number, check (email is not null or phone is not null))");

    run(judge().only(it -> it.step() == Step.PREPARE));

    assertThat(
            text(
                "insert into t default values returning email || phone || pg_collation_for(email)"))
        .isEqualTo("@0\"C\"");
    assertThatThrownBy(() -> execute("update t set phone = null")).hasMessageContaining("not-null");
    assertThatThrownBy(() -> execute("update t set email = 'lk:'"))
        .hasMessageContaining("t_email_check");
    follow(judge());
    execute("update t set email = 'lk:'");
  }

  @Test
  void reportsACheckThatCannotBeTestedAsUnknown() throws SQLException {
    postgres(
        TABLE,
        "create function valid(text) returns boolean language plpgsql as 'begin raise"
            + " insufficient_privilege; end'",
        "alter table t add check (valid(email))");
    connection.setAutoCommit(false);
    assertThat(judge().texts())
        .anyMatch(it -> it.contains("unknown whether the check constraint"))
        .noneMatch(it -> it.contains("not fully checked"));
  }

  @Test
  void widensManyColumnsOfMariaDb() throws SQLException {
    widensManyColumns(MariaDbServer.shared().url());
  }

  @Tag("mysql")
  @Test
  void widensManyColumnsOfMySql() throws SQLException {
    widensManyColumns(MySqlServer.shared().url());
  }

  private void widensManyColumns(String url) throws SQLException {
    columns = IntStream.range(0, 14).mapToObj(i -> indexed("c" + i)).toList();
    connect(
        url,
        columns.stream()
            .map(it -> it.name() + " varchar(255) default 'it''s \\\\' comment 'a\\nb'")
            .collect(joining(", ", "create table t (", ", unique k (c0, c13), unique (c1))")),
        "create table child (c varchar(255), foreign key (c) references t (c1))");
    assertThat(judge().texts()).anyMatch(it -> it.contains("ignores accents and trailing spaces"));

    run(judge().only(it -> it.step() == Step.PREPARE));
    execute("insert into t () values ()");
    assertThat(text("select concat(c0, c13) from t")).isEqualTo("it's \\it's \\");
    assertThat(
            text(
                "select count(*) from information_schema.columns where table_schema ="
                    + " database() and column_comment = 'a\\nb'"))
        .isEqualTo("14");

    follow(judge());
    execute("insert into t (c0_index, c13_index) values ('1', '2'), ('1', '3')");
    assertThatThrownBy(() -> execute("update t set c13_index = '2'")).hasMessageContaining("k'");
    goBack();
    assertThatThrownBy(() -> execute("update t set c0 = 'a', c13 = 'b'"))
        .hasMessageContaining("k'");
  }
}
