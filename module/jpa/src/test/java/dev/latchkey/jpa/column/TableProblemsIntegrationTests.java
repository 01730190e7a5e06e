package dev.latchkey.jpa.column;

import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.Application.version;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.internal.watch.TableProblems;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.reencryption.Tenants;
import dev.latchkey.sql.internal.catalog.Queries;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** What a running application says about its tables, tested by following it. */
@ExtendWith(OutputCaptureExtension.class)
class TableProblemsIntegrationTests {

  @TempDir Path keys;

  @Entity(name = "account")
  static class Account {
    @Id Long id = 1L;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email = "a@x";
  }

  private static Schema accounts() {
    return Database.POSTGRESQL
        .create()
        .execute(
            "create table account (id bigint primary key, email text unique, email_index bytea)");
  }

  @Test
  void movesAKeyThatIsOnlyInTheSchemaIfItsStepWasSkipped() {
    Schema schema = accounts();
    run(
        version(schema, keys, Account.class)
            .withPropertyValues("latchkey.fields.plaintext.account.email=write"),
        application -> {});
    run(
        version(schema, keys, Account.class),
        application -> {
          followProblem("admits duplicates", application, schema);

          application.save(new Account());
          Account second = new Account();
          second.id = 2L;
          assertThatThrownBy(() -> application.save(second))
              .hasStackTraceContaining("\"account_email_key\"");
        });
  }

  @Test
  void dropsTheKeyThatMakesASaveWaitForChildRows() throws SQLException {
    Schema schema =
        accounts()
            .execute(
                "create unique index on account (email_index)",
                "create table purchase (account bigint references account)",
                "insert into account values (1)");
    assertThatThrownBy(() -> saveDuringAPurchase(schema)).hasStackTraceContaining("lock timeout");

    run(
        version(schema, keys, Account.class),
        application -> followProblem("deadlock", application, schema));

    saveDuringAPurchase(schema);
  }

  /** Stands for the constraint of Bean Validation. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface Size {
    int max();
  }

  @Entity(name = "card")
  static class Card {
    @Id Long id;

    @Size(max = 255)
    @Encrypted("customers")
    String holder;

    @Column(length = 20)
    @Encrypted("customers")
    String digits;

    @Encrypted("customers")
    String note;
  }

  @Test
  void asksForRoomOnlyIfADeclaredLengthDoesNotFit(CapturedOutput log) {
    Schema schema =
        Database.POSTGRESQL
            .create()
            .execute(
                "create table card (id bigint primary key, holder varchar(255), digits varchar(200), note varchar(255) constraint brief check (length(note) < 80))");

    run(
        version(schema, keys, Card.class),
        application -> followProblem("card.holder", application, schema));

    assertThat(log)
        .doesNotContain("card.digits", "card.note", "more in this table")
        .containsOnlyOnce("constraint brief of card");
  }

  @Entity(name = "subscriber")
  static class Subscriber {
    @Id Long id = 1L;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index", nextColumn = "next"))
    String email = "a@x";
  }

  @Test
  void namesTheTenantWhoseKeyLacksItsTwin() {
    Map<String, Schema> tenants = Map.of("north", subscribers(), "south", subscribers());
    tenants.get("south").execute("drop index twin");
    Map<String, String> schemas = new HashMap<>();
    tenants.forEach((name, schema) -> schemas.put(name, schema.text("select current_schema")));
    run(
        version(tenants.get("north"), keys, Subscriber.class)
            .withBean(
                Tenants.class,
                () ->
                    Tenants.perTransaction(
                        tenants::keySet,
                        (name, connection) ->
                            new Queries(connection)
                                .execute("set local search_path = " + schemas.get(name)))),
        application -> {
          application.context().getBean(TableProblems.class).inspect();
          followProblem(
              "Tenant south: The unique key one of subscriber has no valid twin",
              application,
              tenants.get("south"));
        });
  }

  private static Schema subscribers() {
    return Database.POSTGRESQL
        .create()
        .execute(
            "create table subscriber (id bigint primary key, email text, email_index bytea, next bytea)",
            "create unique index one on subscriber (email_index) where email_index is not null",
            "create unique index twin on subscriber (next) where next is not null");
  }

  private static void saveDuringAPurchase(Schema schema) throws SQLException {
    try (Connection other = DriverManager.getConnection(schema.url(), schema.user(), "")) {
      other.setAutoCommit(false);
      new Queries(other).execute("insert into purchase values (1)");
      schema.execute("set lock_timeout = 50; update account set email = 'lk:other'");
    }
  }

  private static void followProblem(String text, Application application, Schema schema) {
    TableProblems problems = application.context().getBean(TableProblems.class);
    assertThat(problems.problems())
        .singleElement()
        .extracting(Problem::text)
        .asString()
        .contains(text);
    schema.execute(String.join("\n", problems.problems().get(0).remedy().commands()));
    problems.judgeAgain();
    assertThat(problems.problems()).isEmpty();
  }
}
