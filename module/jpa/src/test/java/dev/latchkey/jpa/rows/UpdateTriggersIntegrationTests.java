package dev.latchkey.jpa.rows;

import static dev.latchkey.jpa.Application.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus.Reencryption;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.reencryption.ReencryptionSource;
import dev.latchkey.test.internal.database.MySqlServer;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** A run fires an update trigger only if the team allows that, or if stopping does more harm. */
class UpdateTriggersIntegrationTests {

  private static final String ACCEPT = "latchkey.fields.accept-plaintext=true";
  private static final String WRITE = "latchkey.fields.plaintext.profile.email=write";
  private static final String PLAIN_ROWS =
      "insert into profile (id, email) values (101, 'ann@x'), (102, 'bob@x')";

  @TempDir Path keys;

  private Schema schema = Profile.tableIn(Database.POSTGRESQL);

  /** Its table comes before that of {@link Profile}, and has no trigger. */
  @Entity(name = "card")
  static class Card {
    @Id Long id = 1L;

    @Encrypted("customers")
    String pin = "1234";
  }

  @Entity(name = "account")
  static class Account {
    @Id long id;

    @Encrypted("customers")
    String iban = "DE02";

    @Encrypted("customers")
    String note = "late";

    @Encrypted("cards")
    String pin = "1234";
  }

  @Test
  void writesNoTableUntilThePrintedStatementsLetTheTriggersSkipTheRun() {
    schema.execute(
        PLAIN_ROWS,
        "create table card (id bigint primary key, pin text)",
        "insert into card values (1, '1234')",
        "create table twin as select * from profile");
    Profile.addTriggers(schema);
    schema.execute(
        "create trigger stamped before update on twin for each row execute function stamp()");

    run(
        withCards(ACCEPT),
        application -> {
          String problem = stopped("customers", application);
          assertThat(application.keyset("customers").problems())
              .map(Problem::text)
              .anyMatch(text -> text.contains(problem));
          assertThat(schema.text("select pin from card")).isEqualTo("1234");
          assertThat(schema.text("select count(email_index) from profile")).isEqualTo("0");
          assertThat(stopped("customers", application)).isEqualTo(problem);

          assertThat(found("`(create .*?)`", problem))
              .containsExactly(
                  "create or replace trigger audited after delete or update of id, city, updated_at on profile for each row execute function audit();",
                  "create or replace trigger stamped before update of id, city, updated_at on profile for each row execute function stamp();")
              .allSatisfy(schema::execute);
          Reencryption run = attempt("customers", application);

          assertThat(run.complete()).isTrue();
          assertThat(run.triggers()).isEmpty();
          assertThat(schema.text("select min(email) from profile")).startsWith("lk:");
          assertThat(Profile.traces(schema)).containsExactly(0, 0);

          application.inTransaction(it -> it.find(Profile.class, 101L).email = "new@x");
          schema.execute("update twin set email = 'new@x' where id = 101");
          String stamped = "select array_agg(id)::text from %s where updated_at is not null";
          assertThat(schema.text(stamped.formatted("profile")))
              .isEqualTo(schema.text(stamped.formatted("twin")))
              .isEqualTo("{101}");
        });
  }

  @Test
  void firesOnlyTheTriggersThatThePrintedPropertyNames() {
    schema = Profile.tableIn(Database.MARIADB).execute(PLAIN_ROWS);
    Profile.addTriggers(schema);
    String[] property = new String[1];

    run(
        version(ACCEPT, "latchkey.reencryption.allowed-triggers=STAMPED"),
        application -> {
          String problem = stopped("customers", application);
          assertThat(problem).contains("the trigger audited on profile").doesNotContain("stamped");
          property[0] = found("set (latchkey\\S+)", problem).get(0);
        });
    run(
        version(ACCEPT, property[0]),
        application -> assertThat(attempt("customers", application).complete()).isTrue());

    assertThat(Profile.traces(schema)).containsExactly(2, 2);
  }

  @Test
  void stopsTheRunOfARotationButNotAnIdleRunOrTheRunOfACompromise() {
    Profile.addTriggers(schema);
    run(
        version(ACCEPT),
        application -> {
          Profile.saveFirst(3, application);
          assertThat(attempt("customers", application).complete()).isTrue();

          application.rotate("index");
          stopped("index", application);
          long old = application.rotate("customers");
          stopped("customers", application);

          application.keyset("customers").perform(KeyAction.COMPROMISE, old, false, "alice");
          assertThat(attempt("customers", application).complete()).isTrue();
          assertThat(Profile.traces(schema)).containsExactly(3, 3);
        });
  }

  @Test
  void leavesOnlyTheTableWithPlaintextAfterACompromise() {
    schema.execute(PLAIN_ROWS, "create table card (id bigint primary key, pin text)");
    Profile.addTriggers(schema);
    run(
        withCards(ACCEPT),
        application -> {
          application.save(new Card());
          long old = application.rotate("customers");
          application.keyset("customers").perform(KeyAction.COMPROMISE, old, false, "alice");
          String compromised = schema.text("select pin from card");

          stopped("customers", application);
          assertThat(schema.text("select pin from card")).isNotEqualTo(compromised);
          stopped("customers", application);
        });
  }

  @Test
  void fillsTheIndexOfEncryptedRowsButNotOfPlaintext() {
    run(version(), application -> Profile.saveFirst(3, application));
    schema.execute("update profile set email_index = null", PLAIN_ROWS);
    Profile.addTriggers(schema);

    run(
        version(ACCEPT),
        application -> {
          stopped("index", application);

          schema.execute("delete from profile where id > 100", "delete from audit");
          assertThat(attempt("index", application).complete()).isTrue();
          assertThat(Profile.search("2@x", application)).containsExactly(2L);
        });
  }

  @Test
  void movesAUniqueIndexAfterItsRotation() {
    schema.execute("create unique index on profile (email_index)");
    Profile.addTriggers(schema);
    run(
        version(),
        application -> {
          Profile.saveFirst(3, application);
          application.rotate("index");

          assertThat(application.reencrypt("index").reencrypted()).isEqualTo(3);
        });
  }

  @Test
  void finishesARunThatIsUnderWayUnlessItMeetsPlaintext() {
    run(
        version(ACCEPT),
        application -> {
          Profile.saveFirst(600, application);
          application.rotate("customers");
          schema.execute(
              "create function fail() returns boolean language plpgsql as 'begin raise disk_full; end'",
              "alter table profile add constraint disk check (id < 600 or fail()) not valid");
          assertThat(attempt("customers", application).reencrypted()).isBetween(1L, 599L);
          schema.execute(
              "alter table profile drop constraint disk",
              "insert into profile (id, email) values (601, 'ann@x')");
          Profile.addTriggers(schema);
          stopped("customers", application);

          schema.execute("delete from profile where id = 601");
          assertThat(attempt("customers", application).reencrypted()).isEqualTo(600);
        });
  }

  @Test
  void decryptsWhateverFires() {
    run(version(), application -> Profile.saveFirst(2, application));
    Profile.addTriggers(schema);

    run(version(WRITE), application -> application.complete("customers", KeyAction.DECRYPT, true));

    assertThat(schema.text("select min(email) from profile")).isEqualTo("1@x");
  }

  @Test
  void countsNoTriggerThatStaysQuietOrThatTheMigrationDrops() {
    schema.execute(PLAIN_ROWS);
    Profile.addTriggers(schema);
    schema.execute(
        "alter table profile disable trigger stamped",
        "create or replace trigger audited after insert or update of email on profile for each row execute function audit()",
        "create function tidy() returns trigger language plpgsql as $$ begin new.email = lower(new.email); return new; end $$",
        "create trigger tidy before update on profile for each row execute function tidy()");

    run(
        version(WRITE),
        application -> assertThat(attempt("customers", application).reencrypted()).isEqualTo(2));

    assertThat(Profile.traces(schema)).containsExactly(0, 0);
  }

  @Test
  void stopsForRulesAndGeneratedColumnsAndPrintsNoArgumentOfATrigger() {
    schema.execute(
        PLAIN_ROWS,
        "alter table profile add size int generated always as (length(email)) stored",
        "create function hook() returns trigger language plpgsql as 'begin return null; end'",
        "create trigger \"Web hook\" after update of size, city on profile for each row execute function hook('Bearer canary')",
        "create rule copied as on update to profile do also insert into audit values (old.email)");

    run(
        version(ACCEPT),
        application ->
            assertThat(stopped("customers", application))
                .contains("Web hook on profile", "copied on profile", "`update of`")
                .doesNotContainIgnoringCase("canary"));
  }

  @Test
  void stopsTheApplicationsOwnRunUntilTheTriggersAreAllowed() {
    run(version(), application -> Profile.saveFirst(2, application));
    Profile.addTriggers(schema);

    run(
        version(),
        application -> {
          application.rotate("customers");
          assertThatThrownBy(() -> runOwn(application, ".email"))
              .hasMessageContaining("would fire");
          assertThat(Profile.traces(schema)).containsExactly(0, 0);
        });
    run(
        version("latchkey.reencryption.allowed-triggers=audited,stamped"),
        application -> assertThat(runOwn(application, ".email")).isEqualTo(2));
  }

  @Test
  void warnsThatThePrintedTriggerFailsALaterMigration() {
    schema.execute(PLAIN_ROWS);
    Profile.addTriggers(schema);
    run(
        version(ACCEPT),
        application -> {
          String problem = stopped("customers", application);
          found("`(create .*?)`", problem).forEach(schema::execute);

          assertThat(problem).contains("`drop column` of these columns then fails", "CASCADE");
          assertThatThrownBy(() -> schema.execute("alter table profile drop column city"))
              .hasStackTraceContaining("CASCADE");
        });
  }

  @Test
  void skipsTheRunWithThePrintedConditionOnMariaDbWithoutThePrivilege() {
    schema = Profile.tableIn(Database.MARIADB);
    followTheConditionAs(limited("select, insert, update"));
  }

  @Test
  @Tag("mysql")
  void skipsTheRunWithThePrintedConditionOnMySql() {
    schema = mySql();
    followTheConditionAs(limited("select, insert, update, trigger"));
  }

  private void followTheConditionAs(Schema login) {
    String audited = "create trigger audited after update on profile for each row ";
    String body = "insert into audit values (old.email)";
    schema.execute(PLAIN_ROWS, "update profile set city = 'ulm'", audited + body);
    run(
        as(login, ACCEPT),
        application -> {
          String condition =
              found("\"(if not .*?)\"", stopped("customers", application)).getFirst();
          schema.execute("drop trigger audited", audited + condition.replace("...", body + ";"));
        });
    run(
        as(login, ACCEPT, "latchkey.reencryption.allowed-triggers=audited"),
        application -> {
          assertThat(attempt("customers", application).complete()).isTrue();
          assertThat(plainRows()).isZero();
          assertThat(Profile.traces(schema)).containsExactly(0, 0);

          application.inTransaction(it -> it.find(Profile.class, 101L).city = "Ulm");
          assertThat(Profile.traces(schema)).containsExactly(0, 1);
        });
  }

  @Test
  @Tag("mysql")
  void movesOnlyEncryptedRowsWhileMySqlHidesTheTriggers() {
    schema = mySql().execute(PLAIN_ROWS);
    Profile.addTriggers(schema);
    Schema login = limited("select, insert, update");
    run(
        as(login, ACCEPT),
        application -> {
          Profile.saveFirst(3, application);
          application.rotate("customers");
          String before = schema.text("select email from profile where id = 1");

          for (String keyset : List.of("customers", "index", "customers")) {
            Reencryption run = attempt(keyset, application);
            assertThat(run.complete()).isFalse();
            assertThat(run.failed()).isZero();
            assertThat(run.problem()).contains("privilege TRIGGER", "allowed-triggers=none");
          }
          assertThatThrownBy(() -> runOwn(application, ".email"))
              .hasMessageContaining("cannot see");
          assertThat(schema.text("select email from profile where id = 1")).isNotEqualTo(before);
          assertThat(plainRows()).isEqualTo(2);
          assertThat(Profile.traces(schema)).containsExactly(3, 3);
          assertThat(schema.text("select count(*) from audit where email like '%@x'"))
              .isEqualTo("0");

          long old = application.rotate("customers");
          application.keyset("customers").perform(KeyAction.COMPROMISE, old, false, "alice");
          assertThat(attempt("customers", application).complete()).isTrue();
          assertThat(plainRows()).isZero();
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"refuse", "accept"})
  @Tag("mysql")
  void leavesExactlyTheRowsWithPlaintextInAnyColumnWhileMySqlHidesTheTriggers(String ibanMode) {
    schema = mySql();
    schema.execute("create table account (id bigint primary key, iban text, note text, pin text)");
    run(
        Application.version(limited("select, insert, update"), keys, Account.class)
            .withPropertyValues(
                "latchkey.keysets.cards.template=AES256_GCM",
                "latchkey.fields.plaintext.account.iban=" + ibanMode,
                "latchkey.fields.plaintext.account.note=accept",
                "latchkey.fields.plaintext.account.pin=accept"),
        application -> {
          for (long id = 1; id <= 4; id++) {
            Account account = new Account();
            account.id = id;
            application.save(account);
          }
          schema.execute(
              "update account set note = 'late' where id = 2",
              "update account set pin = '1234' where id = 3",
              "update account set note = null, pin = null where id = 4",
              "create trigger audited after update on account for each row insert into audit values (old.id)");
          String updated = "select group_concat(distinct email order by email) from audit";
          application.rotate("customers");

          assertThatThrownBy(() -> runOwn(application, ".iban")).hasMessageContaining("cannot see");
          assertThat(schema.text(updated)).isEqualTo("1,4");

          schema.execute("delete from audit");
          application.rotate("customers");
          Reencryption run = attempt("customers", application);

          assertThat(run.complete()).isFalse();
          assertThat(run.failed()).isZero();
          assertThat(run.problem()).contains("privilege TRIGGER");
          assertThat(schema.text(updated)).isEqualTo("1,4");
        });
  }

  @Test
  @Tag("mysql")
  void encryptsOnMySqlOnceTheTeamHasLookedOrGrantedThePrivilege() {
    schema = mySql().execute(PLAIN_ROWS);
    Schema login = limited("select, insert, update");
    run(
        as(login, ACCEPT),
        application -> assertThat(attempt("customers", application).complete()).isFalse());
    run(
        as(login, ACCEPT, "latchkey.reencryption.allowed-triggers=none"),
        application -> assertThat(attempt("customers", application).complete()).isTrue());
    assertThat(plainRows()).isZero();

    run(
        as(login, ACCEPT),
        application -> {
          application.rotate("customers");
          assertThat(attempt("customers", application).complete()).isTrue();

          schema.execute("insert into profile (id, email) values (103, 'eve@x')");
          assertThat(attempt("customers", application).complete()).isFalse();
          schema.execute("grant trigger on profile to " + login.user());
          assertThat(attempt("customers", application).complete()).isTrue();
          assertThat(plainRows()).isZero();
        });
  }

  private static Schema mySql() {
    String name = "s" + UUID.randomUUID().toString().replace("-", "");
    String url = MySqlServer.shared().url();
    new Schema(url, "root").execute("create database " + name);
    return Profile.tableIn(new Schema(url.replace("/shop", "/" + name), "root"));
  }

  /** Returns the login of a new user with these privileges. */
  private Schema limited(String privileges) {
    String database = schema.text("select database()");
    String user = database.substring(0, 20);
    schema.execute(
        "create user " + user, "grant %s on %s.* to %s".formatted(privileges, database, user));
    return new Schema(schema.url(), user);
  }

  private int plainRows() {
    return Integer.parseInt(schema.text("select count(*) from profile where email like '%@x'"));
  }

  /** Calls {@code run()} for an encrypted column, and returns how many rows it has changed. */
  private static long runOwn(Application application, String column) {
    return application.context().getBeansOfType(ReencryptionSource.class).values().stream()
        .flatMap(it -> it.reencryptions().stream())
        .filter(it -> it.what().endsWith(column))
        .mapToLong(it -> it.run().reencrypted())
        .sum();
  }

  private ApplicationContextRunner as(Schema login, String... properties) {
    return Application.version(login, keys, Profile.class).withPropertyValues(properties);
  }

  private ApplicationContextRunner version(String... properties) {
    return as(schema, properties);
  }

  private ApplicationContextRunner withCards(String... properties) {
    return Application.version(schema, keys, Card.class, Profile.class)
        .withPropertyValues(properties);
  }

  /** Requests a run, and waits until it has ended or stopped. */
  private static Reencryption attempt(String name, Application application) {
    KeysetOwner keyset = application.keyset(name);
    keyset.perform(KeyAction.REENCRYPT, null, false, "alice");
    await().until(() -> !keyset.data().runs().state().isUnderWay());
    return keyset.status().reencryption();
  }

  /** Returns the problem of a run that no trigger has seen. */
  private String stopped(String name, Application application) {
    Reencryption run = attempt(name, application);
    assertThat(run.complete()).isFalse();
    assertThat(run.problem()).contains("would fire", "latchkey.reencryption.allowed-triggers=");
    assertThat(Profile.traces(schema)).containsExactly(0, 0);
    return run.problem();
  }

  private static List<String> found(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(it -> it.group(1)).toList();
  }
}
