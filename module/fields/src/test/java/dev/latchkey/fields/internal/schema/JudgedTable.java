package dev.latchkey.fields.internal.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.annotation.Normalization;
import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.schema.Finding.Weight;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.sql.internal.catalog.Queries;
import dev.latchkey.test.internal.database.PostgresServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;

/** A table in a new schema, on which a test runs the statements of the judge. */
abstract class JudgedTable {

  static final String TABLE =
      "create table t (id int, shop int, gone boolean, email varchar(100), phone varchar(100))";

  Connection connection;
  List<ColumnNeeds> columns = List.of(indexed("email"), indexed("phone"));

  @AfterEach
  void disconnect() throws SQLException {
    if (connection != null) {
      connection.close();
    }
  }

  static ColumnNeeds indexed(String name) {
    return indexed(name, Normalization.CASE_FOLD);
  }

  static ColumnNeeds indexed(String name, Normalization normalization) {
    return needs(
        name,
        new ColumnNeeds.Index(
            name + "_index", null, "index", normalization, true, true, List.of()));
  }

  static ColumnNeeds needs(String name, ColumnNeeds.Index index) {
    return new ColumnNeeds(
        "T." + name,
        "t",
        name,
        StoredForm.TEXT,
        StoredForm.LEAST_OVERHEAD,
        false,
        new AttributeColumn.Mapping(true, 1020, 0, false),
        List.of("id"),
        List.of(),
        index,
        null);
  }

  Verdict judge() throws SQLException {
    return TableJudge.judge(columns, connection);
  }

  void follow(Verdict verdict) throws SQLException {
    run(verdict);
    assertThat(judge().only(it -> it.weight().isAtLeast(Weight.HAZARD)).texts()).isEmpty();
  }

  void goBack() throws SQLException {
    run(TableJudge.wayBack(columns, connection));
    assertThat(TableJudge.wayBack(columns, connection).texts()).isEmpty();
  }

  void run(Verdict verdict) throws SQLException {
    execute(verdict.script().statements().toArray(String[]::new));
  }

  void postgres(String... statements) throws SQLException {
    connection =
        DriverManager.getConnection(
            PostgresServer.shared().url() + "?stringtype=unspecified", "postgres", "");
    String schema = newName();
    execute("create schema " + schema, "set search_path = " + schema);
    execute(statements);
  }

  void connect(String url, String... statements) throws SQLException {
    connection =
        DriverManager.getConnection(url.replace("jdbc:mysql:", "jdbc:mariadb:"), "root", "");
    String schema = newName();
    execute("create database %s collate utf8mb4_unicode_ci".formatted(schema));
    connection.setCatalog(schema);
    execute(statements);
  }

  static String newName() {
    return "s" + UUID.randomUUID().toString().replace("-", "");
  }

  void execute(String... statements) throws SQLException {
    for (String each : statements) {
      new Queries(connection).execute(each);
    }
  }

  String text(String query) throws SQLException {
    return new Queries(connection).text(query);
  }
}
