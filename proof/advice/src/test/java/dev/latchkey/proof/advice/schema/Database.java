package dev.latchkey.proof.advice.schema;

import static java.util.Objects.requireNonNull;

import dev.latchkey.test.internal.database.MySqlServer;
import dev.latchkey.test.internal.database.PostgresServer;
import java.util.UUID;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** A new schema on a shared server, with one connection. Closing it drops the schema. */
public final class Database implements AutoCloseable {

  private final Engine engine;
  private final String name;
  private final String url;
  private final SingleConnectionDataSource connection;

  private Database(Engine engine, String name, String url) {
    this.engine = engine;
    this.name = name;
    this.url = url;
    this.connection = new SingleConnectionDataSource(url, user(), "", true);
  }

  /** Creates the tables of a blueprint, with so many customers. */
  public static Database create(Blueprint blueprint, int rows) {
    String name = "s" + UUID.randomUUID().toString().replace("-", "");
    String url;
    if (blueprint.engine() == Engine.POSTGRESQL) {
      PostgresServer.shared().execute("create schema " + name);
      url =
          PostgresServer.shared().url()
              + "?prepareThreshold=0&currentSchema="
              + name
              + (blueprint.has(Trait.UNTYPED_PARAMETERS) ? "&stringtype=unspecified" : "");
    } else {
      String shop = MySqlServer.shared().url() + "?sslMode=DISABLED";
      new JdbcTemplate(new DriverManagerDataSource(shop, "root", ""))
          .execute("create database " + name);
      url = shop.replace("/shop", "/" + name);
    }
    Database database = new Database(blueprint.engine(), name, url);
    Tables tables = new Tables(blueprint);
    tables.create().forEach(database::execute);
    tables.fill(rows).forEach(database::execute);
    return database;
  }

  public String name() {
    return name;
  }

  public String url() {
    return url;
  }

  /** The user, who has no password. */
  public String user() {
    return engine.either("postgres", "root");
  }

  /** Opens a new connection for each caller. */
  public DataSource dataSource() {
    return new DriverManagerDataSource(url, user(), "");
  }

  public JdbcTemplate jdbc() {
    return new JdbcTemplate(connection);
  }

  public void execute(String statement) {
    jdbc().execute(statement);
  }

  public long number(String query) {
    return requireNonNull(jdbc().queryForObject(query, Long.class));
  }

  @Override
  public void close() {
    try (connection) {
      execute("drop schema " + name + engine.either(" cascade", ""));
    }
  }
}
