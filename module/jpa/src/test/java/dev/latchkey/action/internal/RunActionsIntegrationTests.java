package dev.latchkey.action.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.latchkey.autoconfigure.LookupAutoConfiguration;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationStatusAutoConfiguration;
import dev.latchkey.fields.FieldCipherAutoConfiguration;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.jpa.EncryptedEntitiesAutoConfiguration;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RequestedAction;
import dev.latchkey.key.rotation.internal.data.InstanceName;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.memory.internal.MemorySecretSource;
import dev.latchkey.reencryption.ReencryptionAutoConfiguration;
import dev.latchkey.store.Backend;
import dev.latchkey.test.MutableClock;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;

/** Stuck, paused and slowed runs, as an operator sees them from the jar. */
class RunActionsIntegrationTests {

  private static final String FULL_DISK =
      "create trigger disk before update on account for each row execute function full_disk()";

  private static final String UNIQUE =
      "create unique index one on account (email_index) where email_index is not null";

  private final MutableClock clock = new MutableClock(Instant.now());
  private final KeysetStore store = new MemoryKeysetStore(clock);
  private final KeyEncryptionKeys kms = new MemoryKeyEncryptionKeys();
  private final Schema schema =
      Database.POSTGRESQL
          .create()
          .execute(
              "create table account (id bigint primary key, email text, email_index bytea)",
              UNIQUE,
              "create function full_disk() returns trigger language plpgsql as $$begin raise disk_full; end$$");
  private String mode = "refuse";
  private Class<?> entity = Account.class;

  @Entity(name = "account")
  static class Account {
    @Id Long id;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email;
  }

  @Entity(name = "account")
  static class TwoColumnAccount {
    @Id Long id;

    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index", nextColumn = "email_next"))
    String email;
  }

  @ImportAutoConfiguration({
    KeysetAutoConfiguration.class,
    LookupAutoConfiguration.class,
    RotatingKeyAutoConfiguration.class,
    RotatingSecretAutoConfiguration.class,
    RotationStatusAutoConfiguration.class,
    FieldCipherAutoConfiguration.class,
    EncryptedEntitiesAutoConfiguration.class,
    ReencryptionAutoConfiguration.class,
    DataSourceAutoConfiguration.class,
    HibernateJpaAutoConfiguration.class
  })
  static class Beans {}

  @Test
  void saysFirstThatAStuckRunAdmitsDuplicatesAndKeepsTheOriginalRow() {
    serve(it -> it.save(account(1, "ann@x")));
    act(0, "action=rotate keyset=index force=true");
    clock.advance(Duration.ofHours(1));
    schema.execute("drop index one"); // or the save would look for the duplicate
    serve(it -> it.save(account(2, "ann@x")));
    schema.execute(UNIQUE, FULL_DISK);

    assertThat(act(1, "action=reencrypt keyset=index"))
        .contains("disk is full", "Keep writes paused");
    assertThat(act(4, "action=status"))
        .containsSubsequence(
            "CRITICAL  index: a unique index accepts duplicates",
            "Keep writes paused",
            "is interrupted",
            "disk is full")
        .doesNotContain("OPTIONAL");
    assertThat(
            List.of(
                act(1, "action=reencrypt keyset=index format=json"),
                act(4, "action=reencrypt all-keysets=true format=json"),
                act(4, "action=status keyset=index format=json")))
        .allSatisfy(
            it -> assertThat(it).containsSubsequence("\"attention\"", "Keep writes paused"));

    schema.execute("drop trigger disk on account");
    assertThat(act(4, "action=reencrypt keyset=index"))
        .contains("ID 1: ", "may be the original", "search for its value", "ended with failed rows")
        .doesNotContain("beyond repair");
    serve(
        it ->
            it.inTransaction(
                session ->
                    assertThat(
                            session
                                .createQuery("select id from account where email = ?1", Long.class)
                                .setParameter(1, session.find(Account.class, 1L).email)
                                .list())
                        .containsExactlyInAnyOrder(1L, 2L)));
  }

  @Test
  void asksForNoPauseOfWritesWhenTheTableIsEmpty() {
    serve(it -> it.rotate("index"));

    assertThat(act(4, "action=status"))
        .contains("index-outdated")
        .doesNotContain("CRITICAL", "writes paused");
    assertThat(act(0, "action=pause")).contains("nothing to pause");
  }

  @Test
  void pausesAFirstEncryptionAndSaysWhatThatHoldsBack() {
    mode = "accept";
    schema.execute(
        "drop index one", // no save can search in the place of a deferred key
        "alter table account add unique (email_index) initially deferred",
        "insert into account select n, n || '@x' from generate_series(1, 1200) n");
    serve(
        it -> {
          it.keyset("customers")
              .perform(new RequestedAction(KeyAction.REENCRYPT, null, null, 1L, false, "alice"));
          await().until(() -> it.keyset("customers").status().reencryption().read() > 0);
          assertThat(act(4, "action=status"))
              .contains(
                  "INFO      customers: a unique index accepts duplicates",
                  "Keep writes paused",
                  "limited to 1 rows")
              .doesNotContain("CRITICAL");

          assertThat(act(0, "action=pause actor=bob"))
              .contains(
                  "keyset customers is paused",
                  InstanceName.get(),
                  "Risk: A unique index can accept duplicates",
                  "--latchkey.action=reencrypt --latchkey.keyset=customers");
        });

    assertThat(act(4, "action=status"))
        .containsSubsequence(
            "CRITICAL  customers: a unique index",
            "was paused by bob",
            "(reencryption-paused)",
            "--latchkey.rate=ROWS_PER_SECOND",
            "Re-encryption paused")
        .doesNotContain("Wait:");
    assertThat(act(0, "action=reencrypt keyset=customers rate=100000"))
        .contains("is complete", "limited to 100,000 rows per second")
        .doesNotContain("duplicates");
    assertThat(schema.text("select count(*) from account where email like 'lk:%'"))
        .isEqualTo("1200");
  }

  @Test
  void saysThatNoInstanceWorksAndNamesTheSilentWorkerWhenItsReportsHaveEnded() {
    mode = "accept";
    schema.execute(
        "drop index one",
        "insert into account select n, n || '@x' from generate_series(1, 1200) n");
    String command = "--latchkey.action=reencrypt --latchkey.keyset=customers";
    serve(
        it -> {
          it.keyset("customers")
              .perform(new RequestedAction(KeyAction.REENCRYPT, null, null, 1L, false, "alice"));
          await().until(() -> it.keyset("customers").status().reencryption().read() > 0);
          synchronized (it.keyset("customers").data().runs()) { // holds back its reports
            clock.advance(Duration.ofMinutes(5));

            assertThat(act(4, "action=status"))
                .contains("waiting for an instance", "No instance is working on the run", command)
                .doesNotContain("Wait:", ", about ");
            assertThat(act(0, "action=pause"))
                .contains(
                    "Its worker %s has stopped reporting".formatted(InstanceName.get()),
                    "Only stopping that process is certain");
          }
        });
  }

  @Test
  void ignoresAnInheritedRateOnlyAfterACompromise() {
    serve(it -> {});
    act(0, "action=reencrypt all-keysets=true rate=1");
    assertThat(act(0, "action=reencrypt keyset=customers"))
        .contains("later runs are limited to 1 ");
    serve(it -> it.keyset("customers").perform(KeyAction.COMPROMISE, null, true, "alice"));

    assertThat(act(0, "action=reencrypt keyset=customers"))
        .contains("does not apply to this run, because a key is compromised");
  }

  @Test
  void exitsWith1AndStartsNoFurtherRunWhenItsRunIsPaused() {
    serve(
        it -> {
          it.inTransaction(
              session ->
                  LongStream.rangeClosed(1, 500)
                      .forEach(id -> session.persist(account(id, id + "@x"))));
          CompletableFuture<?> operator =
              CompletableFuture.runAsync(
                  () -> await().until(() -> it.keyset("index").data().runs().pause("bob").isNew()));

          assertThat(act(4, "action=reencrypt all-keysets=true rate=1"))
              .contains(
                  "is not complete: paused by bob",
                  "Left: keyset customers: Its run was not started");
          operator.join();

          operator =
              CompletableFuture.runAsync(
                  () ->
                      await().until(() -> it.keyset("index").data().runs().pause("carol").isNew()));
          assertThat(act(1, "action=reencrypt keyset=index"))
              .contains("is not complete: paused by carol");
          operator.join();
        });
  }

  @Test
  void saysThatACompromisedKeyStaysActiveWhileTheRunOfANextColumnIsPaused() {
    serve(it -> it.save(account(1, "ann@x")));
    entity = TwoColumnAccount.class;
    schema.execute(
        "alter table account add email_next bytea",
        "create unique index twin on account (email_next) where email_next is not null",
        FULL_DISK);
    act(1, "action=reencrypt keyset=index");

    assertThat(act(0, "action=pause keyset=index"))
        .contains("does not rotate until the run resumes")
        .doesNotContain("writes paused");
    assertThat(act(4, "action=compromise keyset=index"))
        .contains("The compromised key stays active", "--latchkey.action=reencrypt")
        .doesNotContain("Wait:");

    schema.execute("drop index twin");
    assertThat(act(4, "action=status")).contains("If you are removing this column, deploy without");
  }

  @Test
  void leavesAnIndexWithANextColumnUntilTheInstancesHaveReplacedItsKey() {
    serve(it -> it.save(account(1, "ann@x")));
    entity = TwoColumnAccount.class;
    schema.execute(
        "alter table account add email_next bytea",
        "create unique index on account (email_next) where email_next is not null");
    act(0, "action=reencrypt all-keysets=true");
    act(0, "action=compromise all-keysets=true");

    assertThat(
            List.of(
                act(4, "action=reencrypt all-keysets=true"),
                act(4, "action=schedule-destroy all-keysets=true key=compromised")))
        .allSatisfy(
            it ->
                assertThat(it)
                    .contains(
                        "Left: keyset index: The active key", "Finish the items that are left")
                    .doesNotContain("Left: keyset customers", "force"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"reencrypt rate=-1", "reencrypt rate=fast", "rotate rate=5", "pause rate=5"})
  void refusesAnInvalidRate(String options) {
    assertThat(act(2, "keyset=index action=" + options).lines().findFirst().orElseThrow())
        .contains("--latchkey.rate");
  }

  private static Account account(long id, String email) {
    Account account = new Account();
    account.id = id;
    account.email = email;
    return account;
  }

  private void serve(Consumer<Application> test) {
    try (ConfigurableApplicationContext instance = application().run()) {
      test.accept(new Application(instance));
    }
  }

  /** Runs the jar with options that are written without their prefix, and returns its output. */
  private String act(int code, String options) {
    String[] arguments =
        Stream.of(options.split(" ", -1)).map("--latchkey."::concat).toArray(String[]::new);
    List<Integer> codes = new ArrayList<>();
    List<String> printed = new ArrayList<>();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Jvm jvm =
        new Jvm(
            "shop.jar " + String.join(" ", arguments),
            hook -> {},
            exit -> {
              codes.add(exit);
              printed.add(out.toString(UTF_8));
            });
    SpringApplicationBuilder jar =
        application()
            .addBootstrapRegistryInitializer(
                it -> it.register(Jvm.class, InstanceSupplier.of(jvm)));
    PrintStream before = System.out;
    System.setOut(new PrintStream(out, true, UTF_8));
    try {
      assertThatThrownBy(() -> jar.run(arguments).close()).isInstanceOf(RuntimeException.class);
    } finally {
      System.setOut(before);
    }
    assertThat(codes.get(0)).as("%s: %s", options, printed.get(0)).isEqualTo(code);
    return printed.get(0);
  }

  private SpringApplicationBuilder application() {
    Backend backend = new Backend("test", false, store, kms, new MemorySecretSource());
    return new SpringApplicationBuilder(Beans.class)
        .web(WebApplicationType.NONE)
        .initializers(
            context ->
                context
                    .getBeanFactory()
                    .registerSingleton("entities", PersistenceManagedTypes.of(entity.getName())))
        .properties(
            "spring.config.name=none",
            "spring.application.name=shop",
            "latchkey.owner=shop",
            "spring.datasource.url=" + schema.url(),
            "spring.datasource.username=" + schema.user(),
            "spring.datasource.hikari.minimum-idle=1",
            "latchkey.fields.plaintext.account.email=" + mode,
            "latchkey.reencryption.allowed-triggers=disk",
            "latchkey.keysets.customers.template=AES256_GCM",
            "latchkey.keysets.index.template=HMAC_SHA256_PRF")
        .addBootstrapRegistryInitializer(
            it -> it.register(Backend.class, InstanceSupplier.of(backend)));
  }
}
