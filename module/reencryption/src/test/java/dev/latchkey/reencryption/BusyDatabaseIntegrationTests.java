package dev.latchkey.reencryption;

import static dev.latchkey.reencryption.Database.MARIADB;
import static dev.latchkey.reencryption.Database.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.latchkey.test.internal.RotatingKeyset;
import java.sql.Statement;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** Counts and runs finish although the database cancels statements, and others write. */
final class BusyDatabaseIntegrationTests {

  private final Texts texts = new Texts();

  private final long old = texts.primaryKeyId();

  /** The view cancels each statement that reads many rows, as a timeout does, without a clock. */
  @Test
  void countsInRangesWhenTheDatabaseCancelsLongStatements() throws Exception {
    POSTGRESQL.create("(id bigint, part int, name text, primary key (id, part))");
    POSTGRESQL.execute(
        """
        create or replace function in_time() returns boolean language plpgsql as $$
        declare seen int := coalesce(nullif(current_setting('test.seen', true), ''), '0')::int + 1;
        begin
          if seen > 1500 then raise query_canceled; end if;
          return set_config('test.seen', seen::text, true) is not null;
        end $$""",
        "create view slow as select id, part, name from person where in_time()");
    POSTGRESQL
        .jdbc()
        .update(
            "insert into person select n / 3, n % 3, ? from generate_series(1, 2000) n",
            texts.encrypt("a").substring("lk:".length()));
    POSTGRESQL.execute("analyze person");
    JdbcColumn<List<Object>> column =
        JdbcColumn.of(POSTGRESQL.dataSource(), "slow", "id", Long.class, "name")
            .withIdColumn("part", Integer.class)
            .withTenants(Tenants.of(() -> List.of("a"), (tenant, task) -> task.run()));
    JdbcColumn<List<Object>> encoded =
        column.asText(Base64.getDecoder()::decode, Base64.getEncoder()::encodeToString);

    assertThat(column.count()).hasValue(2000);
    assertThat(Reencryption.of(texts.keys.reencryptor(), encoded).count(RotatingKeyset.ID, old))
        .isEqualTo(2000);
    POSTGRESQL.execute("update person set name = 'lk:' || name where id > 0", "vacuum person");
    assertThat(Reencryption.of(texts, column.asMarkedText("lk:")).count(RotatingKeyset.ID, old))
        .isEqualTo(1998);
  }

  /** Each row of the view takes a millisecond or more, so no statement can read them all. */
  @Test
  @Tag("thorough")
  void countsAndRunsWithinTheStatementTimeoutOfPostgresql() throws Exception {
    POSTGRESQL.create("(id bigint primary key, name text)");
    POSTGRESQL.execute(
        "create or replace function slowly() returns boolean language plpgsql"
            + " as 'begin perform pg_sleep(0.001); return true; end'",
        "create view slow as select id, name from person where slowly()");
    POSTGRESQL
        .jdbc()
        .update(
            "insert into person select n, ? from generate_series(1, 600) n", texts.encrypt("a"));
    POSTGRESQL.execute("analyze person");
    texts.keys.rotate();
    try (HikariDataSource pool = POSTGRESQL.pool()) {
      pool.setConnectionInitSql("set statement_timeout = '500ms'");
      Reencryption<Long> names =
          Reencryption.of(
                  texts,
                  JdbcColumn.of(pool, "slow", "id", Long.class, "name")
                      .asMarkedText("lk:")
                      .withTenants(Tenants.of(() -> List.of("a"), (tenant, task) -> task.run())))
              .withBatch(20);

      assertThatThrownBy(() -> new JdbcTemplate(pool).execute("select count(*) from slow"))
          .hasMessageContaining("statement timeout");
      assertThat(names.count(RotatingKeyset.ID, old)).isEqualTo(600);
      assertThat(names.run().reencrypted()).isEqualTo(600);
      assertThat(names.count(RotatingKeyset.ID, old)).isZero();
    }
  }

  /** The setup reads the table, which fixes the snapshot of the transaction that then writes. */
  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void leavesARowThatChangesAfterTheSnapshotOfItsBatch(Database database) throws Exception {
    database.create("(id bigint primary key, name varchar(200))");
    database
        .jdbc()
        .update("insert into person values (1, ?), (2, ?)", texts.encrypt("a"), texts.encrypt("b"));
    texts.keys.rotate();
    String newer = texts.encrypt("newer");
    AtomicInteger updates = new AtomicInteger();
    try (HikariDataSource pool = database.pool()) {
      pool.setTransactionIsolation("TRANSACTION_REPEATABLE_READ");
      Watched watched = new Watched(pool);
      watched.beforeStatement =
          sql -> {
            if (sql.matches("update .*|.* for update.*") && updates.incrementAndGet() == 1) {
              database.jdbc().update("update person set name = ? where id = 2", newer);
            }
          };
      Tenants reading =
          Tenants.perTransaction(
              () -> List.of("a"),
              (tenant, connection) -> {
                try (Statement query = connection.createStatement()) {
                  query.execute("select count(*) from person");
                }
              });
      JdbcColumn<Long> column =
          JdbcColumn.of(watched.dataSource(), "person", "id", Long.class, "name");

      Progress<Long> end =
          Reencryption.of(texts, column.asMarkedText("lk:").withTenants(reading)).run();

      assertThat(List.of(end.reencrypted(), end.overtaken(), end.failed()))
          .containsExactly(1L, 1L, 0L);
    }
    assertThat(database.jdbc().queryForObject("select name from person where id = 2", String.class))
        .isEqualTo(newer);
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void namesTheTriggersThatAnUpdateFires(Database database) {
    database.create("(id bigint primary key, name varchar(200))");
    POSTGRESQL.execute(
        "create or replace function idle() returns trigger language plpgsql as 'begin return null; end'");
    String body = database == MARIADB ? "set @id = new.id" : "execute function idle()";
    database.execute(
        "create trigger history after update on person for each row " + body,
        "create trigger welcome after insert on person for each row " + body);

    assertThat(
            JdbcColumn.of(database.dataSource(), "person", "id", Long.class, "name")
                .source()
                .rows()
                .get(0)
                .column()
                .updateTriggers())
        .containsExactly("history");
  }
}
