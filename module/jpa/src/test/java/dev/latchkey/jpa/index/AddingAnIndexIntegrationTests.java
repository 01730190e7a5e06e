package dev.latchkey.jpa.index;

import static dev.latchkey.jpa.Application.follow;
import static dev.latchkey.jpa.Application.refusal;
import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.Application.version;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationStatusAutoConfiguration;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.UniqueConstraint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.hibernate.exception.ConstraintViolationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** A column that already has rows gets an index. No search misses a row in silence. */
@ExtendWith(OutputCaptureExtension.class)
class AddingAnIndexIntegrationTests {

  private static final String TABLE =
      "create table account (id bigint primary key, email varchar(1500))";
  private static final String COLLATION = "The collation of column account.email ignores case";

  @TempDir Path keys;

  @Entity(name = "account")
  static class Unindexed {
    @Id Long id = 1L;

    @Encrypted("customers")
    String email = "a@x";
  }

  @Entity(name = "account")
  static class Indexed {
    @Id Long id = 3L;

    @Column(unique = true)
    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email = "a@x";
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

  @Test
  void failsSearchesUntilARunHasFilledTheIndexesThatItCan(CapturedOutput output) {
    Schema schema = Database.POSTGRESQL.create().execute(TABLE);
    run(version(schema, keys, Unindexed.class), application -> application.save(new Unindexed()));
    schema.execute("insert into account values (2, 'lk:damaged'), (4, null)");

    LatchkeyException missing =
        refusal(
            version(schema, keys, Indexed.class)
                .withPropertyValues("spring.jpa.hibernate.ddl-auto=validate"));
    assertThat(missing).hasMessageContaining("Column account.email_index is missing");
    follow(missing, schema);

    run(
        version(schema, keys, Indexed.class)
            .withConfiguration(
                AutoConfigurations.of(
                    RotatingSecretAutoConfiguration.class, RotationStatusAutoConfiguration.class)),
        application -> {
          Awaitility.await()
              .atMost(Duration.ofMinutes(1))
              .untilAsserted(() -> assertThat(output).contains("(ID 1, ID 2) have no index yet"));
          assertThat(refusal(() -> search("a@x", application)).action())
              .contains("--latchkey.keyset=index", "reencrypt");

          assertThat(application.reencrypt("index").failed()).isOne();

          assertThat(search("a@x", application)).containsExactly(1L);
          assertThatThrownBy(() -> application.save(new Indexed()))
              .hasCauseInstanceOf(ConstraintViolationException.class);
        });
    run(
        version(schema, keys, Indexed.class),
        application -> assertThat(search("a@x", application)).containsExactly(1L));
    assertThat(output).doesNotContain(COLLATION, "latchkey.tables");

    schema.execute("update account set email_index = overlay(email_index placing 'lost' from 2)");
    run(
        version(schema, keys, Indexed.class),
        application ->
            assertThat(refusal(() -> search("a@x", application)))
                .hasMessageContaining("or an index of an unknown key"));
  }

  @Entity(name = "account")
  @Table(uniqueConstraints = @UniqueConstraint(columnNames = {"shop", "email"}))
  static class UniqueInItsShop {
    @Id Long id;
    String shop;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email = "a@x";

    UniqueInItsShop at(long id, String shop) {
      this.id = id;
      this.shop = shop;
      return this;
    }
  }

  @Test
  void advisesAllStatementsAtOnceAndOnlyTheConstraintOfTheMapping() {
    Schema schema =
        Database.H2
            .create()
            .execute(
                "create table account (id bigint primary key, shop varchar, email varchar(20))");

    follow(refusal(version(schema, keys, UniqueInItsShop.class)), schema);

    run(
        version(schema, keys, UniqueInItsShop.class),
        application -> {
          application.save(new UniqueInItsShop().at(1, "north"));
          application.save(new UniqueInItsShop().at(2, "south"));
          assertThatThrownBy(() -> application.save(new UniqueInItsShop().at(3, "south")))
              .hasCauseInstanceOf(ConstraintViolationException.class);
        });
  }

  @Test
  void warnsWhenTheDatabaseWouldTreatValuesOtherwise(CapturedOutput output) {
    Schema schema =
        Database.MARIADB
            .create()
            .execute(
                TABLE,
                "alter table account add email_index varbinary(21)",
                "insert into account (id, email) values (1, 'a@x')");

    run(
        version(schema, keys, Indexed.class)
            .withPropertyValues("latchkey.fields.plaintext.account.email=write"),
        application -> assertThat(search("a@x", application)).containsExactly(1L));
    assertThat(output)
        .contains(COLLATION, "formerly = UNICODE", "Step 3 for table account")
        .doesNotContain("no index yet")
        .doesNotContainPattern("WARN.*admits duplicates");

    run(
        version(schema, keys, Indexed.class)
            .withPropertyValues("latchkey.fields.accept-plaintext=true"),
        application -> assertThat(search("a@x", application)).containsExactly(1L));
    assertThat(output)
        .containsPattern("WARN.*admits duplicates.*latchkey encrypt-column")
        .doesNotContain("add unique index");
  }
}
