package dev.latchkey.reencryption;

import static dev.latchkey.reencryption.Database.MARIADB;
import static dev.latchkey.reencryption.Database.POSTGRESQL;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;

import dev.latchkey.key.live.Reencryptor;
import dev.latchkey.key.rotation.KeysetStatus;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** A job writes a row once, with the same results as if it wrote one column after another. */
class OneWriteIntegrationTests {

  private static final int ROWS = 480;

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB", "LENIENT_MARIADB"})
  @Retention(RetentionPolicy.RUNTIME)
  @interface OnServers {}

  @OnServers
  void writesEachRowOnceAtFirstAndAfterARotation(Database database) {
    People people = compare(database, 2 * ROWS, "id", it -> {});
    assertThat(people.count("writes > 1")).isZero();
    List<String> values = people.values();
    assertThat(values).contains("[a10]", "[b10]", "[c10]", "null");

    people.texts.keys.rotate();
    run(people.together());

    assertThat(people.values()).isEqualTo(values);
    assertThat(people.count("writes > 2")).isZero();
  }

  @OnServers
  void writesASingleRowOnce(Database database) {
    People people = compare(database, it -> database.execute("delete from person where id <> 10"));

    assertThat(people.count("writes = 1")).isOne();
  }

  @OnServers
  void findsRowsByACompositeKey(Database database) {
    People people =
        compare(
            database,
            ROWS,
            "id, region",
            it -> {
              database.execute(
                  "insert into person select id, 7, c, a, b, 0 from person where id < 30");
              it.declared = column -> column.withIdColumn("region", Integer.class);
            });

    assertThat(people.count("writes > 1")).isZero();
  }

  @OnServers
  void findsRowsByAKeyThatEndsWithTheirId(Database database) {
    assertThat(compare(database, ROWS, "region, id", it -> {}).count("writes > 1")).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"uuid", "text"})
  void writesOnceWithOtherIdsAndQuotedNames(String type) {
    People people = new People(POSTGRESQL, 60, "id");
    POSTGRESQL.execute(
        "alter table person alter id type %1$s using md5(id::text)::%1$s".formatted(type));
    List<String> before = people.values();

    run(List.of(people.data("\"a\""), people.data("\"b\""), people.data("c")));

    assertThat(people.values())
        .isEqualTo(before.stream().map(it -> it.equals("null") ? it : "[" + it + "]").toList());
    assertThat(people.count("writes > 1")).isZero();
  }

  @Test
  void convertsAValueOnceWhenItsReencryptorAlwaysChangesIt() throws Exception {
    People people = new People(POSTGRESQL, 20, "id");
    Reencryptor appending = mock(Reencryptor.class, delegatesTo(people.texts));
    doAnswer(call -> (new String(call.<byte[]>getArgument(0), UTF_8) + "!").getBytes(UTF_8))
        .when(appending)
        .reencrypt(any(), any());

    run(List.of(people.data("a"), Reencryption.of(appending, people.column("b"))));

    assertThat(people.count("b <> concat('b', id, '!')")).isZero();
  }

  @Test
  void reportsProgressAfterAFewLargeValues() {
    People people = new People(POSTGRESQL, 100, "id");
    POSTGRESQL.execute("update person set a = 'a', c = repeat('c', 100000)");
    ReencryptionWork work = new ReencryptionWork(people.together(), JobProgress.NONE);
    List<Long> read = new ArrayList<>();
    people.watched.beforeStatement = sql -> read.add(work.progress().read());

    work.run();

    assertThat(read.stream().distinct()).startsWith(0L, 21L, 42L, 63L, 84L, 100L);
  }

  @Test
  void keepsTenantsWithTheSameIdsApart() {
    Tenants tenants = asRole("people_tenant", "0", "1");
    People people =
        compare(
            POSTGRESQL,
            ROWS,
            "id, region",
            it -> {
              POSTGRESQL.execute(
                  "insert into person select id, 1 - region, c, a, b, 0 from person",
                  "grant all on person to people_tenant",
                  "alter table person enable row level security",
                  "create policy own on person using (region = current_setting('app.tenant')::int)");
              it.declared = column -> column.withTenants(tenants);
            });

    assertThat(people.count("writes > 1 or c not like 'lk:%'")).isZero();
  }

  @OnServers
  void keepsWhatTheApplicationWritesMeanwhile(Database database) {
    People people =
        compare(
            database,
            it -> {
              database.execute("update person set b = null where id = 50");
              it.meanwhile(
                  "update person set a = 'new a' where id = 10",
                  "update person set b = 'B20' where id = 20",
                  "update person set c = null where id = 30",
                  "delete from person where id = 40",
                  "update person set b = 'was null' where id = 50");
            });

    assertThat(people.values()).contains("new a", "[B20]", "[was null]").doesNotContain("[c30]");
    assertThat(people.count("writes > 1 and id not in (10, 20, 30, 50)")).isZero();
  }

  @OnServers
  void blamesOnlyTheColumnThatFails(Database database) {
    People people =
        compare(
            database,
            it -> {
              database.execute(
                  "update person set b = 'lk:AAAAAAAA' where id = 10",
                  "update person set b = repeat('x', 190) where id = 20",
                  "alter table person add check (id <> 30 or a = 'a30')",
                  "alter table person add check (id <> 390 or c = 'c390')");
              it.beforeUpdate("cutting", "new.id = 50", "b = left(new.b, 20)");
              it.beforeUpdate("keeping", "new.id = 60", "c = old.c");
            });

    assertThat(people.values())
        .contains("[c10]", "[c20]", "a30", "[b30]", "c390", "[b390]", "b50", "[c50]", "c60");
    assertThat(people.count("writes > 1 and id not in (10, 20, 50, 60, 390)")).isZero();
  }

  @Test
  void finishesTheOthersWhenAColumnRefusesEveryValue() {
    People people =
        compare(
            POSTGRESQL,
            60,
            "id",
            it -> POSTGRESQL.execute("alter table person add check (b like 'b%')"));

    assertThat(people.count("a not like 'lk:%' or c not like 'lk:%'")).isZero();
  }

  @Test
  void finishesTheOthersAndStopsTryingWhenAColumnLacksThePrivilege() {
    Tenants limited = asRole("people_limited", "all");
    People people =
        compare(
            POSTGRESQL,
            4000,
            "id",
            it -> {
              POSTGRESQL.execute("grant select, update (a, c) on person to people_limited");
              it.declared = column -> column.withTenants(limited);
            });

    assertThat(people.count("a not like 'lk:%' or c not like 'lk:%'")).isZero();
    assertThat(people.updates()).filteredOn(sql -> sql.contains(", b =")).hasSizeBetween(1, 7);
  }

  @Test
  void writesEachColumnAloneThroughARuleThatReturnsNoRows() {
    People people = new People(POSTGRESQL, 60, "id");
    List<String> before = people.values();
    POSTGRESQL.execute(
        "create view ruled as select * from person",
        "create rule writing as on update to ruled do instead"
            + " update person set a = new.a, b = new.b, c = new.c where id = old.id");
    DataSource source = people.watched.dataSource();
    List<Reencryption<?>> data = new ArrayList<>();
    for (String name : People.COLUMNS) {
      JdbcColumn<?> column = JdbcColumn.of(source, "ruled", "id", Object.class, name);
      data.add(Reencryption.of(people.texts, column.asMarkedText("lk:")));
    }
    try {
      assertThat(run(data).complete()).isTrue();
    } finally {
      POSTGRESQL.execute("drop view ruled");
    }

    assertThat(people.updates()).anyMatch(sql -> sql.endsWith("returning lk_id"));
    assertThat(people.values())
        .isEqualTo(before.stream().map(it -> it.equals("null") ? it : "[" + it + "]").toList());
  }

  @Test
  void writesTheOthersOnceWhenAColumnNeedsNothing() {
    People people = new People(POSTGRESQL, 3000, "id");
    run(List.of(people.data("b")));
    people.watched.statements.clear();

    run(people.together());

    assertThat(people.updates()).noneMatch(sql -> sql.contains(" b ="));
    assertThat(people.count("writes > 2 or b is null and writes > 1 or c not like 'lk:%'"))
        .isZero();
  }

  @OnServers
  void losesNothingAndResumesWhenTheDiskIsFull(Database database) {
    String twoBatches = "update person set a = concat('a', id)";
    People oracle = new People(database, ROWS, "id");
    database.execute(twoBatches);
    JobProgress expected = run(oracle.separately());
    List<String> values = oracle.values();
    People people = new People(database, ROWS, "id");
    database.execute(twoBatches);
    List<String> before = people.values();
    String error =
        database == POSTGRESQL
            ? "raise disk_full"
            : "signal sqlstate 'HY000' set mysql_errno = 1114";
    people.trigger("filled", "if new.id > 460 then %s; end if;".formatted(error));

    JobProgress interrupted = run(people.together());

    assertThat(interrupted.complete()).isFalse();
    assertThat(interrupted.problem()).contains("cannot be written");
    assertThat(interrupted.reencrypted())
        .isPositive()
        .isEqualTo(people.values().stream().filter(it -> it.startsWith("[")).count());
    assertThat(people.values()).map(it -> it.replaceAll("[\\[\\]]", "")).isEqualTo(before);

    database.execute("drop trigger filled" + (database == POSTGRESQL ? " on person" : ""));

    assertSame(run(people.together(), interrupted), expected);
    assertThat(people.values()).isEqualTo(values);
  }

  @OnServers
  void holdsNoOtherRowWhileItWaitsForALockedOne(Database database) throws Exception {
    People people = new People(database, 20, "id");
    try (Connection request = database.dataSource().getConnection();
        Statement statement = request.createStatement()) {
      request.setAutoCommit(false);
      statement.execute("update person set b = 'new' where id = 20");
      CompletableFuture<JobProgress> job =
          CompletableFuture.supplyAsync(() -> run(people.together()));
      await().atMost(Duration.ofMinutes(1)).until(() -> people.count("a not like 'lk:%'") == 1);
      statement.execute("select 1 from person where id = 10 for update nowait");
      request.commit();

      assertThat(job.get(1, TimeUnit.MINUTES).complete()).isTrue();
    }
    assertThat(people.values()).contains("[a20]", "[new]", "[c20]");
    assertThat(people.count("writes > 1 and id <> 20")).isZero();
    assertThat(people.updates())
        .as("batches of the first pass")
        .filteredOn(sql -> sql.contains("a = lk_new"))
        .hasSizeLessThan(2);
  }

  @Test
  void completesWhatTheApplicationWaitsForFirst() {
    People people = new People(POSTGRESQL, ROWS, "id");
    Reencryption<?> b = people.data("b");

    run(List.of(people.data("a"), b, people.data("c").after(b)));

    assertThat(people.updates()).map(sql -> sql.contains(" c =")).isSorted().contains(true);
    assertThat(people.updates()).noneMatch(sql -> sql.contains(", c ="));
  }

  @Test
  void showsAnApplicationsCodeTheRowsOfItsOwnPass() {
    People people = new People(POSTGRESQL, 20, "id");
    List<String> sources = new ArrayList<>();
    JdbcColumn<?> byPosition =
        people
            .column("b")
            .withAssociatedDataFrom(row -> row.getString(3).getBytes(UTF_8), "region");
    JdbcColumn<?> ofAnEarlierColumn =
        people
            .column("c")
            .computedFrom("a")
            .withAssociatedDataFrom(
                row -> {
                  sources.add(row.getString("a"));
                  return new byte[] {'#'};
                },
                "a");

    run(
        List.of(
            people.data("a"),
            Reencryption.of(people.texts, byPosition),
            Reencryption.of(people.texts, ofAnEarlierColumn)));

    assertThat(people.count("b <> region::text or writes > 2")).isZero();
    assertThat(sources).isNotEmpty().allMatch(it -> it.startsWith("lk:"));
  }

  @Test
  void writesAUniqueColumnSeparatelyOnMariaDb() {
    People people =
        compare(MARIADB, 20, "id", it -> MARIADB.execute("alter table person add unique (b)"));

    assertThat(people.updates())
        .anyMatch(sql -> sql.contains("a = ?, c = ?"))
        .noneMatch(sql -> sql.contains(", b ="));
  }

  @Test
  void writesColumnsSeparatelyWithoutTransactions() {
    People people =
        compare(
            MARIADB,
            20,
            "id",
            it -> MARIADB.execute("drop trigger counting", "alter table person engine MyISAM"));

    assertThat(people.updates()).isNotEmpty().noneMatch(sql -> sql.contains("?, "));
  }

  @Test
  void holdsOnlyAFewLargeValuesAlsoAfterManyNulls() {
    People people = new People(POSTGRESQL, ROWS, "id");
    POSTGRESQL.execute(
        "update person set a = 'a', c = case when id > 450 then repeat('c', 300000) end");
    AtomicInteger fetched = new AtomicInteger();
    List<Integer> byQuery = new ArrayList<>();
    people.watched.beforeStatement = sql -> byQuery.add(fetched.getAndSet(0));
    JdbcColumn<?> large =
        people
            .column("c")
            .withAssociatedData(
                id -> {
                  fetched.incrementAndGet();
                  return new byte[0];
                });

    run(List.of(people.data("a"), Reencryption.of(people.texts, large)));

    assertThat(byQuery).allMatch(values -> values <= 10);
    assertThat(people.count("writes <> 2 or c not like 'lk:%'")).isZero();
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void showsMostOfTheWorkAsDoneOnceTheRowsAreWritten(CapturedOutput log) {
    People people = new People(POSTGRESQL, 1500, "id");
    POSTGRESQL.execute("update person set a = 'a', b = 'b', c = 'c'");
    ReencryptionWork work = new ReencryptionWork(people.together(), JobProgress.NONE);
    List<JobProgress> seen = new ArrayList<>();
    people.watched.beforeStatement = sql -> seen.add(work.progress());

    work.run();

    assertThat(seen).map(JobProgress::done).isSorted();
    JobProgress written =
        seen.stream().filter(it -> it.read() == 1500).findFirst().orElseThrow().doing(60);
    assertThat(written.hasFinished("rows of person.b")).isFalse();
    assertThat(written.toString())
        .contains("4500 re-encrypted", "750 remaining, 60 per second, about 13s left");
    assertThat(RowFigures.of(written))
        .isEqualTo(new KeysetStatus.Reencryption.Rows(1250, 1250, 0, 250L, 20));
    assertThat(log)
        .contains(
            "1500 read, 0 re-encrypted now and 1500 earlier (along with a blind index or another column of the row)");
  }

  private static Tenants asRole(String role, String... names) {
    POSTGRESQL.execute("create role " + role);
    return Tenants.perTransaction(
        () -> List.of(names),
        (tenant, connection) -> {
          try (Statement statement = connection.createStatement()) {
            statement.execute(
                "set local role %s; set local app.tenant = '%s'".formatted(role, tenant));
          }
        });
  }

  static People compare(Database database, Consumer<People> preparation) {
    return compare(database, ROWS, "id", preparation);
  }

  /** Runs both ways on equal tables, and returns the table whose columns were written together. */
  private static People compare(
      Database database, int rows, String key, Consumer<People> preparation) {
    People oracle = new People(database, rows, key);
    preparation.accept(oracle);
    JobProgress expected = run(oracle.separately());
    List<String> values = oracle.values();
    assertThat(expected.reencrypted()).as(expected.problem()).isPositive();
    assertThat(oracle.updates()).noneMatch(sql -> sql.matches(".*, [bc] =.*"));

    People people = new People(database, rows, key);
    preparation.accept(people);
    assertSame(run(people.together()), expected);
    assertThat(people.values()).isEqualTo(values);
    return people;
  }

  /** Beyond a column that fails, separate passes add what they write only to the sum. */
  static void assertSame(JobProgress actual, JobProgress expected) {
    assertThat(actual.columns().stream().mapToLong(DataProgress::changed).sum())
        .isEqualTo(expected.reencrypted());
    assertThat(actual)
        .usingRecursiveComparison()
        .ignoringFieldsMatchingRegexes(
            "perSecond", expected.complete() ? ".*triggers" : ".*(triggers|changed)")
        .ignoringCollectionOrder()
        .isEqualTo(expected);
  }

  static JobProgress run(List<Reencryption<?>> data) {
    return run(data, JobProgress.NONE);
  }

  static JobProgress run(List<Reencryption<?>> data, JobProgress earlier) {
    ReencryptionWork work = new ReencryptionWork(data, earlier);
    work.run();
    return work.progress();
  }
}
