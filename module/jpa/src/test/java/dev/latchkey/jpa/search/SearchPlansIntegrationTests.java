package dev.latchkey.jpa.search;

import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.Application.version;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Normalization;
import dev.latchkey.fields.internal.watch.KnownRows;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.test.internal.database.MySqlServer;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.hibernate.Session;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In each mode, a search reads only a few rows of a large table, and an update locks no others. */
class SearchPlansIntegrationTests {

  private static final int ROWS = 20_000;

  @TempDir Path keys;

  @Entity(name = "account")
  static class Account {
    @Id Long id = 0L;
    int visits;

    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index", normalization = Normalization.CASE_FOLD))
    String email = "Ann@a";

    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index", normalization = Normalization.CASE_FOLD))
    byte[] token = {7};
  }

  @Entity(name = "account")
  static class Unfolded {
    @Id Long id = 0L;
    int visits;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email = "Ann@a";
  }

  @Entity(name = "account")
  static class Moving {
    @Id Long id;

    @Encrypted(
        value = "customers",
        index =
            @BlindIndex(
                keyset = "index",
                normalization = Normalization.CASE_FOLD,
                formerly = Normalization.UNICODE))
    String email;
  }

  @Test
  void readsAndLocksFewRowsOnMariaDb() {
    assertFewRows(Database.MARIADB.create());
  }

  @Test
  @Tag("mysql")
  void readsAndLocksFewRowsOnMySql() {
    String url = MySqlServer.shared().url();
    new Schema(url, "root").execute("create database search_plans");
    assertFewRows(new Schema(url.replace("/shop", "/search_plans"), "root"));
  }

  private void assertFewRows(Schema schema) {
    schema.execute(
        """
        create table account (id bigint primary key, visits int, email varchar(700) unique,
          email_index varbinary(21), token varbinary(255) unique, token_index varbinary(21),
          key (email_index), key (token_index))""");
    run( // records the columns, whose unique keys stay
        version(schema, keys, Account.class)
            .withPropertyValues(
                "latchkey.fields.plaintext.account.email=write",
                "latchkey.fields.plaintext.account.token=write"),
        application -> {});
    for (String mode : List.of("refuse", "accept", "write")) {
      run(
          version(schema, keys, Account.class)
              .withPropertyValues(
                  "latchkey.fields.plaintext.account.email=" + mode,
                  "latchkey.fields.plaintext.account.token=" + mode),
          application -> {
            if (mode.equals("refuse")) {
              application.save(new Account());
              fill(schema);
            }
            application.inTransaction(
                session -> {
                  assertFewRows(session, "email", "Ann@a");
                  assertFewRows(session, "token", new byte[] {7});
                  assertThat(
                          schema.text("select id from account where id = 9999 for update nowait"))
                      .isEqualTo("9999");
                });
          });
    }
  }

  /** Adds rows that have the shape and the keys of the first row. */
  private static void fill(Schema schema) {
    schema.execute(
        """
        insert into account
        with recursive d (n) as (select 0 union all select n + 1 from d where n < 199)
        select n, 0, concat(email, n), concat(left(email_index, 5), left(sha2(n, 0), 16)),
          concat(token, n), concat(left(token_index, 5), left(sha2(n, 0), 16))
        from account, (select a.n * 200 + b.n + 1 n from d a, d b) numbers where n <= %s"""
            .formatted(ROWS));
    assertThat(schema.jdbc().sql("analyze table account").query().listOfRows()).isNotEmpty();
  }

  private static void assertFewRows(Session session, String attribute, Object value) {
    String condition = " where %s = ?1".formatted(attribute);
    long before = rowsRead(session);
    assertThat(
            session
                .createQuery("from account" + condition, Account.class)
                .setParameter(1, value)
                .list())
        .hasSize(1);
    assertThat(
            session
                .createMutationQuery("update account set visits = visits + 1" + condition)
                .setParameter(1, value)
                .executeUpdate())
        .isOne();
    assertThat(rowsRead(session) - before).as(attribute).isBetween(1L, 100L);
  }

  private static long rowsRead(Session session) {
    return session
        .createNativeQuery("show session status like 'Handler_read%'", Object[].class)
        .list()
        .stream()
        .mapToLong(row -> Long.parseLong(row[1].toString()))
        .sum();
  }

  @Test
  void findsARowFromBeforeTheIndexFoldedCase() {
    Schema schema =
        Database.POSTGRESQL
            .create()
            .execute(
                "create table account (id bigint primary key, visits int, email text, email_index bytea, token bytea, token_index bytea)");
    run(version(schema, keys, Unfolded.class), application -> application.save(new Unfolded()));
    run(
        version(schema, keys, Moving.class),
        application ->
            assertThat(found("email in ?1", Collections.nCopies(5_000, "Ann@a"), application))
                .isOne());
    run(
        version(schema, keys, Account.class),
        application -> {
          assertThat(found("email = ?1", "Ann@a", application)).isOne();
          assertThat(found("upper(email) = upper(?1)", "Ann@a", application)).isOne();
          assertThat(found("email <> ?1", "Ann@a", application)).isZero();

          KnownRows rows = application.context().getBean(KnownRows.class);
          await()
              .until(
                  rows::problems,
                  all -> all.stream().anyMatch(each -> each.kind().name().equals("index-stale")));

          application.reencrypt("index");

          assertThat(found("email in ?1", Collections.nCopies(17_000, "ANN@a"), application))
              .as("a list that has no room for unfolded indexes")
              .isOne();
        });
  }

  private static long found(String condition, Object value, Application application) {
    return application
        .factory()
        .fromSession(
            session ->
                session
                    .createQuery("select count(*) from account where " + condition, Long.class)
                    .setParameter(1, value)
                    .getSingleResult());
  }
}
