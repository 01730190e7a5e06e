package dev.latchkey.jpa.rows;

import static dev.latchkey.jpa.Application.refusal;
import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.Application.version;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.jdbc.JdbcStoreAutoConfiguration;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.reencryption.Tenants;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.support.GenericApplicationContext;

/** Startup creates a keyset only if it knows of no rows that need other keys. */
class FirstKeysetIntegrationTests {

  private static final String COLUMNS = "(id bigint primary key, mail varchar(255), hash bytea)";

  private static final String FOREIGN = "'lk:AQAAAAcA" + "A".repeat(40) + "'";

  @TempDir Path keys;

  private final KeysetStore store = new MemoryKeysetStore(Clock.systemUTC());

  private final Schema schema = Database.POSTGRESQL.create();

  @Entity(name = "account")
  static class Account {

    @Id Long id = 1L;

    @Encrypted(
        value = "customers",
        plaintext = Plaintext.WRITE,
        index = @BlindIndex(attribute = "hash", keyset = "index"))
    String mail;

    byte[] hash;
  }

  @Test
  void createsKeysetsAtTheirFirstUseWithTheJdbcStoreAndOneConnection() throws SQLException {
    schema.execute("create table account " + COLUMNS);
    startWhileLocked(
        withOneConnection(),
        application -> {
          application.save(ann());

          assertThat(schema.text("select mail from account")).startsWith("lk:");
          assertThat(application.find(Account.class, 1L).mail).isEqualTo("ann@a");
          assertThat(rotation(application).problems())
              .noneMatch(each -> each.text().contains("does not exist"));
        });
  }

  @Test
  void createsKeysetsForASaveDuringStartupWithTheJdbcStoreAndOneConnection() {
    schema.execute("create table account " + COLUMNS);
    run(
        withOneConnection().withBean(Seed.class),
        application -> assertThat(application.find(Account.class, 1L).mail).isEqualTo("ann@a"));
  }

  @Test
  void startsOnPlaintextRowsWithTheJdbcStoreAndOneConnection() {
    schema.execute("create table account " + COLUMNS, "insert into account values (1, 'plain')");

    run(
        withOneConnection().withPropertyValues("latchkey.fields.plaintext.account.mail=write"),
        application -> assertThat(application.find(Account.class, 1L).mail).isEqualTo("plain"));
  }

  @Test
  void judgesTheRowsThatADeferredScriptLeaves() throws IOException {
    schema.execute(
        "create table account " + COLUMNS, "insert into account values (2, %s)".formatted(FOREIGN));
    Path script = Files.writeString(keys.resolve("data.sql"), "select 1");
    ApplicationContextRunner demo =
        first(schema)
            .withConfiguration(
                AutoConfigurations.of(DataSourceInitializationAutoConfiguration.class))
            .withPropertyValues(
                "latchkey.fields.plaintext.account.mail=refuse",
                "spring.jpa.defer-datasource-initialization=true",
                "spring.sql.init.mode=always",
                "spring.sql.init.data-locations=" + script.toUri());

    assertThat(refusalWithoutKeys(demo)).hasMessageContaining("with other keys");
    assertThat(refusalWithoutKeys(demo.withBean(Seed.class)))
        .hasMessageContaining("with other keys");

    Files.writeString(script, "delete from account");
    run(
        demo,
        application -> {
          assertThat(rotation(application).keysets()).hasSize(2);
          application.save(ann());
          assertThat(application.reencrypt("customers").read()).isOne();
        });
  }

  static final class Seed {
    Seed(EntityManagerFactory entities) {
      entities.runInTransaction(each -> each.persist(ann()));
    }
  }

  @Test
  void createsAndFollowsKeysetsWithoutAUseOnceTheRowsCanBeRead() throws SQLException {
    schema.execute("create table account " + COLUMNS, "insert into account values (1, 'plain')");
    startWhileLocked(
        first(with("lock_timeout=20")).withPropertyValues("latchkey.refresh.interval=1s"),
        application -> {
          await().until(() -> rotation(application).keysets().size() == 2);

          assertThat(application.reencrypt("index").reencrypted()).isOne();
        });
  }

  @Test
  void createsNoKeysetAtItsFirstUseIfRowsNeedOtherKeys() throws SQLException {
    schema.execute(
        "create table account " + COLUMNS, "insert into account values (2, %s)".formatted(FOREIGN));
    startWhileLocked(
        first(with("lock_timeout=20"))
            .withPropertyValues("latchkey.fields.plaintext.account.mail=refuse"),
        application -> {
          assertThat(refusal(() -> application.save(ann())))
              .hasMessageContaining("with other keys");
          assertThat(rotation(application).problems())
              .anyMatch(each -> each.text().contains("with other keys"));
        });
    assertThat(store.load(new KeysetId("shop", "customers"))).isEmpty();
  }

  private void startWhileLocked(ApplicationContextRunner version, Consumer<Application> afterwards)
      throws SQLException {
    try (Connection other = DriverManager.getConnection(schema.url(), schema.user(), "");
        Statement lock = other.createStatement()) {
      other.setAutoCommit(false);
      lock.execute("lock table account");
      version.run(
          context -> {
            Application application = new Application(context);
            assertWaits(application, "account.mail cannot be read (SQL state 55P03)");
            other.rollback();
            afterwards.accept(application);
          });
    }
  }

  private void assertWaits(Application application, String reason) {
    assertThat(rotation(application).keysets()).isEmpty();
    assertThat(rotation(application).problems())
        .anySatisfy(
            each -> assertThat(each.text()).contains(reason, "customers.create=despite-rows"));
    assertThat(store.load(new KeysetId("shop", "customers"))).isEmpty();
    assertThat(store.load(new KeysetId("shop", "index"))).isEmpty();
  }

  private ApplicationContextRunner withOneConnection() {
    return first(with("lock_timeout=20"))
        .withConfiguration(AutoConfigurations.of(JdbcStoreAutoConfiguration.class))
        .withPropertyValues(
            "latchkey.store.type=jdbc",
            "latchkey.store.jdbc.initialize-schema=always",
            "latchkey.kms.type=file",
            "latchkey.fields.plaintext.account.mail=refuse",
            "spring.datasource.hikari.maximum-pool-size=1");
  }

  private static Account ann() {
    Account account = new Account();
    account.mail = "ann@a";
    return account;
  }

  private static RotationService rotation(Application application) {
    return application.context().getBean(RotationService.class);
  }

  @Test
  void createsNoKeysetWithoutAConnectionUnlessItMay() {
    ApplicationContextRunner offline =
        first(new Schema("jdbc:h2:mem:missing;IFEXISTS=TRUE", "sa"))
            .withPropertyValues(
                "spring.jpa.database-platform=org.hibernate.dialect.H2Dialect",
                "spring.datasource.type=org.springframework.jdbc.datasource.SimpleDriverDataSource",
                "spring.jpa.properties.hibernate.boot.allow_jdbc_metadata_access=false");

    run(offline, application -> assertWaits(application, "account.mail cannot be read"));
    assertCreatesKeys(
        offline.withPropertyValues(
            "latchkey.keysets.customers.create=despite-rows",
            "latchkey.keysets.index.create=despite-rows"));
  }

  /** The view cancels each statement that reads many rows, as a timeout does, without a clock. */
  @Test
  void samplesBothEndsOfATableThatIsTooLargeToSearch() {
    schema.execute(
        "create table large " + COLUMNS,
        "insert into large select n, 'plain' from generate_series(1, 5000) n",
        "insert into large values (5001, %s)".formatted(FOREIGN),
        "analyze large",
        """
        create function in_time() returns boolean language plpgsql cost 0.01 as $$
        declare seen int := coalesce(nullif(current_setting('test.seen', true), ''), '0')::int + 1;
        begin
          if seen > 1000 then raise query_canceled; end if;
          return set_config('test.seen', seen::text, true) is not null;
        end $$""",
        "create view account as select * from large where in_time()");

    assertThatThrownBy(() -> schema.text("select mail from account where mail like 'lk:%'"))
        .hasMessageContaining("query_canceled");
    assertThat(refusalWithoutKeys(first(schema))).hasMessageContaining("with other keys");

    schema.execute("delete from large where id = 5001");
    assertCreatesKeys(first(schema));
  }

  @Test
  void createsKeysetsForATableThatTheUserMayNotRead() {
    String user = schema.text("select current_schema");
    schema.execute(
        "create table account " + COLUMNS,
        "create user " + user,
        "grant usage on schema %1$s to %1$s".formatted(user),
        "grant insert on account to " + user);

    assertCreatesKeys(first(with("role=" + user)));
  }

  @Test
  void takesNoHashOfTheApplicationForAnIndexOfOtherKeys() {
    schema.execute(
        "create table account " + COLUMNS,
        "insert into account values (1, 'plain', decode(repeat('01', 32), 'hex'))");

    assertCreatesKeys(first(schema));
  }

  /** The tenants come from a bean that needs the entities, as they do from a repository. */
  @Test
  void samplesTheRowsOfEachDeclaredTenant() {
    schema.execute("create table account " + COLUMNS);
    String withoutTable = Database.POSTGRESQL.create().text("select current_schema");
    Schema tenant =
        Database.POSTGRESQL
            .create()
            .execute(
                "create table account " + COLUMNS,
                "insert into account values (1, %s)".formatted(FOREIGN));
    String name = tenant.text("select current_schema");

    assertThat(refusalWithoutKeys(withTenants(() -> List.of(withoutTable, name))))
        .hasMessageContaining("account.mail of tenant %s were written with other keys", name);
    Supplier<List<String>> unavailable =
        () -> {
          throw new IllegalStateException();
        };
    run(
        withTenants(unavailable),
        application -> assertWaits(application, "the declared Tenants cannot be read"));
    assertCreatesKeys(withTenants(List::of));
  }

  private ApplicationContextRunner withTenants(Supplier<List<String>> names) {
    Tenants tenants =
        Tenants.perTransaction(
            names,
            (name, connection) -> {
              try (Statement select = connection.createStatement()) {
                select.execute("set local search_path to " + name);
              }
            });
    return first(schema)
        .withPropertyValues("spring.jpa.hibernate.ddl-auto=validate")
        .withInitializer(
            context ->
                ((GenericApplicationContext) context)
                    .registerBean(
                        Tenants.class,
                        () -> {
                          assertThat(context.getBean(EntityManagerFactory.class).isOpen()).isTrue();
                          return tenants;
                        }));
  }

  private Schema with(String setting) {
    return new Schema(schema.url() + "&options=-c%20" + setting, schema.user());
  }

  private ApplicationContextRunner first(Schema database) {
    return version(database, keys, Account.class)
        .withPropertyValues(
            "latchkey.store.type=bean",
            "latchkey.kms.type=memory",
            "latchkey.keysets.customers.rotation.destroy-after=7d",
            "latchkey.keysets.index.rotation.destroy-after=7d")
        .withBean(KeysetStore.class, () -> store);
  }

  private LatchkeyException refusalWithoutKeys(ApplicationContextRunner version) {
    LatchkeyException refusal = refusal(version);
    assertThat(store.load(new KeysetId("shop", "customers"))).isEmpty();
    assertThat(store.load(new KeysetId("shop", "index"))).isEmpty();
    return refusal;
  }

  private void assertCreatesKeys(ApplicationContextRunner version) {
    run(version, application -> {});
    assertThat(store.load(new KeysetId("shop", "customers"))).isPresent();
    assertThat(store.load(new KeysetId("shop", "index"))).isPresent();
  }
}
