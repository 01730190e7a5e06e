package dev.latchkey.jpa;

import static dev.latchkey.jpa.RolloutInstance.DONE;
import static dev.latchkey.jpa.RolloutInstance.PLAIN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.test.internal.database.MySqlServer;
import dev.latchkey.test.internal.process.JavaProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows "Encrypt existing rows" forward and back, with two processes that serve requests all the
 * time. Each response is that of a plain twin, and so is the table in the end.
 */
@Timeout(280)
class RolloutIntegrationTests {

  @TempDir Path directory;

  /** The statements that differ between databases. */
  private record Migrations(String widen, String addIndex, String dropUnique) {}

  private static final Migrations OF_MYSQL =
      new Migrations(
          "alter table shop_user modify email varchar(768)",
          "alter table shop_user add column email_index varbinary(21)",
          "alter table shop_user drop index shop_user_email_index_key");

  @Test
  void failsNoRequestOnPostgreSql() throws IOException {
    Schema schema = Database.POSTGRESQL.create();
    rollOutAndBack(
        new Schema(schema.url() + "&autosave=conservative", schema.user()),
        Database.POSTGRESQL.create(),
        new Migrations(
            "alter table shop_user alter column email type varchar(1100)",
            "alter table shop_user add column email_index bytea",
            "drop index shop_user_email_index_key"));
  }

  @Test
  @Tag("thorough")
  void failsNoRequestOnMariaDb() throws IOException {
    rollOutAndBack(Database.MARIADB.create(), Database.MARIADB.create(), OF_MYSQL);
  }

  @Test
  @Tag("mysql")
  void failsNoRequestOnMySql() throws IOException {
    rollOutAndBack(mySql(), mySql(), OF_MYSQL);
  }

  private static Schema mySql() {
    String name = "s" + UUID.randomUUID().toString().replace("-", "");
    String url = MySqlServer.shared().url();
    new Schema(url, "root").execute("create database " + name);
    return new Schema(url.replace("/shop", "/" + name), "root");
  }

  private void rollOutAndBack(Schema schema, Schema plain, Migrations migrations)
      throws IOException {
    for (Schema each : List.of(schema, plain)) {
      each.execute(
          "create table shop_user (id bigint primary key, email varchar(191) unique, city"
              + " varchar(50))");
    }
    Process process =
        JavaProcess.of(
                RolloutInstance.class.getName(), schema.url(), schema.user(), directory.toString())
            .redirectError(Path.of("target", "rollout-instance.log").toFile())
            .start();
    RolloutInstance here = new RolloutInstance(schema, directory);
    RolloutInstance twin = new RolloutInstance(plain, directory);
    try (RolloutTraffic traffic = new RolloutTraffic(twin)) {
      UnaryOperator<String> there = remote(process);
      assertThat(twin.apply("start " + PLAIN)).isEqualTo(DONE);
      traffic.deploy(there, PLAIN);

      traffic.migrate(
          schema,
          migrations.widen,
          migrations.addIndex,
          "create index shop_user_email_index on shop_user (email_index)");
      traffic.replace(there, here, "write");
      assertThat(here.application().keyset("customers").status().dataProblems())
          .anyMatch(text -> text.contains("shop_user.email") && text.contains("WRITE"));
      assertDone(here.application().reencrypt("customers"));
      assertThat(count(schema, "email like 'lk:%'")).isZero();
      assertThat(count(schema, "(email is null) <> (email_index is null)")).isZero();
      traffic.migrate(
          schema, "create unique index shop_user_email_index_key on shop_user (email_index)");

      traffic.replace(here, there, "accept");
      traffic.replace(there, here, "accept");
      assertThat(count(schema, "email not like 'lk:%'")).isPositive();
      assertDone(here.application().reencrypt("customers"));
      assertThat(count(schema, "email not like 'lk:%'")).isZero();
      traffic.replace(here, there, "refuse");

      traffic.replace(there, here, "accept");
      traffic.replace(here, there, "write");
      traffic.replace(there, here, "write");
      assertThat(count(schema, "email like 'lk:%'")).isPositive();
      assertDone(here.application().complete("customers", KeyAction.DECRYPT, true));
      assertThat(count(schema, "email like 'lk:%'")).isZero();
      traffic.migrate(schema, migrations.dropUnique);
      traffic.replace(here, there, PLAIN);

      traffic.finish();
      assertThat(rows(schema)).hasSizeGreaterThan(50).isEqualTo(rows(plain));
    } finally {
      process.destroyForcibly();
      here.apply("stop");
      twin.apply("stop");
    }
  }

  private static UnaryOperator<String> remote(Process process) {
    PrintWriter requests = new PrintWriter(process.outputWriter(UTF_8), true);
    BufferedReader responses = process.inputReader(UTF_8);
    return request -> {
      requests.println(request);
      try {
        return String.valueOf(responses.readLine());
      } catch (IOException ex) {
        throw new UncheckedIOException(ex);
      }
    };
  }

  private static void assertDone(KeysetStatus.Reencryption run) {
    assertThat(run.problem()).isNull();
    assertThat(run.failed()).isZero();
  }

  private static int count(Schema schema, String condition) {
    return Integer.parseInt(schema.text("select count(*) from shop_user where " + condition));
  }

  private static List<Map<String, Object>> rows(Schema schema) {
    return schema
        .jdbc()
        .sql("select id, email, city from shop_user order by id")
        .query()
        .listOfRows();
  }
}
