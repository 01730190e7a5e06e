package dev.latchkey.jpa.rows;

import static dev.latchkey.jpa.Application.refusal;
import static dev.latchkey.jpa.Application.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jdbc.JdbcStoreAutoConfiguration;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Entities;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.KeysetStatus.Reencryption;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.hibernate.autoconfigure.HibernatePropertiesCustomizer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** The status and startup report what is true of the rows, and a column can be decrypted again. */
class RowStatusIntegrationTests {

  private static final String LONG = "x".repeat(90);

  @TempDir Path keys;

  @TempDir Path others;

  private final Database.Schema schema =
      Database.POSTGRESQL
          .create()
          .execute(
              "create table account (id bigint primary key, mail varchar(100), hash bytea, note text)");

  @Entity(name = "account")
  static class Account {

    @Id Long id = 1L;

    @Encrypted(value = "customers", index = @BlindIndex(attribute = "hash", keyset = "index"))
    String mail = "a@example.com";

    byte[] hash;

    @Encrypted("customers")
    String note = "secret";
  }

  @Test
  void listsFailedRowsUntilTheyAreFixed() {
    schema.execute(
        "insert into account values (7, '" + LONG + "', null, 'a'), (8, 'b', null, 'b')",
        "insert into account values (9, 'lk:broken', null, 'c')",
        "create function keep_history() returns trigger language plpgsql as 'begin return null; end'",
        "create trigger history after update on account for each row execute function keep_history()");
    ApplicationContextRunner accepting =
        version(keys)
            .withPropertyValues(
                "latchkey.fields.accept-plaintext=true",
                "latchkey.reencryption.allowed-triggers=history");
    run(
        accepting,
        application -> {
          Reencryption run = application.reencrypt("customers");

          assertThat(run.rows())
              .extracting("read", "changed", "failed")
              .containsExactly(3L, 3L, 2L);
          assertThat(run.triggers()).containsExactly("history on account");
          assertThat(run.failures()).extracting("id").containsExactlyInAnyOrder("7", "9", "9");
        });
    run(
        accepting.withPropertyValues("latchkey.refresh.interval=1s"),
        application -> {
          assertThat(String.join("\n", status(application, "customers").dataProblems()))
              .contains(
                  "2 of the rows of account.mail", "ID 7: value too long", "ID 9: Cannot decrypt")
              .contains(
                  "1 of the rows of account.hash", "ID 9: the value of the row cannot be read")
              .doesNotContain(LONG);

          application.inTransaction(session -> session.find(Account.class, 7L).mail = "short");
          schema.execute("delete from account where id = 9");

          await().until(() -> status(application, "customers").dataProblems().isEmpty());
        });
  }

  @Test
  void decryptsOnlyTheColumnsThatAreWrittenAsPlaintext() {
    run(
        version(keys),
        application -> {
          application.save(new Account());
          assertThat(refusal(() -> decrypt(application, true))).hasMessageContaining("no column");
        });
    schema.execute("insert into account values (2, 'b@example.com', null, null)");
    run(
        version(keys).withPropertyValues("latchkey.fields.plaintext.account.mail=write"),
        application -> {
          assertThat(status(application, "customers").dataProblems())
              .singleElement()
              .asString()
              .contains("rows of account.mail are written as plaintext");
          assertThat(application.reencrypt("customers").failed()).isZero();
          assertThat(schema.text("select mail from account where id = 2 and hash is not null"))
              .isEqualTo("b@example.com");
          assertThat(refusal(() -> decrypt(application, false)).action()).contains("force");

          decrypt(application, true);

          await().until(() -> status(application, "customers").reencryption().complete());
          assertThat(status(application, "customers").reencryption())
              .extracting("action", "reencrypted", "failed")
              .containsExactly("decrypt", 1L, 0L);
        });
    assertThat(schema.text("select mail from account where id = 1")).isEqualTo("a@example.com");
    assertThat(schema.text("select note from account where id = 1")).startsWith("lk:");
    run(
        version(keys)
            .withPropertyValues(
                "latchkey.fields.plaintext.account.mail=accept", "latchkey.refresh.interval=1s"),
        application ->
            assertThat(
                    await()
                        .until(
                            () -> status(application, "customers").reencryption(),
                            it -> it != null))
                .returns(true, Reencryption::outdated));
  }

  @Test
  void createsNoKeysetWhoseRowsNeedKeysOfAnotherStore() {
    run(version(keys), application -> application.save(new Account()));
    ApplicationContextRunner moved =
        version(others).withPropertyValues("spring.jpa.hibernate.ddl-auto=validate");

    LatchkeyException values = refusal(moved);
    LatchkeyException indexes = refusal(importing(moved, "customers"));

    assertThat(values).hasMessageContaining("Keyset customers does not exist in this store");
    assertThat(values.action())
        .containsSubsequence(
            "latchkey backup recover", "customers.import-from", "customers.create=despite-rows");
    assertThat(indexes).hasMessageContainingAll("Keyset index does not exist", "account.hash");
    run(
        moved.withPropertyValues("latchkey.keysets.index.create=despite-rows"),
        application -> {
          assertThat(application.find(Account.class, 1L).mail).isEqualTo("a@example.com");
          assertThat(status(application, "index").dataProblems())
              .singleElement()
              .asString()
              .contains("stored indexes name key", "reencrypt");

          application.reencrypt("index");

          await()
              .atMost(Duration.ofSeconds(30))
              .until(() -> status(application, "index").dataProblems().isEmpty());
        });
  }

  @Test
  void startsWithRowsOfOtherKeysWhenItsKeysAreInMemory() {
    run(version(keys), application -> application.save(new Account()));

    run(
        version(others).withPropertyValues("latchkey.store.type=memory"),
        application -> {
          assertThat(status(application, "customers").dataProblems())
              .anyMatch(text -> text.contains("which this keyset does not have"));
          assertThatThrownBy(() -> application.find(Account.class, 1L))
              .hasStackTraceContaining(
                  "Its row is the one whose column begins with '%s'"
                      .formatted(schema.text("select left(mail, 19) from account")));
        });
  }

  /** The other instance writes its rows after this one has found the keysets absent. */
  @Test
  void startsWhenAnotherInstanceCreatesTheKeysetsMeanwhile() {
    ApplicationContextRunner shared =
        Entities.with(Account.class)
            .withConfiguration(AutoConfigurations.of(JdbcStoreAutoConfiguration.class))
            .withPropertyValues(
                "latchkey.owner=shop",
                "latchkey.store.type=jdbc",
                "latchkey.store.jdbc.initialize-schema=always",
                "latchkey.kms.type=file",
                "latchkey.store.file.key=" + keys.resolve("key"),
                "latchkey.keysets.index.template=HMAC_SHA256_PRF",
                "spring.datasource.url=" + schema.url(),
                "spring.datasource.username=" + schema.user());
    run(
        shared.withBean(
            HibernatePropertiesCustomizer.class,
            () -> settings -> run(shared, first -> first.save(new Account()))),
        second -> assertThat(second.find(Account.class, 1L).mail).isEqualTo("a@example.com"));
  }

  private ApplicationContextRunner importing(ApplicationContextRunner version, String keyset) {
    String prefix = "latchkey.keysets." + keyset;
    return version.withPropertyValues(
        prefix + ".import-from=file-store:" + keys.resolve("store"),
        prefix + ".import.store.file.key=" + keys.resolve("key"));
  }

  private ApplicationContextRunner version(Path store) {
    return Application.version(schema, store, Account.class);
  }

  private static void decrypt(Application application, boolean force) {
    application.keyset("customers").perform(KeyAction.DECRYPT, null, force, "alice");
  }

  private static KeysetStatus status(Application application, String keyset) {
    return application.keyset(keyset).status();
  }
}
