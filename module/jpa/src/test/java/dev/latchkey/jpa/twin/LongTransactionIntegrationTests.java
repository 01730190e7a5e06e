package dev.latchkey.jpa.twin;

import static dev.latchkey.jpa.Application.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.test.internal.database.MySqlServer;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/**
 * Beside a long transaction and any kind of run, requests end as they do in a table without runs.
 */
class LongTransactionIntegrationTests {

  private static final int ROWS = 50;

  private static final String VISIT = "update subscriber set visits = visits + 1 where id = ";

  @TempDir Path keys;

  @Entity(name = "Subscriber")
  static class Indexed {
    @Id Long id;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email;
  }

  @Entity(name = "Subscriber")
  static class WithNextColumn {
    @Id Long id;

    @Column(unique = true)
    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index", nextColumn = "email_next"))
    String email;
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void everyKindOfRunGivesWay(Database database) {
    compareWithTwin(VISIT + 40, database::create);
  }

  /** A child row takes a shared lock, which the request then upgrades behind the waiting run. */
  @Tag("mysql")
  @ParameterizedTest
  @ValueSource(strings = {VISIT + 40, "insert into purchase values (40)"})
  void everyKindOfRunGivesWayOnMySql(String lock) {
    compareWithTwin(
        lock,
        () -> {
          String name = "s" + UUID.randomUUID().toString().replace("-", "");
          String url = MySqlServer.shared().url();
          new Schema(url, "root").execute("create database " + name);
          return new Schema(url.replace("/shop", "/" + name), "root");
        });
  }

  private void compareWithTwin(String lock, Supplier<Schema> schemas) {
    List<String> withoutRun = requests(filled(schemas.get()), lock, () -> {});
    assertThat(withoutRun).containsOnly("1 row");
    Schema schema = filled(schemas.get());
    run(
        version(schema, Indexed.class, "accept"),
        application -> {
          Runs runs = new Runs(application, schema, lock, withoutRun);
          runs.assertGivesWay("first index", "index", KeyAction.REENCRYPT);
          runs.assertGivesWay("encryption", "customers", KeyAction.REENCRYPT);
          application.rotate("customers");
          runs.assertGivesWay("re-encryption", "customers", KeyAction.REENCRYPT);
          application.rotate("index");
          runs.assertGivesWay("index with a new key", "index", KeyAction.REENCRYPT);
        });
    schema.execute(
        "alter table subscriber add email_next " + bytes(schema),
        "create unique index one_email on subscriber (email_index)",
        "create unique index one_next_email on subscriber (email_next)");
    run(
        version(schema, WithNextColumn.class, "write"),
        application -> {
          Runs runs = new Runs(application, schema, lock, withoutRun);
          runs.assertGivesWay("next column", "index", KeyAction.REENCRYPT);
          runs.assertGivesWay("decryption", "customers", KeyAction.DECRYPT);
        });
    assertThat(schema.text("select count(*) from subscriber where email = concat(id, '@x')"))
        .isEqualTo(String.valueOf(ROWS));
  }

  private record Runs(
      Application application, Schema schema, String lock, List<String> withoutRun) {

    void assertGivesWay(String kind, String keyset, KeyAction action) {
      FutureTask<KeysetStatus.Reencryption> job =
          new FutureTask<>(() -> application.complete(keyset, action, action == KeyAction.DECRYPT));

      List<String> besideRun =
          requests(
              schema,
              lock,
              () -> {
                new Thread(job).start();
                await(kind)
                    .pollInterval(Duration.ofMillis(10))
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> job.isDone() || waitsForLock());
              });

      assertThat(besideRun).as(kind).isEqualTo(withoutRun);
      assertThat(job)
          .as(kind)
          .succeedsWithin(Duration.ofMinutes(1))
          .satisfies(
              end -> {
                assertThat(end.problem()).isNull();
                assertThat(end.reencrypted()).as(kind).isEqualTo(ROWS);
              });
    }

    private boolean waitsForLock() {
      String query =
          isPostgres(schema)
              ? "select 'waits', count(*) from pg_locks where not granted"
              : "show global status like 'Innodb_row_lock_current_waits'";
      return schema.jdbc().sql(query).query((row, number) -> row.getLong(2)).single() > 0;
    }
  }

  /** One request holds a late row. Then it and another request change further rows. */
  private static List<String> requests(Schema schema, String lock, Runnable meanwhile) {
    try (Connection slow = DriverManager.getConnection(schema.url(), schema.user(), "");
        Connection other = DriverManager.getConnection(schema.url(), schema.user(), "")) {
      slow.setAutoCommit(false);
      String held = send(slow, lock);
      meanwhile.run();
      List<String> results =
          List.of(held, visit(other, 7), visit(slow, 8), visit(slow, 45), visit(slow, 40));
      slow.commit();
      return results;
    } catch (SQLException ex) {
      throw new IllegalStateException(ex);
    }
  }

  private static String visit(Connection request, int id) {
    return send(request, VISIT + id);
  }

  private static String send(Connection request, String sql) {
    try (Statement statement = request.createStatement()) {
      statement.setQueryTimeout(10);
      return statement.executeUpdate(sql) + " row";
    } catch (SQLException ex) {
      return ex.toString();
    }
  }

  private ApplicationContextRunner version(Schema schema, Class<?> entity, String mode) {
    return Application.version(schema, keys, entity)
        .withPropertyValues("latchkey.fields.plaintext.subscriber.email=" + mode);
  }

  private static Schema filled(Schema schema) {
    return schema.execute(
        "create table subscriber (id bigint primary key, visits int, email text, email_index %s)"
            .formatted(bytes(schema)),
        "create table purchase (buyer bigint, foreign key (buyer) references subscriber (id))",
        "create index by_email on subscriber (email_index)",
        IntStream.rangeClosed(1, ROWS)
            .mapToObj("(%1$s, 0, '%1$s@x', null)"::formatted)
            .collect(Collectors.joining(", ", "insert into subscriber values ", "")));
  }

  private static String bytes(Schema schema) {
    return isPostgres(schema) ? "bytea" : "varbinary(64)";
  }

  private static boolean isPostgres(Schema schema) {
    return schema.url().contains("postgresql");
  }
}
