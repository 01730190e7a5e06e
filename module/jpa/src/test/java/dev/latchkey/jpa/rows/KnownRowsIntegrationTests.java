package dev.latchkey.jpa.rows;

import static dev.latchkey.jpa.Application.refusal;
import static dev.latchkey.jpa.Application.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.internal.watch.KnownRows;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.Severity;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.column.ColumnStatus;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.test.MutableClock;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.jpa.autoconfigure.EntityManagerFactoryBuilderCustomizer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** What is wrong with rows is found outside of requests, and our advice mends it. */
class KnownRowsIntegrationTests {

  @TempDir Path keys;

  private final Schema schema =
      Database.POSTGRESQL
          .create()
          .execute("create table account (id bigint primary key, email text, email_index bytea)");

  @Entity(name = "account")
  static class Account {
    @Id Long id;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email;
  }

  @Test
  void namesAPlaintextRowWhichHurtsOnlyItselfUntilTheAdviceMendsIt() {
    run(version(), application -> save(application, 1, 2));
    schema.execute("insert into account values (7, 'admin@x')");
    List<String> advice = new ArrayList<>();

    run(
        version(),
        application -> {
          assertThat(search("1@x", application)).containsExactly(1L);
          assertThatThrownBy(() -> application.find(Account.class, 7L))
              .hasStackTraceContaining("not encrypted");
          Problem stray = awaitOnly("plaintext-stray", application);
          assertThat(stray.text())
              .contains("1 of the rows of account.email (ID 7)")
              .doesNotContain("admin@x");
          advice.add(property(stray.text()));
        });
    run(version(advice.get(0)), application -> application.reencrypt("customers"));

    run(
        version(),
        application -> {
          assertThat(search("admin@x", application)).containsExactly(7L);
          assertThat(counted(application).nextStep().toString())
              .startsWith("Every row is encrypted");
          assertThat(problems(application)).isEmpty();
        });
  }

  @Test
  void leadsADeploymentThatForgotTheModeThroughTheRollout() {
    schema.execute("insert into account select n, n || '@x' from generate_series(1, 30) n");
    List<String> advice = new ArrayList<>();

    run(
        version(),
        application -> {
          Problem refused = awaitOnly("plaintext-refused", application);
          assertThat(refused.severity()).isEqualTo(Severity.CRITICAL);
          advice.add(property(refused.text()));
        });
    run(
        version(advice.get(0)),
        application -> {
          assertThat(counted(application).mode()).isEqualTo(ColumnStatus.Mode.WRITE);
          assertThat(counted(application).nextStep().toString()).contains("fill the index");
          application.reencrypt("customers");
          advice.add(
              property(
                  await()
                      .until(() -> counted(application), it -> it.request() == null)
                      .nextStep()
                      .toString()));
        });
    run(
        version(advice.get(1)),
        application -> {
          assertThat(awaitOnly("plaintext-left", application).severity()).isEqualTo(Severity.INFO);
          assertThat(counted(application).plaintext().rows()).isEqualTo(30);
          application.reencrypt("customers");
          assertThat(counted(application).nextStep().toString()).startsWith("No plaintext is left");
          assertThat(problems(application)).isEmpty();
        });
  }

  @Test
  void namesStrayAndStaleIndexesAndRefusesSearchesOnlyForMany() {
    run(
        version(),
        application -> {
          application.jobs().stop();
          save(application, LongStream.rangeClosed(1, 30).toArray());

          change("update account set email_index = null where id = 2", application);
          assertThat(awaitOnly("index-stray", application).text()).contains("(ID 2)");
          assertThat(search("1@x", application)).containsExactly(1L);

          change("update account set email_index = null where id > 19", application);
          assertThat(awaitOnly("index-missing", application).text()).contains("12 of the rows");
          assertThat(search("1@x", application)).containsExactly(1L);

          change("update account set email_index = null where id > 15", application);
          assertThat(awaitOnly("index-missing", application).text()).contains("16 of the rows");
          assertThat(refusal(() -> search("1@x", application)))
              .hasMessageContaining("no index yet");
          application.jobs().start();
          application.reencrypt("index");
          assertThat(search("2@x", application)).containsExactly(2L);

          schema.execute("update account set email = null where id = 3");
          change(
              "update account set email = (select email from account where id = 1) where id = 4",
              application);
          assertThat(awaitOnly("index-stale", application).text()).contains("(ID 3, ID 4)");
          application.reencrypt("index");
          application.keyset("index").perform(KeyAction.COUNT, null, false, "alice");
          assertThat(problems(application)).isEmpty();
        });
  }

  @Test
  void refusesSearchesWithoutTheCountUntilAnotherWriterHasFilledTheIndexes() {
    run(version(), application -> save(application, 1, 2));
    schema.execute(
        "create table saved as select * from account", "update account set email_index = null");

    run(
        version("latchkey.fields.count-interval=0"),
        application -> {
          awaitOnly("index-missing", application);
          assertThat(refusal(() -> search("1@x", application)))
              .hasMessageContaining("no index yet");
          assertThat(rows(application).columns("customers").get(0).plaintext()).isNull();

          schema.execute(
              "update account a set email_index = s.email_index from saved s where a.id = s.id");

          await().ignoreExceptions().until(() -> search("1@x", application), List.of(1L)::equals);
        });
  }

  /** The view cancels each statement that reads too many values, as a timeout would. */
  @Test
  void searchesAndCountsATableThatNoStatementMayReadWhole() {
    schema.execute(
        "insert into account select n, n || '@x' from generate_series(1, 1000) n",
        "alter table account rename to stored",
        """
        create function limited(value text) returns text stable language plpgsql as $$
        declare calls int := coalesce(nullif(current_setting('app.calls', true), ''), '0')::int + 1;
        begin
          perform set_config('app.calls', calls::text, true);
          if calls > 900 then raise query_canceled; end if;
          return value;
        end $$""",
        "create view account as select id, limited(email) as email, email_index from stored");

    run(
        version("latchkey.fields.plaintext.account.email=write"),
        application -> {
          application.inTransaction(
              session ->
                  assertThat(
                          session
                              .createQuery(
                                  "select id from account where id = 5 and email = '5@x'",
                                  Long.class)
                              .list())
                      .containsExactly(5L));
          application.keyset("customers").perform(KeyAction.COUNT, null, false, "alice");
          assertThat(rows(application).columns("customers").get(0).plaintext().rows())
              .isEqualTo(1000);
        });
  }

  @Test
  @Tag("thorough")
  void searchesAndCountsALargeTableUnderAStatementTimeout() {
    schema.execute(
        "insert into account select n, n || '@x' from generate_series(1, 1000000) n",
        "create index on account (email)",
        "create index on account (email_index)",
        "analyze account");

    run(
        version(
            "latchkey.fields.plaintext.account.email=write",
            "spring.datasource.hikari.connection-init-sql=set statement_timeout = '300ms'"),
        application -> {
          assertThat(search("5@x", application)).containsExactly(5L);
          application.keyset("customers").perform(KeyAction.COUNT, null, false, "alice");
          assertThat(counted(application).plaintext().rows()).isEqualTo(1_000_000);
        });
  }

  /** The trigger interrupts the run shortly before its end. */
  @ParameterizedTest
  @CsvSource({"id > 2989, false", "true, true"})
  void refusesDuringARunOnlyIfThatRunFillsTheIndex(String lacking, boolean isRefused) {
    assertDuringARun("email_index = null where " + lacking, isRefused);
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource("id <= 1400 or id > 2989, false")
  void refusesNothingDuringARunWhenMostRowsHadAnIndex(String lacking, boolean isRefused) {
    refusesDuringARunOnlyIfThatRunFillsTheIndex(lacking, isRefused);
  }

  /** Such a run changes every index that it reads, as after a change of the normalization. */
  @Test
  @Tag("thorough")
  void letsAStrayRowStopNoSearchWhileARunComputesAllIndexesAgain() {
    assertDuringARun(
        "email_index = case when id < 3000 then overlay(email_index placing 'other' from 6) end",
        false);
  }

  /** In the mode accept, no automatic run precedes the requested one. */
  private void assertDuringARun(String damage, boolean isRefused) {
    ApplicationContextRunner version =
        version(
            "latchkey.refresh.interval=100ms",
            "latchkey.fields.plaintext.account.email=accept",
            "latchkey.reencryption.allowed-triggers=stop");
    run(
        version,
        running -> {
          fill(3000, running);
          change("update account set " + damage, running);
          schema.execute(
              "create function stop() returns trigger language plpgsql as 'begin raise connection_failure; end'",
              "create trigger stop before update on account for each row when (new.id > 2900) execute function stop()");

          KeysetStatus.Reencryption job = running.reencrypt("index");

          assertThat(job.complete()).isFalse();
          assertThat(job.read()).isGreaterThan(1500);
          await()
              .until(
                  () -> !running.keyset("index").data().attendedRun().orElseThrow().isUnderWay());
          change("analyze account", running);
          assertThat(refuses(running)).isEqualTo(isRefused);
          run(version, restarted -> assertThat(refuses(restarted)).isEqualTo(isRefused));
        });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
    5000  | email_index = null where id > 4989                | false | index-missing
    1000  | email_index = null where id > 1                   | true  | index-missing
    1000  | email_index = null, email = 'plain' where id > 3  | true  | plaintext-refused
    """)
  void decidesAlikeBeforeAndAfterARestart(int rows, String damage, boolean isRefused, String kind) {
    assertAlike(rows, damage, isRefused, kind, restarted -> {});
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
    1000  | email_index = null, email = 'plain'               | true  | plaintext-refused
    15    | email_index = null, email = 'plain' where id > 3  | false | plaintext-refused
    1     | email_index = null, email = 'plain'               | false | plaintext-refused
    """)
  void decidesAlikeInFurtherCases(int rows, String damage, boolean isRefused, String kind) {
    decidesAlikeBeforeAndAfterARestart(rows, damage, isRefused, kind);
  }

  private void assertAlike(
      int rows, String damage, boolean isRefused, String kind, Consumer<Application> afterRestart) {
    Consumer<Application> check =
        application -> {
          awaitOnly(kind, application);
          assertThat(refuses(application)).isEqualTo(isRefused);
        };
    run(
        version(),
        running -> {
          running.jobs().stop();
          fill(rows, running);
          assertThat(refuses(running)).isFalse();
          change("update account set " + damage, running);
          check.accept(running);
        });
    run(
        version(),
        restarted -> {
          restarted.jobs().stop();
          afterRestart.andThen(check).accept(restarted);
        });
  }

  @ParameterizedTest
  @Tag("thorough")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
    true  | email_index = null where id between 40001 and 40011 | false | index-missing
    false | email_index = null where id < 30000                 | false | index-missing
    true  | email_index = null, email = case when id % 8000 < 2 then email end where id % 8 < 7 | false | index-missing
    true  | email_index = null where id < 50000                 | true  | index-missing
    false | email_index = null                                  | true  | index-missing
    false | email_index = null where id > 30000                 | true  | index-missing
    false | email_index = null, email = 'plain' where id > 30000 | true | plaintext-refused
    true  | email_index = null, email = 'plain'                 | true  | plaintext-refused
    """)
  void decidesAlikeForALargeTable(
      boolean hasDatabaseIndex, String damage, boolean isRefused, String kind) {
    if (hasDatabaseIndex) {
      schema.execute("create index on account (email_index)");
    }
    assertAlike(
        80_000,
        damage,
        isRefused,
        kind,
        restarted -> { // it has counted only a part, which decides nothing but may show nothing
          assertThat(refuses(restarted)).isEqualTo(isRefused);
          change("analyze account", restarted);
        });
  }

  /** The view cancels each statement that reads many rows, as a timeout does, without a clock. */
  @Test
  void refusesANewIndexOfATableThatIsTooLargeToSearch() {
    run(version(), application -> fill(26_000, application));
    schema.execute(
        "alter table account drop email_index, add email_index bytea",
        "alter table account rename to large",
        "analyze large",
        """
        create function in_time() returns boolean language plpgsql cost 0.01 as $$
        declare seen int := coalesce(nullif(current_setting('test.seen', true), ''), '0')::int + 1;
        begin
          if seen > 25500 then raise query_canceled; end if;
          return set_config('test.seen', seen::text, true) is not null;
        end $$""",
        "create view account as select * from large where in_time()");

    run(
        version("latchkey.fields.count-interval=0"),
        application -> {
          assertThat(awaitOnly("index-missing", application).text()).contains("are refused");
          assertThat(refuses(application)).isTrue();
        });
  }

  private void fill(int rows, Application application) {
    save(application, 1);
    schema.execute(
        "insert into account select n, email, email_index from account, generate_series(2, %s) n"
            .formatted(rows));
  }

  private static boolean refuses(Application application) {
    Throwable failure = catchThrowable(() -> search("none@x", application));
    if (failure != null) {
      assertThat(failure).hasStackTraceContaining("cannot be searched");
    }
    return failure != null;
  }

  /** The main thread holds the lock of the beans while it waits for Hibernate. */
  @Test
  void startsWhenHibernateIsBootstrappedInTheBackground() {
    EntityManagerFactoryBuilderCustomizer background =
        builder ->
            builder.setBootstrapExecutor(
                task -> {
                  Thread hibernate = new Thread(task);
                  hibernate.start();
                  await().atMost(Duration.ofMinutes(1)).until(() -> !hibernate.isAlive());
                });

    run(
        version("spring.jpa.hibernate.ddl-auto=validate")
            .withBean(EntityManagerFactoryBuilderCustomizer.class, () -> background),
        application -> {
          save(application, 1);
          assertThat(search("1@x", application)).containsExactly(1L);
        });
  }

  static class Seeding {

    Seeding(EntityManagerFactory factory) {
      factory.runInTransaction(
          entities ->
              entities
                  .createQuery("select id from account where email = '1@x'", Long.class)
                  .getResultList());
    }
  }

  @Test
  void refusesASearchWhileBeansAreCreatedAndAfterAProbeHasFailed() {
    run(version().withBean(Seeding.class), application -> save(application, 1));
    schema.execute("update account set email_index = null");

    assertThat(refusal(version().withBean(Seeding.class))).hasMessageContaining("no index yet");

    schema.execute("alter table account rename to away");
    run(
        version("latchkey.fields.count-interval=0"),
        application -> {
          schema.execute("alter table away rename to account");
          await()
              .untilAsserted(
                  () ->
                      assertThat(refusal(() -> search("1@x", application)))
                          .hasMessageContaining("no index yet"));
        });
  }

  @Test
  void reportsAFailedReadAndThenWhatTheCountFinds() {
    run(
        version("latchkey.fields.count-interval=0"),
        application -> {
          save(application, 1, 2);
          schema.execute("insert into account values (7, 'admin@x')");
          assertThat(problems(application)).isEmpty();

          assertThatThrownBy(() -> application.find(Account.class, 7L))
              .hasStackTraceContaining("not encrypted");
          assertThat(awaitOnly("read-failed", application).text())
              .contains("account.email")
              .doesNotContain("admin@x");
          change("delete from account where id = 7", application);
          assertThat(problems(application)).isEmpty();

          schema.execute(
              "update account set email = overlay(email placing 'AAAAAAAA' from 24) where id = 2");
          assertThatThrownBy(() -> application.find(Account.class, 2L))
              .hasStackTraceContaining("Cannot decrypt");
          change("delete from account where id = 1", application);
          assertThat(awaitOnly("read-failed", application).text())
              .contains("whose column begins with");
        });
  }

  @Test
  void asksForEachStepAfterACompromiseAndNeedsNoForce() {
    run(
        version("latchkey.rotation.recent-use=1h"),
        application -> {
          save(application, 1, 2);
          KeysetOwner customers = application.keyset("customers");
          long old = customers.status().metadata().active().id();
          customers.perform(KeyAction.COMPROMISE, old, false, "alice");
          customers.refresh();

          await().until(() -> problems(application).toString().contains("2 rows"));
          Problem exposed = awaitOnly("compromised-data", application);
          assertThat(exposed.asText())
              .contains("2 rows of account.email", "compromised key " + old, "reencrypt")
              .doesNotContain("Wait: Latchkey re-encrypts");
          assertThat(application.find(Account.class, 1L).email).isEqualTo("1@x");
          try (Connection lock = DriverManager.getConnection(schema.url(), schema.user(), "");
              Statement statement = lock.createStatement()) {
            lock.setAutoCommit(false);
            statement.execute("select 1 from account for update");
            customers.perform(KeyAction.REENCRYPT, null, false, "alice");
            await()
                .until(
                    () -> problems(application).toString().contains("Wait: Latchkey re-encrypts"));
          } catch (SQLException ex) {
            throw new IllegalStateException(ex);
          }
          application.awaitReencryption("customers");

          assertThat(awaitOnly("compromised-key-kept", application).asText())
              .contains("schedule-destroy", "" + old);
          customers.perform(KeyAction.SCHEDULE_DESTROY, old, false, "alice");
          assertThat(problems(application)).isEmpty();
        });
  }

  @Test
  void namesRowsOfADisabledKeyAfterARestart() {
    List<Long> disabled = new ArrayList<>();
    run(
        version(),
        application -> {
          save(application, 9);
          disabled.add(application.rotate("customers"));
          application
              .keyset("customers")
              .perform(KeyAction.DISABLE, disabled.get(0), true, "alice");
        });

    run(
        version(),
        application -> {
          counted(application);
          assertThat(rows(application).problems())
              .singleElement()
              .extracting(Problem::text)
              .asString()
              .contains("(ID 9) cannot be decrypted", "key " + disabled.get(0), "\"enable\"");
          application
              .keyset("customers")
              .perform(KeyAction.ENABLE, disabled.get(0), false, "alice");
          await().atMost(Duration.ofMinutes(1)).until(() -> problems(application).isEmpty());
        });
  }

  @Test
  void completesTheRunOfAUniqueIndexOnlyWhenAllInstancesHaveFollowed() {
    schema.execute("create unique index on account (email_index)");
    MutableClock clock = new MutableClock(Instant.now());
    KeysetStore store = new MemoryKeysetStore(clock);
    KeyEncryptionKeys kms = new MemoryKeyEncryptionKeys();
    ApplicationContextRunner shared =
        version(
                "latchkey.store.type=bean",
                "latchkey.kms.type=bean",
                "latchkey.keysets.customers.rotation.destroy-after=30d",
                "latchkey.keysets.index.rotation.destroy-after=30d")
            .withBean(KeysetStore.class, () -> store)
            .withBean(KeyEncryptionKeys.class, () -> kms);

    run(
        shared.withPropertyValues("latchkey.refresh.interval=100ms"),
        first ->
            run(
                shared.withPropertyValues("latchkey.refresh.interval=4h"),
                lagging -> {
                  save(first, 1);
                  assertThat(first.reencrypt("index").complete())
                      .as("before any rotation")
                      .isTrue();
                  KeysetOwner index = first.keyset("index");
                  index.perform(
                      KeyAction.COMPROMISE,
                      index.status().metadata().active().id(),
                      false,
                      "alice");
                  assertThat(awaitOnly("compromised-key-active", first).asText())
                      .containsSubsequence("Pause writes", "\"force\": true");
                  first.rotate("index");

                  KeysetStatus.Reencryption waiting = first.reencrypt("index");
                  assertThat(waiting.complete()).isFalse();
                  assertThat(waiting.reencrypted()).isOne();
                  assertThat(waiting.problem())
                      .contains("another instance may use the old key until");
                  assertThat(index.problems())
                      .anyMatch(it -> it.kind().name().equals("writes-paused"));
                  save(lagging, 2);
                  lagging.keyset("index").refresh();
                  clock.advance(Duration.ofMinutes(11));
                  index.refresh();

                  assertThat(
                          await().until(() -> index.status().reencryption(), it -> it.complete()))
                      .extracting("read", "reencrypted")
                      .containsExactly(2L, 1L);
                  assertThatThrownBy(() -> lagging.save(account(3, "2@x")))
                      .hasStackTraceContaining("duplicate key");
                }));
  }

  private ApplicationContextRunner version(String... properties) {
    return Application.version(schema, keys, Account.class).withPropertyValues(properties);
  }

  private void change(String statement, Application application) {
    schema.execute(statement);
    for (String keyset : List.of("customers", "index")) {
      application.keyset(keyset).perform(KeyAction.COUNT, null, false, "alice");
    }
  }

  private static void save(Application application, long... ids) {
    LongStream.of(ids).forEach(id -> application.save(account(id, id + "@x")));
  }

  private static Account account(long id, String email) {
    Account account = new Account();
    account.id = id;
    account.email = email;
    return account;
  }

  private static List<Long> search(String email, Application application) {
    return application
        .factory()
        .fromSession(
            session ->
                session
                    .createQuery("select id from account where email = ?1", Long.class)
                    .setParameter(1, email)
                    .list());
  }

  /** The first property that a text advises. */
  private static String property(String advice) {
    Matcher property = Pattern.compile("(latchkey\\.[\\w.]+=\\w+)").matcher(advice);
    assertThat(property.find()).as(advice).isTrue();
    return property.group(1);
  }

  private static KnownRows rows(Application application) {
    return application.context().getBean(KnownRows.class);
  }

  private static List<Problem> problems(Application application) {
    return Stream.of(
            rows(application).problems(),
            application.keyset("customers").problems(),
            application.keyset("index").problems())
        .flatMap(List::stream)
        .toList();
  }

  private static Problem awaitOnly(String kind, Application application) {
    return await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> problems(application),
            all -> all.size() == 1 && all.get(0).kind().name().equals(kind))
        .get(0);
  }

  private static ColumnStatus counted(Application application) {
    return await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> rows(application).columns("customers").get(0),
            it -> it.plaintext() != null && it.plaintext().complete());
  }
}
