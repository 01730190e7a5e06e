package dev.latchkey.reencryption;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** A run gives way to the application's requests. */
class YieldingIntegrationTests {

  private static final Database DATABASE = Database.POSTGRESQL;

  private final ExecutorService threads = Executors.newCachedThreadPool();

  @AfterEach
  void stopThreads() {
    threads.shutdownNow();
  }

  /** The request holds row 3 and waits for row 1. The batch holds row 1, and needs row 3 later. */
  @Test
  void rejectsADuplicateWithoutADeadlockWhenABatchHoldsTheOriginal() throws Exception {
    DATABASE.create("(id bigint primary key, name text, idx bytea, guard int unique)");
    DATABASE.execute(
        "insert into person values (1, 'a', null, 1), (2, 'b', null, 2), (3, 'c', null, 3)");
    try (Connection delay = holding(DATABASE, 2);
        Connection request = holding(DATABASE, 3)) {
      Future<Long> changed = threads.submit(() -> index().run().reencrypted());
      await()
          .pollInterval(Duration.ofMillis(10))
          .atMost(Duration.ofMinutes(1))
          .until(() -> waiting() == 1);
      Future<String> state = threads.submit(() -> writeDuplicate(request));
      await().atMost(Duration.ofMinutes(1)).until(() -> state.isDone() || waiting() == 2);
      delay.rollback();

      assertThat(state.get()).isEqualTo("23505");
      assertThat(changed.get()).isEqualTo(3);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB", "H2"})
  void commitsTheOtherRowsAndWaitsForALockedRow(Database database) throws Exception {
    fill(database);
    try (Connection request = holding(database, 3)) {
      Future<Progress<Long>> run = threads.submit(() -> names(database.dataSource()).run());
      awaitTwoEncryptedRows(database);
      request.rollback();

      assertThat(run.get(1, TimeUnit.MINUTES).reencrypted()).isEqualTo(3);
    }
  }

  /** Skipping locked rows does not avoid the locks of a trigger, or the gaps of an index. */
  @Test
  void holdsNoOtherRowWhileItWaitsForAGapOnMariaDb() throws Exception {
    Database database = Database.MARIADB;
    database.create("(id bigint primary key, name varchar(200), visits int, index (name))");
    database.execute("insert into person select seq, 'a', 0 from seq_1_to_50");
    try (Connection request = database.dataSource().getConnection();
        Statement statement = request.createStatement()) {
      request.setAutoCommit(false);
      statement.execute("update person set visits = 1 where name = 'nobody'");
      Future<Progress<Long>> run = threads.submit(() -> names(database.dataSource()).run());
      await()
          .pollInterval(Duration.ofMillis(10))
          .atMost(Duration.ofMinutes(1))
          .until(() -> waitingOnMariaDb() > 0);

      assertThat(
              statement.executeQuery("select 1 from person where id = 8 for update nowait").next())
          .isTrue();
      request.commit();

      assertThat(run.get(1, TimeUnit.MINUTES).reencrypted()).isEqualTo(50);
    }
  }

  /** H2 discards an interrupt that arrives while it waits for a lock. */
  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void stopsBeforeALockedRowWhenInterrupted(Database database) throws Exception {
    fill(database);
    CompletableFuture<Progress<Long>> end = new CompletableFuture<>();
    Reencryption<Long> names = names(database.dataSource());
    try (Connection request = holding(database, 3)) {
      Future<?> run = threads.submit(() -> end.complete(names.run()));
      awaitTwoEncryptedRows(database);
      run.cancel(true);

      Progress<Long> interrupted = end.get(1, TimeUnit.MINUTES);
      assertThat(interrupted.complete()).isFalse();
      assertThat(interrupted.position()).isNull();
      request.rollback();
    }
    assertThat(names.run().reencrypted()).isOne();
  }

  @Test
  void leavesTheLockTimeoutOfTheSessionAsItWas() {
    fill(Database.MARIADB);
    Database.MARIADB.execute("alter table person add check (id <> 2 or name = 'b')");
    try (HikariDataSource pool = Database.MARIADB.pool()) {
      pool.setMaximumPoolSize(1);
      pool.setConnectionInitSql("set innodb_lock_wait_timeout = 17");

      Progress<Long> end = names(pool).run();

      assertThat(List.of(end.reencrypted(), end.failed())).containsExactly(2L, 1L);
      assertThat(
              new JdbcTemplate(pool)
                  .queryForObject("select @@innodb_lock_wait_timeout", Long.class))
          .isEqualTo(17);
    }
  }

  private static long waitingOnMariaDb() {
    return Database.MARIADB
        .jdbc()
        .queryForObject(
            "show global status like 'Innodb_row_lock_current_waits'",
            (row, number) -> row.getLong(2));
  }

  private static void awaitTwoEncryptedRows(Database database) {
    await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () ->
                database.jdbc().queryForList("select id from person where name like 'lk:%'").size()
                    == 2);
  }

  private static void fill(Database database) {
    database.create("(id bigint primary key, name varchar(200))");
    database.execute("insert into person values (1, 'a'), (2, 'b'), (3, 'c')");
  }

  private static Reencryption<Long> names(DataSource dataSource) {
    return Reencryption.of(
        new Texts(),
        JdbcColumn.of(dataSource, "person", "id", Long.class, "name").asMarkedText("lk:"));
  }

  private static Reencryption<Long> index() {
    return Reencryption.of(
        new Texts(),
        JdbcColumn.of(DATABASE.dataSource(), "person", "id", Long.class, "idx")
            .computedFrom("name")
            .withAssociatedDataFrom(row -> ("#" + row.getString("name")).getBytes(UTF_8), "name"));
  }

  private static Connection holding(Database database, int row) throws SQLException {
    Connection connection = database.dataSource().getConnection();
    connection.setAutoCommit(false);
    try (Statement statement = connection.createStatement()) {
      statement.execute("select 1 from person where id = %s for update".formatted(row));
    }
    return connection;
  }

  private static String writeDuplicate(Connection request) {
    try (Statement statement = request.createStatement()) {
      return "updated " + statement.executeUpdate("update person set guard = 1 where id = 3");
    } catch (SQLException ex) {
      return ex.getSQLState();
    }
  }

  private static int waiting() {
    return DATABASE.jdbc().queryForList("select pid from pg_locks where not granted").size();
  }
}
