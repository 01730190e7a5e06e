package dev.latchkey.fields.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.fields.EncryptedColumn;
import dev.latchkey.fields.FieldCipherAutoConfiguration;
import dev.latchkey.fields.FieldCiphers;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.internal.rows.RowGroups;
import dev.latchkey.fields.internal.value.ColumnCiphers;
import dev.latchkey.fields.internal.value.Context;
import dev.latchkey.fields.internal.value.Conventions;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.reencryption.JdbcColumn;
import dev.latchkey.reencryption.ReencryptionAutoConfiguration;
import dev.latchkey.reencryption.ReencryptionRegistry;
import dev.latchkey.reencryption.Tenants;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.reencryption.internal.jdbc.CiphertextEncoding;
import dev.latchkey.reencryption.internal.jdbc.Column;
import dev.latchkey.reencryption.internal.jdbc.IdColumns;
import dev.latchkey.reencryption.internal.jdbc.JdbcColumnSql;
import dev.latchkey.reencryption.internal.jdbc.RegisteredColumn;
import dev.latchkey.reencryption.internal.jdbc.StoredRow;
import dev.latchkey.reencryption.internal.jdbc.TableCounter;
import dev.latchkey.sql.internal.syntax.Filter;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** What the count in the background reads, and what it claims to know. */
@Tag("slow")
class UnaskedCountTests {

  private final SingleConnectionDataSource database =
      new SingleConnectionDataSource("jdbc:h2:mem:", true);
  private final JdbcTemplate jdbc = new JdbcTemplate(database);

  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  KeysetAutoConfiguration.class,
                  FieldCipherAutoConfiguration.class,
                  ReencryptionAutoConfiguration.class))
          .withPropertyValues(
              "latchkey.store.type=memory", "latchkey.keysets.customers.template=AES256_GCM");

  @BeforeEach
  void createTable() {
    jdbc.execute("create table customer (id bigint primary key, iban varchar)");
  }

  @AfterEach
  void dropDatabase() {
    database.destroy();
  }

  @Test
  void continuesWithTheNextPartAndBeginsElsewhereOnEachInstance() {
    jdbc.execute("insert into customer select x, 'plain' from system_range(1, 30000)");
    application.run(
        context -> {
          Set<List<String>> firstRows = new HashSet<>();
          for (int instance = 0; instance < 3; instance++) {
            WatchedColumn column = watched(context);
            column.countPart();
            firstRows.add(column.known().tally().plaintext().ids());
            assertThat(RowProblems.of(column, List.of(), /* admitsDuplicates= */ false))
                .singleElement()
                .extracting(Problem::text)
                .asString()
                .startsWith("at least 25000 of");

            column.countPart();
            assertThat(RowProblems.of(column, List.of(), /* admitsDuplicates= */ false))
                .singleElement()
                .extracting(Problem::text)
                .asString()
                .startsWith("30000 of");
          }
          assertThat(firstRows).hasSizeGreaterThan(1);
        });
  }

  @Test
  void takesSmallerPartsIfTheIdsAreRandom() {
    jdbc.execute("alter table customer alter id set data type uuid");
    jdbc.execute("insert into customer select random_uuid(), 'plain' from system_range(1, 26000)");
    application.run(
        context -> {
          WatchedColumn column = watched(context);
          for (long rows : List.of(5_000, 10_000, 15_000, 20_000, 25_000, 26_000)) {
            column.countPart();
            assertThat(column.known().tally().rows()).isEqualTo(rows);
            assertThat(column.known().isComplete()).isEqualTo(rows == 26_000);
          }
        });
  }

  @Test
  void waitsForTheBatchOfARunOnASharedConnection() throws Exception {
    FutureTask<Long> count = new FutureTask<>(() -> TableCounter.alone().total(column()));
    Thread counter = new Thread(count);

    Route.to(database)
        .write(
            connection -> {
              jdbc.execute("insert into customer values (1, 'plain')");
              counter.start();
              await().until(() -> count.isDone() || counter.getState() == Thread.State.BLOCKED);
              connection.commit();
              return true;
            });

    assertThat(count.get()).isOne();
  }

  @Test
  void showsAPartNeitherAsATotalNorAsZeroAndReportsACompromisedKey() {
    application.run(
        context -> {
          jdbc.update(
              "insert into customer select x, ? from system_range(1, 30000)",
              iban(context).toText("DE01"));
          KeysetOwner customers = customers(context);
          long old = customers.status().metadata().active().id();
          customers.perform(KeyAction.COMPROMISE, old, false, "alice");
          customers.refresh();
          register(context);

          Map<Long, KeysetStatus.References> part =
              await()
                  .atMost(Duration.ofMinutes(1))
                  .until(customers.data()::lastCounts, it -> !it.isEmpty());

          assertThat(part).containsOnlyKeys(old);
          assertThat(part.get(old)).extracting("count", "complete").containsExactly(25_000L, false);
          assertThat(context.getBean(KnownRows.class).columns("customers").get(0).plaintext())
              .isNull();
          assertThat(customers.problems())
              .anyMatch(
                  it ->
                      it.kind().name().equals("compromised-data")
                          && it.text().contains("at least"));

          customers.perform(KeyAction.COUNT, null, false, "alice");
          assertThat(customers.data().lastCounts().get(old))
              .extracting("count", "complete")
              .containsExactly(30_000L, true);
        });
  }

  @Test
  void keepsAFindingUntilItsPassHasEnded() {
    jdbc.execute(
        "insert into customer select x, case x when 7 then 'plain' end from system_range(1, 51000)");
    application.run(
        context -> {
          WatchedColumn column = watched(context);
          assertThat(column.countAllNow(List.of(column))).containsKey(column);
          jdbc.execute("delete from customer where id = 7");

          column.countPart();
          assertThat(RowProblems.of(column, List.of(), /* admitsDuplicates= */ false)).hasSize(1);
          column.countPart();
          column.countPart();
          assertThat(RowProblems.of(column, List.of(), /* admitsDuplicates= */ false)).isEmpty();
        });
  }

  @Test
  void leavesTheTransactionOnASharedConnectionAlone() {
    application.run(
        context -> {
          WatchedColumn column = watched(context);
          CountSchedule schedule =
              new CountSchedule(
                  List.of(column), it -> false, Duration.ZERO, Duration.ZERO, Clock.systemUTC());
          database.getConnection().setAutoCommit(false);
          jdbc.execute("insert into customer values (1, 'plain')");

          assertThat(schedule.step().changed()).isFalse();
          assertThat(column.countAllNow(List.of(column)))
              .as("a count of uncommitted rows")
              .isEmpty();

          database.getConnection().commit();
          database.getConnection().setAutoCommit(true);
          assertThat(schedule.step().changed()).isTrue();
          assertThat(column.known().tally().plaintext().ids()).containsExactly("1");
        });
  }

  @Test
  void holdsOnlyAFewValuesOfASampleAtATime() {
    jdbc.execute("insert into customer select x, 'lk:' from system_range(1, 500)");
    AtomicInteger held = new AtomicInteger();

    Iterator<StoredRow<Object>> rows =
        RowGroups.of(column())
            .ciphertexts(Filter.ALL, null, row -> new byte[held.incrementAndGet()]);

    assertThat(rows.next().id()).isEqualTo(1L);
    assertThat(held).hasValueLessThan(20);
    assertThat(rows).toIterable().hasSize(499);
  }

  /** Kotlin declares no checked exceptions. */
  @Test
  void reportsACheckedExceptionOfTheTenantsWithoutItsMessage() {
    for (Tenants failing :
        List.of(
            Tenants.of(UnaskedCountTests::raise, (tenant, task) -> task.run()),
            Tenants.of(() -> List.of("a"), (tenant, task) -> raise()))) {
      application
          .withBean(Tenants.class, () -> failing)
          .withPropertyValues("latchkey.fields.count-interval=0")
          .run(
              context -> {
                register(context);
                KnownRows rows = context.getBean(KnownRows.class);

                List<Problem> uncounted = customers(context).inspect();
                rows.inspect();

                assertThat(List.of(uncounted, rows.problems()))
                    .allSatisfy(
                        problems ->
                            assertThat(problems)
                                .singleElement()
                                .extracting(Problem::asText)
                                .asString()
                                .contains("java.io.IOException")
                                .doesNotContain("canary"));
              });
    }
  }

  @SuppressWarnings("unchecked")
  private static <T extends Exception> List<String> raise() throws T {
    throw (T) new IOException("canary");
  }

  private static KeysetOwner customers(ApplicationContext context) {
    return context.getBean(RotationService.class).owned("customers").orElseThrow();
  }

  private static EncryptedColumn<String> iban(ApplicationContext context) {
    return context
        .getBean(FieldCiphers.class)
        .of("customers")
        .column("customer", "iban", String.class);
  }

  private void register(ApplicationContext context) {
    context
        .getBean(ReencryptionRegistry.class)
        .register(
            iban(context)
                .reencryptText(JdbcColumn.of(database, "customer", "id", Long.class, "iban")));
  }

  private Column<Object> column() {
    return new Column<>(
        JdbcColumnSql.of("customer", IdColumns.of("id", Object.class), "iban"),
        CiphertextEncoding.marked("lk:"),
        Route.to(database));
  }

  /** A column that no schedule counts. */
  private WatchedColumn watched(ApplicationContext context) {
    ColumnCiphers ciphers = context.getBean(ColumnCiphers.class);
    return WatchedColumn.ofValues(
        new RegisteredColumn(
            "ibans",
            ciphers.keysets().reencryptor("customers"),
            column(),
            row -> new byte[0],
            () -> List.of(new RegisteredColumn.Part(column(), Optional::empty)),
            () -> 0,
            Optional::empty),
        ciphers.cipher(
            "customer.iban",
            String.class,
            List.of(Context.of(ciphers.keys("customers"), "customer", "iban")),
            Conventions.JDBC,
            Plaintext.REFUSE),
        ciphers.keysets(),
        Clock.systemUTC());
  }
}
