package dev.latchkey.jpa.rollout;

import static dev.latchkey.jpa.rollout.RolloutInstance.DONE;
import static dev.latchkey.jpa.rollout.RolloutInstance.PLAIN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.annotation.Normalization;
import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.schema.ColumnNeeds;
import dev.latchkey.fields.internal.schema.Step;
import dev.latchkey.fields.internal.schema.TableJudge;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.sql.internal.ddl.Ddl;
import dev.latchkey.test.internal.database.MySqlServer;
import dev.latchkey.test.internal.process.JavaProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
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

  private static final List<ColumnNeeds> EMAIL =
      List.of(
          new ColumnNeeds(
              "User.email",
              "shop_user",
              "email",
              StoredForm.TEXT,
              StoredForm.LEAST_OVERHEAD,
              false,
              new AttributeColumn.Mapping(true, 1020, 0, false),
              List.of("id"),
              List.of(),
              new ColumnNeeds.Index(
                  "email_index", null, "index", Normalization.UNICODE, true, true, List.of()),
              null));

  @Test
  void failsNoRequestOnPostgreSql() throws Exception {
    Schema schema = Database.POSTGRESQL.create();
    rollOutAndBack(
        new Schema(schema.url() + "&prepareThreshold=0", schema.user()),
        Database.POSTGRESQL.create());
  }

  /** A savepoint for each statement, as with {@code autosave}, exhausts the server's locks. */
  @Test
  @Tag("thorough")
  void keepsLongTransactionsWorkingWithTheAdvisedSetting() throws SQLException {
    Schema schema = Database.POSTGRESQL.create().execute("create table line (id int)");
    try (Connection connection =
            DriverManager.getConnection(schema.url() + "&prepareThreshold=0", schema.user(), "");
        PreparedStatement insert = connection.prepareStatement("insert into line values (1)")) {
      connection.setAutoCommit(false);
      for (int i = 0; i < 30_000; i++) {
        insert.executeUpdate();
      }
      connection.commit();
    }
    assertThat(schema.text("select count(*) from line")).isEqualTo("30000");
  }

  @Test
  @Tag("thorough")
  void failsNoRequestOnMariaDb() throws Exception {
    rollOutAndBack(Database.MARIADB.create(), Database.MARIADB.create());
  }

  @Test
  @Tag("mysql")
  void failsNoRequestOnMySql() throws Exception {
    rollOutAndBack(mySql(), mySql());
  }

  private static Schema mySql() {
    String name = "s" + UUID.randomUUID().toString().replace("-", "");
    String url = MySqlServer.shared().url();
    new Schema(url, "root").execute("create database " + name);
    return new Schema(url.replace("/shop", "/" + name), "root");
  }

  private void rollOutAndBack(Schema schema, Schema plain) throws Exception {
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

      traffic.migrate(schema, advice(schema, Step.PREPARE));
      traffic.replace(there, here, "write");
      assertThat(here.application().keyset("customers").status().dataProblems())
          .anyMatch(text -> text.contains("shop_user.email") && text.contains("WRITE"));
      assertDone(here.application().reencrypt("customers"));
      assertThat(count(schema, "email like 'lk:%'")).isZero();
      assertThat(count(schema, "(email is null) <> (email_index is null)")).isZero();
      traffic.migrate(schema, advice(schema, Step.CONSTRAIN));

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
      traffic.migrate(schema, wayBack(schema));
      traffic.replace(here, there, PLAIN);

      traffic.finish();
      assertThat(rows(schema)).hasSizeGreaterThan(50).isEqualTo(rows(plain));
    } finally {
      process.destroyForcibly();
      here.apply("stop");
      twin.apply("stop");
    }
  }

  private static String[] advice(Schema schema, Step step) throws SQLException {
    try (Connection connection = DriverManager.getConnection(schema.url(), schema.user(), "")) {
      return Ddl.statements(TableJudge.judge(EMAIL, connection).changes(step))
          .toArray(String[]::new);
    }
  }

  private static String[] wayBack(Schema schema) throws SQLException {
    try (Connection connection = DriverManager.getConnection(schema.url(), schema.user(), "")) {
      return Ddl.statements(TableJudge.wayBack(EMAIL, connection).changes(Step.CONSTRAIN))
          .toArray(String[]::new);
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
