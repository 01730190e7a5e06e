package dev.latchkey.jpa.index;

import static dev.latchkey.jpa.Application.follow;
import static dev.latchkey.jpa.Application.refusal;
import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.Application.version;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Normalization;
import dev.latchkey.internal.Purpose;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.jpa.Entities;
import dev.latchkey.property.internal.ProcessPurpose;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hibernate.exception.ConstraintViolationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.dao.DuplicateKeyException;

/** A first deployment neither ends the effect of a unique key, nor that of a collation. */
class FirstDeploymentIntegrationTests {

  private static final String MODE = "latchkey.fields.plaintext.account.email=";

  @TempDir Path keys;

  @Entity(name = "account")
  static class Account {
    @Id Long id = 500L;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email = "Ann@x";
  }

  @Entity(name = "account")
  static class Unindexed {
    @Id Long id = 500L;

    @Encrypted("customers")
    String email = "Ann@x";
  }

  private static Schema accounts(Database database, String more) {
    return database
        .create()
        .execute(
            "create table account (id bigint primary key, email varchar(700)%s)".formatted(more),
            "insert into account (id, email) values (1, 'Ann@x')");
  }

  private static Schema withKeyOnTheValue(Database database) {
    return accounts(
        database,
        " unique, email_index " + (database == Database.POSTGRESQL ? "bytea" : "varbinary(21)"));
  }

  private ApplicationContextRunner inMode(String mode, Schema schema, Class<?> entity) {
    return version(schema, keys, entity).withPropertyValues(MODE + mode);
  }

  private static void assertRejects(Object account, Application application) {
    assertThatThrownBy(() -> application.save(account))
        .hasStackTraceContaining(ConstraintViolationException.class.getName());
  }

  @ParameterizedTest
  @EnumSource(names = {"H2", "POSTGRESQL", "MARIADB"})
  void failsUntilTheUniqueKeyHasMovedToTheIndex(Database database) {
    Schema schema = withKeyOnTheValue(database);
    schema.execute(
        "insert into account (id, email) values "
            + IntStream.range(2, 150)
                .mapToObj(id -> "(%1$s, '%1$s@x')".formatted(id))
                .collect(Collectors.joining(", ")));
    assertThatThrownBy(() -> schema.execute("insert into account values (500, 'Ann@x', null)"))
        .isInstanceOf(DuplicateKeyException.class);
    ApplicationContextRunner version = inMode("accept", schema, Account.class);

    assertThat(refusal(version)).hasMessageContaining("account.email admits duplicates");
    follow(refusal(version), schema); // the first attempt has recorded nothing

    run(
        version,
        application -> {
          assertRejects(new Account(), application);
          assertThat(application.reencrypt("customers").failed()).isZero();
          assertRejects(new Account(), application);
        });
  }

  @Test
  void failsForAColumnWithoutAnIndexUntilItsKeyIsDropped() {
    Schema schema = accounts(Database.POSTGRESQL, " unique");
    ApplicationContextRunner version = inMode("accept", schema, Unindexed.class);

    LatchkeyException refusal = refusal(version);

    assertThat(refusal).hasMessageContainingAll("account_email_key", "a blind index");
    follow(refusal, schema);
    run(version, application -> application.save(new Unindexed()));
  }

  @Test
  void startsInTheModeWriteAndOnceTheColumnIsRecorded() {
    Schema schema = withKeyOnTheValue(Database.POSTGRESQL);

    run(inMode("write", schema, Account.class), it -> assertRejects(new Account(), it));
    run(
        inMode("accept", schema, Account.class),
        application -> {
          assertThat(application.reencrypt("customers").failed()).isZero();
          assertRejects(new Account(), application);
        });
  }

  @Entity(name = "other")
  static class Other {
    @Id Long id;

    @Encrypted("customers")
    String note;
  }

  @Test
  void failsForANewColumnOfAKeysetInUseButStartsItsReadersAndActions() {
    Schema schema =
        withKeyOnTheValue(Database.POSTGRESQL).execute("create table other (id bigint, note text)");
    run(version(schema, keys, Other.class), application -> {});
    ApplicationContextRunner version = inMode("accept", schema, Account.class);

    run(
        Entities.with(Account.class)
            .withPropertyValues(
                MODE + "accept",
                "spring.datasource.url=" + schema.url(),
                "spring.datasource.username=" + schema.user(),
                "latchkey.store.type=file",
                "latchkey.store.file.directory=" + keys.resolve("store"),
                "latchkey.store.file.key=" + keys.resolve("key"),
                "latchkey.keysets.index.template=HMAC_SHA256_PRF",
                "latchkey.owner=reports",
                "latchkey.keysets.customers.access=read",
                "latchkey.keysets.index.access=read",
                "latchkey.keysets.customers.owner=shop",
                "latchkey.keysets.index.owner=shop"),
        reader -> assertThat(reader.find(Account.class, 1L).email).isEqualTo("Ann@x"));
    run(
        version.withInitializer(it -> ProcessPurpose.set(Purpose.INSPECTION, it.getEnvironment())),
        action -> assertThat(action.find(Account.class, 1L).email).isEqualTo("Ann@x"));
    assertThat(refusal(version)).hasMessageContaining("admits duplicates");
  }

  @ParameterizedTest
  @ValueSource(strings = {", unique (id, email)", " unique, email_index varbinary(21) unique"})
  void startsIfTheKeyNeverMatteredOrTheApplicationHasItsOwnIndex(String key) {
    run(
        inMode("accept", accounts(Database.H2, key), Unindexed.class),
        application -> application.save(new Unindexed()));
  }

  @Entity(name = "account")
  static class Folded {
    @Id Long id = 500L;

    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index", normalization = Normalization.CASE_FOLD))
    String email = "ann@x";
  }

  @Entity(name = "account")
  static class CaseSensitive {
    @Id Long id = 500L;

    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index", normalization = Normalization.UNICODE))
    String email = "ann@x";
  }

  @Test
  void createsNoIndexThatDistinguishesCaseUnasked() {
    Schema schema = accounts(Database.MARIADB, " unique");
    String update = "spring.jpa.hibernate.ddl-auto=update";
    assertThat(schema.text("select id from account where email = 'ann@x'")).isEqualTo("1");

    assertThat(refusal(inMode("accept", schema, Account.class)))
        .hasMessageContainingAll("Before step 1: The collation", "CASE_FOLD");
    assertThat(refusal(inMode("accept", schema, Account.class).withPropertyValues(update)).action())
        .contains("CASE_FOLD", "UNICODE");
    assertThat(refusal(inMode("accept", schema, CaseSensitive.class)))
        .hasMessageContaining("email_index is missing")
        .hasMessageNotContaining("collation");

    follow(refusal(inMode("accept", schema, Folded.class)), schema);
    run(
        inMode("accept", schema, Folded.class),
        application -> {
          assertRejects(new Folded(), application);
          assertThat(application.reencrypt("customers").failed()).isZero();
          assertRejects(new Folded(), application);
          List<Long> found =
              application
                  .factory()
                  .fromSession(
                      it ->
                          it.createQuery("select id from account where email = 'ann@x'", Long.class)
                              .list());
          assertThat(found).containsExactly(1L);
        });
  }

  @Test
  void letsASchemaUpdateCreateTheIndexIfTheCollationDistinguishesCase() {
    run(
        inMode("accept", accounts(Database.MARIADB, " collate utf8mb4_bin"), Account.class)
            .withPropertyValues("spring.jpa.hibernate.ddl-auto=update"),
        application -> application.save(new Account()));
  }
}
