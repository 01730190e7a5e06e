package dev.latchkey.jpa;

import static dev.latchkey.jpa.Application.refusal;
import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.Application.version;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.reencryption.Tenants;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
  void createsNoKeysetWhileTheTableIsLocked() throws SQLException {
    schema.execute("create table account " + COLUMNS);
    ApplicationContextRunner impatient = first(with("lock_timeout=20"));
    try (Connection other = DriverManager.getConnection(schema.url(), schema.user(), "");
        Statement lock = other.createStatement()) {
      other.setAutoCommit(false);
      lock.execute("lock table account");

      LatchkeyException refusal = refusalWithoutKeys(impatient);

      assertThat(refusal).hasMessageContainingAll("account.mail cannot be read", "55P03");
      assertThat(refusal.action()).contains("customers.create=despite-rows");
    }
    assertCreatesKeys(impatient);
  }

  @Test
  void createsNoKeysetWithoutAConnectionUnlessItMay() {
    ApplicationContextRunner offline =
        first(new Schema("jdbc:h2:mem:missing;IFEXISTS=TRUE", "sa"))
            .withPropertyValues(
                "spring.jpa.database-platform=org.hibernate.dialect.H2Dialect",
                "spring.datasource.type=org.springframework.jdbc.datasource.SimpleDriverDataSource",
                "spring.jpa.properties.hibernate.boot.allow_jdbc_metadata_access=false");

    assertThat(refusalWithoutKeys(offline)).hasMessageContaining("account.mail cannot be read");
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
    assertThat(refusalWithoutKeys(withTenants(unavailable)))
        .hasMessageContaining("the declared Tenants cannot be read");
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
