package dev.latchkey.fields.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.actuate.internal.AttentionMetrics;
import dev.latchkey.actuate.internal.RotationMetrics;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationEndpointAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationHealthAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationMetricsAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationStatusAutoConfiguration;
import dev.latchkey.fields.BlindIndex;
import dev.latchkey.fields.BlindIndexes;
import dev.latchkey.fields.EncryptedColumn;
import dev.latchkey.fields.FieldCipherAutoConfiguration;
import dev.latchkey.fields.FieldCiphers;
import dev.latchkey.fields.internal.value.ColumnCiphers;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.column.ColumnStatus;
import dev.latchkey.reencryption.JdbcColumn;
import dev.latchkey.reencryption.Reencryption;
import dev.latchkey.reencryption.ReencryptionAutoConfiguration;
import dev.latchkey.reencryption.ReencryptionRegistry;
import dev.latchkey.reencryption.Tenants;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.reencryption.internal.jdbc.CiphertextEncoding;
import dev.latchkey.reencryption.internal.jdbc.Column;
import dev.latchkey.reencryption.internal.jdbc.IdColumns;
import dev.latchkey.reencryption.internal.jdbc.JdbcColumnSql;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.ShownProblems;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The count of the columns of a {@code FieldCipher}, and what it costs. */
class KnownRowsTests {

  private final MutableClock clock = new MutableClock(Instant.now());

  private final DataSource h2 =
      new DriverManagerDataSource("jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(UUID.randomUUID()));

  private final JdbcTemplate jdbc = new JdbcTemplate(h2);

  private final AtomicInteger connections = new AtomicInteger();

  /** A database that counts its connections. */
  private final DataSource database =
      new DelegatingDataSource(h2) {
        @Override
        public Connection getConnection() throws SQLException {
          connections.incrementAndGet();
          return super.getConnection();
        }
      };

  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  KeysetAutoConfiguration.class,
                  FieldCipherAutoConfiguration.class,
                  ReencryptionAutoConfiguration.class,
                  RotatingSecretAutoConfiguration.class,
                  RotationStatusAutoConfiguration.class))
          .withBean(DataSource.class, () -> database)
          .withUserConfiguration(Columns.class)
          .withPropertyValues(
              "latchkey.store.type=memory",
              "latchkey.keysets.customers.template=AES256_GCM",
              "latchkey.fields.count-interval=0");

  static class Columns {

    @Bean
    Reencryption<String> ibans(FieldCiphers ciphers, DataSource database) {
      return column(ciphers, "iban")
          .reencryptText(JdbcColumn.of(database, "customer", "id", String.class, "iban"));
    }

    @Bean
    Reencryption<String> notes(FieldCiphers ciphers, DataSource database) {
      return column(ciphers, "note")
          .reencryptBytes(JdbcColumn.of(database, "customer", "id", String.class, "note"));
    }
  }

  private static EncryptedColumn<String> column(FieldCiphers ciphers, String name) {
    return ciphers.of("customers").column("customer", name, String.class);
  }

  @BeforeEach
  void createTable() {
    jdbc.execute("create table customer (id varchar primary key, iban varchar, note blob)");
  }

  @AfterEach
  void dropDatabase() {
    jdbc.execute("shutdown");
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void namesARowOnOneLineAndCountsItAsFailed(CapturedOutput output) {
    application.run(
        context -> {
          FieldCiphers ciphers = context.getBean(FieldCiphers.class);
          for (String id : List.of("a", "b", "c\nERROR\u001B[2J")) {
            String iban = id.length() == 1 ? column(ciphers, "iban").toText("DE01") : "DE02";
            jdbc.update(
                "insert into customer values (?, ?, ?)",
                id,
                iban,
                column(ciphers, "note").toBytes("x"));
          }
          RotationService rotation = context.getBean(RotationService.class);
          KeysetOwner customers = rotation.owned("customers").orElseThrow();
          KnownRows rows = context.getBean(KnownRows.class);

          customers.perform(KeyAction.COUNT, null, false, "alice");
          assertThat(rows.problems())
              .singleElement()
              .extracting(Problem::text)
              .asString()
              .contains("(ID c<U+000A>ERROR<U+001B>[2J)");
          assertThat(rows.columns("customers"))
              .allMatch(it -> it.plaintext().complete())
              .map(ColumnStatus::data)
              .isEqualTo(customers.status().data().stream().map(KeysetStatus.Data::name).toList());

          customers.perform(KeyAction.REENCRYPT, null, false, "alice");
          await().until(() -> customers.status().reencryption().complete());
          assertThat(output)
              .contains("Cannot decrypt ID c<U+000A>ERROR")
              .doesNotContain("c\nERROR");
          MeterRegistry meters = new SimpleMeterRegistry();
          new RotationMetrics(rotation, clock).bindTo(meters);
          assertThat(List.of("done", "failed", "remaining"))
              .map(state -> meters.get("latchkey.reencryption").tag("state", state).gauge().value())
              .containsExactly(2.0, 1.0, 0.0);
        });
  }

  @Test
  void reportsAFailedReadAndSendsNoQueryWhenTheCountIsOff() {
    application.run(
        context -> {
          EncryptedColumn<String> iban = column(context.getBean(FieldCiphers.class), "iban");
          KnownRows rows = context.getBean(KnownRows.class);

          assertThatThrownBy(() -> iban.forReencryption().fromText("DE02"))
              .hasMessageContaining("not encrypted");
          assertThat(rows.problems()).as("after the read of a job").isEmpty();
          assertThatThrownBy(() -> iban.fromText("DE02")).hasMessageContaining("not encrypted");

          assertThat(rows.problems()).map(it -> it.kind().name()).containsExactly("read-failed");
          assertThat(rows.columns("customers")).hasSize(2).allMatch(it -> it.plaintext() == null);
          assertThat(connections).hasValue(0);
        });
  }

  @Test
  void startsWithoutItsTableAndSaysThatTheRowsAreUnknown() {
    jdbc.execute("drop table customer");
    application
        .withPropertyValues("latchkey.fields.count-interval=100ms")
        .run(
            context -> {
              KnownRows rows = context.getBean(KnownRows.class);
              assertThat(
                      await()
                          .atMost(Duration.ofMinutes(1))
                          .until(rows::problems, it -> it.size() == 2))
                  .allMatch(it -> it.kind().name().equals("rows-unknown"));

              createTable();

              await().atMost(Duration.ofMinutes(1)).until(rows::problems, List::isEmpty);
            });
  }

  @Test
  void keepsAFindingInTheListWhenALaterCountFailsHalfway() {
    AtomicBoolean isDown = new AtomicBoolean();
    jdbc.execute("create schema b; create table b.customer as select * from customer");
    jdbc.execute("insert into b.customer (id, iban) values ('x', 'DE02')");
    Tenants tenants =
        Tenants.perTransaction(
            () -> List.of("PUBLIC", "B"),
            (name, connection) ->
                connection.setSchema(isDown.get() && name.equals("B") ? "GONE" : name));
    application
        .withBean(Tenants.class, () -> tenants)
        .run(
            context -> {
              jdbc.update(
                  "insert into customer (id, iban) values ('a', ?)",
                  column(context.getBean(FieldCiphers.class), "iban").toText("DE01"));
              KeysetOwner customers =
                  context.getBean(RotationService.class).owned("customers").orElseThrow();
              for (boolean fails : List.of(false, true)) {
                isDown.set(fails);
                customers.perform(KeyAction.COUNT, null, false, "alice");
                assertThat(context.getBean(ProblemList.class).current())
                    .anyMatch(it -> it.text().contains("(ID x of tenant B)"));
              }
            });
  }

  static class Weekdays {

    @Bean
    Reencryption<String> weekdays(FieldCiphers ciphers, DataSource database) {
      return weekday(ciphers)
          .reencryptText(JdbcColumn.of(database, "customer", "id", String.class, "weekday"));
    }
  }

  private static EncryptedColumn<DayOfWeek> weekday(FieldCiphers ciphers) {
    return ciphers.of("customers").column("customer", "weekday", DayOfWeek.class);
  }

  /** Without padding, Monday needs 59 characters, and Wednesday 63. */
  @ParameterizedTest
  @CsvSource({"60, 59", "255, 63"})
  void padsTheValuesOfAFieldCipherAsFarAsTheirColumnAllows(int room, int length) {
    jdbc.execute("alter table customer add weekday varchar(%s)".formatted(room));

    application
        .withUserConfiguration(Weekdays.class)
        .run(
            context -> {
              EncryptedColumn<DayOfWeek> column = weekday(context.getBean(FieldCiphers.class));

              assertThat(column.toText(DayOfWeek.MONDAY)).hasSize(length);
              assertThat(column.fromText(column.toText(DayOfWeek.WEDNESDAY)))
                  .isEqualTo(DayOfWeek.WEDNESDAY);
            });
  }

  @Test
  void allowsTheFirstSearchAfterAnotherInstanceHasFilledTheIndexes() {
    jdbc.execute("alter table customer add iban_index varbinary");
    application.run(
        context -> {
          EncryptedColumn<String> iban = column(context.getBean(FieldCiphers.class), "iban");
          jdbc.update("insert into customer (id, iban) values ('a', ?)", iban.toText("DE01"));
          Column<String> index =
              new Column<>(
                  JdbcColumnSql.of("customer", IdColumns.of("id", String.class), "iban_index")
                      .computedFrom("iban"),
                  CiphertextEncoding.NONE,
                  Route.to(h2));
          IndexCoverage coverage =
              new IndexCoverage(
                  IndexCoverage.Index.unregistered("customers", index, true),
                  context.getBean(ColumnCiphers.class).keysets(),
                  Runnable::run,
                  clock);
          assertThat(coverage.refusal(Optional.empty())).isPresent();

          jdbc.update("update customer set iban_index = ?", iban.toBytes("names its key"));
          clock.advance(Duration.ofSeconds(2));

          assertThat(coverage.refusal(Optional.empty())).isEmpty();
        });
  }

  @Test
  void advisesNoRestoreOverTheStoreForARowOfAnUnknownKey() {
    application.run(
        other ->
            jdbc.update(
                "insert into customer (id, iban) values ('a', ?)",
                column(other.getBean(FieldCiphers.class), "iban").toText("DE01")));
    application.run(
        context -> {
          count(context);

          assertThat(context.getBean(KnownRows.class).problems())
              .map(Problem::text)
              .singleElement()
              .asString()
              .contains("(ID a) cannot be decrypted", "lose all newer keys", "a copy of");
        });
  }

  private static void count(ApplicationContext context) {
    KeysetOwner customers = context.getBean(RotationService.class).owned("customers").orElseThrow();
    customers.perform(KeyAction.COUNT, null, false, "alice");
  }

  @Test
  void showsAForgottenModeAsCriticalInHealthAndTheGaugeWithAndWithoutACount() {
    jdbc.execute("insert into customer (id, iban) select x, 'DE' || x from system_range(1, 11)");
    application
        .withConfiguration(
            AutoConfigurations.of(
                EndpointAutoConfiguration.class,
                RotationEndpointAutoConfiguration.class,
                RotationHealthAutoConfiguration.class,
                RotationMetricsAutoConfiguration.class))
        .withPropertyValues("management.endpoints.web.exposure.include=rotation")
        .run(
            context -> {
              EncryptedColumn<String> iban = column(context.getBean(FieldCiphers.class), "iban");
              Consumer<String> read =
                  stored ->
                      assertThatThrownBy(() -> iban.fromText(stored))
                          .hasMessageContaining("not encrypted");
              ShownProblems shown =
                  new ShownProblems(
                      () -> context.getBean(RotationEndpoint.class).rotation().attention(),
                      context.getBean(HealthIndicator.class),
                      ShownProblems.registryOf(context.getBean(AttentionMetrics.class)));

              Collections.nCopies(20, "DE1").forEach(read);
              assertThat(shown.attention()).hasSize(1);
              assertThat(shown.inGauge()).containsOnlyKeys("warning read-failed");

              jdbc.queryForList("select iban from customer", String.class).forEach(read);
              assertThat(shown.attention()).singleElement().asString().doesNotContain("DE");
              assertThat(shown.inGauge()).containsOnlyKeys("critical reads-failing");

              count(context);
              assertThat(shown.attention()).singleElement().asString().contains("11 of the rows");
              assertThat(shown.inGauge()).containsOnlyKeys("critical plaintext-refused");
            });
  }

  @Test
  void reportsTheGapOfAnIndexThatIsSearchedButNotRegistered() {
    jdbc.execute("alter table customer add iban_index varbinary");
    jdbc.execute("insert into customer (id, iban) values ('a', 'lk:AQAAAAE')");
    Column<String> index =
        new Column<>(
            JdbcColumnSql.of("customer", IdColumns.of("id", String.class), "iban_index")
                .computedFrom("iban"),
            CiphertextEncoding.NONE,
            Route.to(database));
    application
        .withPropertyValues("latchkey.keysets.index.template=HMAC_SHA256_PRF")
        .run(
            context -> {
              KnownRows rows = context.getBean(KnownRows.class);

              await()
                  .until(
                      () ->
                          rows.refusal(IndexCoverage.Index.unregistered("index", index, true), null)
                              .isPresent());

              assertThat(rows.problems())
                  .singleElement()
                  .extracting(Problem::text)
                  .asString()
                  .contains("customer.iban_index (ID a)", "refused");
            });
  }

  @Test
  void showsARequestedStepAndWhatHoldsItBack() {
    jdbc.execute("alter table customer add (iban_index varbinary unique, iban_next varbinary)");
    application
        .withConfiguration(
            AutoConfigurations.of(
                EndpointAutoConfiguration.class, RotationEndpointAutoConfiguration.class))
        .withPropertyValues(
            "latchkey.keysets.index.template=HMAC_SHA256_PRF",
            "latchkey.keysets.index.rotation.propagation=1ms",
            "management.endpoints.web.exposure.include=rotation")
        .run(
            context -> {
              BlindIndex ibans = context.getBean(BlindIndexes.class).of("index");
              ReencryptionRegistry registry = context.getBean(ReencryptionRegistry.class);
              registry.register(
                  ibans.reindexNext(indexColumn("iban_next"), "iban_index", row -> null));
              registry.register(ibans.reindex(indexColumn("iban_index"), row -> null));
              RotationEndpoint endpoint = context.getBean(RotationEndpoint.class);

              assertThat(endpoint.perform("index", "rotate", null, null).toString())
                  .contains("will rotate without a further request")
                  .doesNotContain("retired=");

              await()
                  .untilAsserted(
                      () -> {
                        assertThat(endpoint.rotation().attention())
                            .anyMatch(it -> it.contains("held back: the table must be altered"));
                      });
            });
  }

  private JdbcColumn<String> indexColumn(String name) {
    return JdbcColumn.of(database, "customer", "id", String.class, name).computedFrom("iban");
  }
}
