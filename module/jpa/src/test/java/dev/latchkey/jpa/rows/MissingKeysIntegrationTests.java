package dev.latchkey.jpa.rows;

import static dev.latchkey.jpa.Application.refusal;
import static dev.latchkey.jpa.Application.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationStatusAutoConfiguration;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.internal.watch.KnownRows;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Rows arrive from another store, after the application has created keys of its own. */
class MissingKeysIntegrationTests {

  private static final String RUN = "action=reencrypt";

  @TempDir Path oldKeys;

  @TempDir Path newKeys;

  private final Database.Schema schema =
      Database.POSTGRESQL
          .create()
          .execute(
              "create table account (id bigint primary key, mail text, mail_index bytea unique, mail_next bytea unique)");

  @Entity(name = "account")
  static class OneColumn {

    @Id Long id;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String mail;
  }

  @Entity(name = "account")
  static class Account {

    @Id Long id;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index", nextColumn = "mail_next"))
    String mail;
  }

  @BeforeEach
  void restoreTheRowsWithoutTheirKeys() {
    run(version(oldKeys), application -> save(application, LongStream.rangeClosed(1, 20)));
    schema.execute("create table dump as select * from account", "delete from account");
    run(version(newKeys), application -> save(application, LongStream.rangeClosed(21, 25)));
    schema.execute("insert into account select * from dump");
  }

  @Test
  void asksForTheKeysFirstBeforeACountAfterItAndAfterARun() {
    run(
        version(newKeys),
        application -> {
          assertAsksOnlyForKeys(problems(application));
          assertThat(refusal(() -> search(application)).action()).startsWith("Stop writes");
          assertAsksOnlyForKeys(counted(application));

          assertThat(application.reencrypt("customers").failed()).isPositive();

          assertThat(counted(application)).anyMatch(it -> it.contains("could not be re-encrypted"));
          assertAsksOnlyForKeys(counted(application));
        });
  }

  @Test
  void keepsItsAdviceWhereOtherKeysAreExpected() {
    run(
        version(newKeys, OneColumn.class)
            .withPropertyValues("latchkey.keysets.customers.create=despite-rows"),
        application -> {
          assertThat(counted(application)).anyMatch(it -> it.contains(RUN));

          application.reencrypt("customers");

          assertThat(counted(application))
              .anyMatch(it -> it.contains("Delete only rows that are beyond repair"))
              .noneMatch(it -> it.contains("Stop writes"));
        });
  }

  @Test
  void keepsTheAdviceForOtherRowsBesideAStrayRow() {
    schema.execute(
        "delete from account where id between 2 and 20",
        "update account set mail_index = null, mail_next = null",
        "insert into account values (30, 'plain'), (31, 'lk:broken')");
    run(
        version(newKeys, OneColumn.class),
        application ->
            assertThat(counted(application))
                .anyMatch(it -> it.contains("keys are missing: 1 of") && it.contains("(ID 1)"))
                .anyMatch(it -> it.contains("(ID 31)") && !it.contains("Stop writes"))
                .anyMatch(it -> it.contains("(ID 30)") && it.contains(RUN))
                .filteredOn(it -> it.contains("have no index yet"))
                .singleElement()
                .asString()
                .contains(RUN));
  }

  private static void assertAsksOnlyForKeys(List<String> problems) {
    assertThat(problems).first().asString().contains("Stop writes", "latchkey backup recover");
    assertThat(String.join("\n", problems))
        .containsOnlyOnce("Stop writes")
        .doesNotContain(RUN, "delete");
  }

  private static List<String> counted(Application application) {
    application.context().getBean(KnownRows.class).inspect();
    return problems(application);
  }

  private static List<String> problems(Application application) {
    return application.context().getBean(ProblemList.class).current().stream()
        .map(Problem::asText)
        .toList();
  }

  private static void search(Application application) {
    application.inTransaction(
        session ->
            session
                .createQuery("from account where mail = :mail", Account.class)
                .setParameter("mail", "1@example.org")
                .list());
  }

  private static void save(Application application, LongStream ids) {
    ids.forEach(
        id -> {
          Account account = new Account();
          account.id = id;
          account.mail = id + "@example.org";
          application.save(account);
        });
  }

  private ApplicationContextRunner version(Path keys) {
    return version(keys, Account.class);
  }

  private ApplicationContextRunner version(Path keys, Class<?> entity) {
    return Application.version(schema, keys, entity)
        .withConfiguration(
            AutoConfigurations.of(
                RotatingSecretAutoConfiguration.class, RotationStatusAutoConfiguration.class))
        .withPropertyValues("latchkey.fields.count-interval=0");
  }
}
