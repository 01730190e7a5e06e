package dev.latchkey.datajdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.fields.FieldCipherAutoConfiguration;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Formerly;
import dev.latchkey.fields.internal.watch.KnownRows;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.Rotator;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.reencryption.ReencryptionAutoConfiguration;
import dev.latchkey.reencryption.Tenants;
import java.sql.Connection;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.jdbc.autoconfigure.DataJdbcRepositoriesAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionManagerCustomizationAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.data.annotation.Id;
import org.springframework.data.jdbc.core.JdbcAggregateTemplate;
import org.springframework.data.jdbc.core.mapping.JdbcMappingContext;
import org.springframework.data.relational.RelationalManagedTypes;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.Assert;

/** Aggregates that Spring Data does not know at startup, and columns that do not suit them. */
class EncryptedTablesTests {

  private final String url = "jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(UUID.randomUUID());
  private final JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(url, "sa", ""));

  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withInitializer(
              context ->
                  AutoConfigurationPackages.register(
                      (GenericApplicationContext) context, "dev.latchkey.datajdbc.none"))
          .withConfiguration(
              AutoConfigurations.of(
                  KeysetAutoConfiguration.class,
                  FieldCipherAutoConfiguration.class,
                  ReencryptionAutoConfiguration.class,
                  EncryptedAggregatesAutoConfiguration.class,
                  DataSourceAutoConfiguration.class,
                  DataSourceTransactionManagerAutoConfiguration.class,
                  JdbcTemplateAutoConfiguration.class,
                  DataJdbcRepositoriesAutoConfiguration.class))
          .withPropertyValues(
              "latchkey.store.type=memory",
              "latchkey.rotation.recent-use=0s",
              "latchkey.keysets.customers.template=AES256_GCM",
              "spring.datasource.url=" + url,
              "spring.datasource.username=sa");

  record Memo(@Id Long id, @Encrypted("customers") String body) {}

  record Note(
      @Id Long id,
      @Encrypted(value = "customers", formerly = @Formerly(context = "memo.body")) String body) {}

  private static JdbcAggregateTemplate aggregates(ApplicationContext context) {
    return context.getBean(JdbcAggregateTemplate.class);
  }

  private static long reencrypt(Rotator keyset) {
    keyset.perform(KeyAction.REENCRYPT, null, false, "unknown");
    return Awaitility.await()
        .until(() -> keyset.status().reencryption(), job -> job != null && job.complete())
        .reencrypted();
  }

  private static Rotator keyset(ApplicationContext context) {
    return context.getBean(RotationService.class).find("customers").orElseThrow();
  }

  @Test
  void countsAnAggregateWithoutRepositoryAndTableAnnotation() {
    jdbc.execute("create table memo (id bigint primary key, body varchar(255))");
    application.run(
        context -> {
          aggregates(context).insert(new Memo(1L, "text"));
          Rotator keyset = keyset(context);
          long old = keyset.status().metadata().active().id();
          keyset.perform(KeyAction.ROTATE, null, true, "unknown");

          assertThatException()
              .isThrownBy(() -> keyset.perform(KeyAction.SCHEDULE_DESTROY, old, false, "unknown"))
              .withMessageContaining("are still encrypted with key " + old);
          assertThat(reencrypt(keyset)).isOne();
          keyset.perform(KeyAction.SCHEDULE_DESTROY, old, false, "unknown");
          assertThat(aggregates(context).findById(1L, Memo.class).body()).isEqualTo("text");
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"public", "tenant"})
  void createsNoKeysetWhoseRowsNeedKeysOfAnotherStore(String schema) {
    jdbc.execute("create table memo (id bigint primary key, body varchar(255))");
    application.run(context -> aggregates(context).insert(new Memo(1L, "text")));
    jdbc.execute("create schema tenant; create table tenant.memo as select * from memo");
    jdbc.execute("delete from %s.memo".formatted(schema.equals("public") ? "tenant" : "public"));
    KeysetStore store = new MemoryKeysetStore(Clock.systemUTC());
    ApplicationContextRunner moved =
        application
            .withPropertyValues(
                "latchkey.owner=shop", "latchkey.store.type=bean", "latchkey.kms.type=memory")
            .withBean(KeysetStore.class, () -> store)
            .withBean(RelationalManagedTypes.class, () -> RelationalManagedTypes.from(Memo.class))
            .withBean(
                Tenants.class,
                () ->
                    Tenants.perTransaction(
                        () -> List.of("TENANT"), (name, connection) -> connection.setSchema(name)));

    moved.run(
        context ->
            assertThat(context)
                .getFailure()
                .hasMessageContainingAll("Keyset customers does not exist", "with other keys"));

    assertThat(store.load(new KeysetId("shop", "customers"))).isEmpty();
    jdbc.execute("delete from %s.memo".formatted(schema));
    moved.run(context -> assertThat(context).hasNotFailed());
    assertThat(store.load(new KeysetId("shop", "customers"))).isPresent();
  }

  @Test
  void createsAKeysetBeforeTheFirstTransactionIfStartupCouldNotReadItsRows() {
    jdbc.execute("create table memo (id bigint primary key, body varchar(255))");
    KeysetStore store = new MemoryKeysetStore(Clock.systemUTC());
    AtomicBoolean isReady = new AtomicBoolean();
    Supplier<List<String>> tenants =
        () -> {
          Assert.state(isReady.get(), "not ready");
          return List.of("PUBLIC");
        };

    application
        .withPropertyValues(
            "latchkey.owner=shop", "latchkey.store.type=bean", "latchkey.kms.type=memory")
        .withConfiguration(
            AutoConfigurations.of(TransactionManagerCustomizationAutoConfiguration.class))
        .withBean(KeysetStore.class, () -> store)
        .withBean(RelationalManagedTypes.class, () -> RelationalManagedTypes.from(Memo.class))
        .withBean(
            Tenants.class,
            () -> Tenants.perTransaction(tenants, (name, connection) -> connection.setSchema(name)))
        .run(
            context -> {
              TransactionTemplate transaction =
                  new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
              assertThat(store.load(new KeysetId("shop", "customers"))).isEmpty();
              isReady.set(true);

              transaction.executeWithoutResult(
                  status -> assertThat(store.load(new KeysetId("shop", "customers"))).isPresent());
            });
  }

  @Test
  void failsTheFirstDeploymentWhileOnlyAKeyOnTheCiphertextKeepsValuesUnique() {
    jdbc.execute(
        "create table memo (id bigint primary key, body varchar(255), constraint one unique (body))");
    ApplicationContextRunner known =
        application.withBean(
            RelationalManagedTypes.class, () -> RelationalManagedTypes.from(Memo.class));

    known.run(
        context ->
            assertThat(context).getFailure().hasMessageContaining("has a unique constraint"));

    known
        .withPropertyValues("latchkey.fields.plaintext.memo.body=write")
        .run(context -> assertThat(context).hasNotFailed());
    jdbc.execute("alter table memo add body_index varbinary(21) unique");
    known.run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void namesAPlaintextRowAtStartupAndADamagedRowWhenItIsRead() {
    jdbc.execute("create table memo (id bigint primary key, body varchar(255))");
    jdbc.execute("insert into memo values (7, 'seed')");
    application
        .withBean(RelationalManagedTypes.class, () -> RelationalManagedTypes.from(Memo.class))
        .run(
            context -> {
              KnownRows rows = context.getBean(KnownRows.class);
              assertThat(
                      Awaitility.await().until(rows::problems, it -> !it.isEmpty()).get(0).text())
                  .contains("(ID 7)", "latchkey.fields.plaintext.memo.body=accept");

              aggregates(context).insert(new Memo(1L, "text"));
              jdbc.execute("update memo set body = left(body, 43) where id = 1");
              assertThatException().isThrownBy(() -> aggregates(context).findById(1L, Memo.class));

              assertThat(rows.problems())
                  .anyMatch(it -> it.text().contains("Its row has the ID 1"));
            });
  }

  record Converted(
      @Id Long id,
      @Encrypted(value = "customers", formerly = @Formerly(converter = Object.class))
          String body) {}

  @Test
  void refusesAFormerConverter() {
    jdbc.execute("create table converted (id bigint primary key, body varchar(255))");
    application.run(
        context ->
            assertThatException()
                .isThrownBy(() -> aggregates(context).insert(new Converted(1L, "text")))
                .withStackTraceContaining("only JPA supports @Formerly(converter)"));
  }

  @Test
  void refusesAValueWhoseCiphertextDoesNotFit() {
    jdbc.execute("create table memo (id bigint primary key, body varchar(255))");
    application.run(
        context -> {
          aggregates(context).insert(new Memo(1L, "x".repeat(156)));

          assertThatException()
              .isThrownBy(() -> aggregates(context).update(new Memo(1L, "x".repeat(157))))
              .withStackTraceContaining("Memo.body cannot be saved: its ciphertext has 259");
        });
  }

  @Test
  void readsAndMovesRowsOfAFormerContext() {
    jdbc.execute("create table memo (id bigint primary key, body varchar(255))");
    application.run(
        context -> {
          aggregates(context).insert(new Memo(1L, "text"));
          jdbc.execute("create table note as select * from memo");
          aggregates(context).insert(new Note(2L, "other"));

          assertThat(aggregates(context).findById(1L, Note.class).body()).isEqualTo("text");
          assertThat(reencrypt(keyset(context))).isOne();
          assertThat(aggregates(context).findById(1L, Note.class).body()).isEqualTo("text");
        });
  }

  @Test
  void failsStartupWhenAColumnCannotStoreCiphertexts() {
    jdbc.execute("create table memo (id bigint primary key, body int)");
    application
        .withUserConfiguration(KnownMemo.class)
        .run(
            context ->
                assertThat(context.getStartupFailure())
                    .hasMessageContaining("cannot store the ciphertexts of Memo.body"));
  }

  /** Changes the last column of the rows of the city Low. */
  public static class Lowering implements org.h2.api.Trigger {
    @Override
    public void fire(Connection connection, Object[] before, Object[] row) {
      if (Arrays.asList(row).contains("Low")) {
        row[row.length - 1] = row[row.length - 1].toString().toLowerCase(Locale.ROOT);
      }
    }
  }

  record Firm(
      @Id Long id, String city, @Encrypted("customers") String mail, List<Branch> branches) {}

  record Branch(String city, @Encrypted("customers") String mail) {}

  @Test
  void rollsBackWhenATriggerChangesACiphertext() {
    jdbc.execute("create table firm (id bigint auto_increment primary key, city text, mail text)");
    jdbc.execute("create table branch (firm bigint, firm_key int, city text, mail text)");
    for (String table : List.of("firm", "branch")) {
      jdbc.execute(
          "create trigger on_%1$s before insert, update on %1$s for each row call '%2$s'"
              .formatted(table, Lowering.class.getName()));
    }
    application.run(
        context -> {
          Branch bonn = new Branch("Bonn", "A@b.c");
          Firm firm = aggregates(context).save(new Firm(null, "Ulm", "D@e.f", List.of(bonn, bonn)));
          TransactionTemplate transaction =
              new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
          Firm withBranch =
              new Firm(firm.id(), "Ulm", "D@e.f", List.of(bonn, new Branch("Low", "A@b.c")));

          assertThatException()
              .isThrownBy(() -> transaction.execute(it -> aggregates(context).save(withBranch)))
              .withStackTraceContaining("Branch.mail cannot be saved: the database has changed");
          for (Long id : Arrays.asList(null, firm.id())) {
            assertThatException()
                .isThrownBy(() -> aggregates(context).save(new Firm(id, "Low", "G", List.of())))
                .withStackTraceContaining("Firm.mail cannot be saved: the database has changed");
          }

          assertThat(aggregates(context).findAll(Firm.class)).containsExactly(firm);
        });
  }

  @Test
  void stopsARunBeforeItsFirstWriteUntilAnUpdateTriggerIsAllowed() {
    jdbc.execute("create table memo (id bigint primary key, body varchar(255))");
    jdbc.execute("insert into memo values (1, 'text')");
    jdbc.execute(
        "create trigger audit after update on memo for each row call '%s'"
            .formatted(Lowering.class.getName()));
    ApplicationContextRunner accepting =
        application
            .withUserConfiguration(KnownMemo.class)
            .withPropertyValues("latchkey.fields.accept-plaintext=true");

    accepting.run(
        context -> {
          keyset(context).perform(KeyAction.REENCRYPT, null, false, "unknown");
          Awaitility.await()
              .untilAsserted(
                  () ->
                      assertThat(keyset(context).status().reencryption().problem())
                          .contains("latchkey.reencryption.allowed-triggers=AUDIT"));
        });
    assertThat(jdbc.queryForObject("select body from memo", String.class)).isEqualTo("text");

    accepting
        .withPropertyValues("latchkey.reencryption.allowed-triggers=audit")
        .run(context -> assertThat(reencrypt(keyset(context))).isOne());
  }

  @Test
  void readsATableBackOnceAfterEverythingElseInItsTransaction() {
    jdbc.execute("create table firm (id bigint auto_increment primary key, city text, mail text)");
    jdbc.execute("create table branch (firm bigint, firm_key int, city text, mail text)");
    jdbc.execute(
        "create trigger tidy before insert on firm for each row call '%s'"
            .formatted(Lowering.class.getName()));
    application.run(
        context -> {
          TransactionTemplate transaction =
              new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
          jdbc.execute("set query_statistics true");
          transaction.executeWithoutResult(
              it -> {
                for (int i = 0; i < 100; i++) {
                  aggregates(context).save(new Firm(null, "Ulm", "D@e.f", List.of()));
                }
                assertThat(readBacks()).isZero();
              });
          assertThat(readBacks()).isOne();

          TransactionSynchronization late =
              new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                  aggregates(context).save(new Firm(null, "Low", "G", List.of()));
                }
              };
          assertThatException()
              .isThrownBy(
                  () ->
                      transaction.executeWithoutResult(
                          it -> TransactionSynchronizationManager.registerSynchronization(late)))
              .withStackTraceContaining("Firm.mail cannot be saved: the database has changed");
          assertThat(aggregates(context).count(Firm.class)).isEqualTo(100);
        });
  }

  private Long readBacks() {
    return jdbc.queryForObject(
        "select coalesce(sum(execution_count), 0) from information_schema.query_statistics"
            + " where sql_statement like 'select \"MAIL\" from \"FIRM\" where \"ID\"%'",
        Long.class);
  }

  /** As a repository does it. */
  static class KnownMemo {
    KnownMemo(JdbcMappingContext context) {
      context.getRequiredPersistentEntity(Memo.class);
    }
  }
}
