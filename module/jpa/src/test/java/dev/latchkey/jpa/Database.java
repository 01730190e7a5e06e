package dev.latchkey.jpa;

import static java.util.stream.Collectors.joining;

import dev.latchkey.test.internal.database.MariaDbServer;
import dev.latchkey.test.internal.database.PostgresServer;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The databases on which encrypted attributes are tested. */
public enum Database {
  H2,
  POSTGRESQL,
  MARIADB,
  /** Cuts values off instead of refusing them. */
  LENIENT_MARIADB;

  private static final Set<String> NAMES = ConcurrentHashMap.newKeySet();

  /** An empty schema of its own. */
  public record Schema(String url, String user) {

    public JdbcClient jdbc() {
      return JdbcClient.create(new DriverManagerDataSource(url, user, ""));
    }

    public Schema execute(String... statements) {
      for (String each : statements) {
        jdbc().sql(each).update();
      }
      return this;
    }

    /** Lists the tables of other tests, which the search before an erasure would read too. */
    public String otherTables() {
      return NAMES.stream()
          .filter(it -> !url.contains(it))
          .map(it -> it + ".*")
          .collect(joining(","));
    }

    public String text(String query) {
      return jdbc().sql(query).query(String.class).single();
    }
  }

  public Schema create() {
    String name = "s" + UUID.randomUUID().toString().replace("-", "");
    NAMES.add(name);
    return switch (this) {
      case H2 -> new Schema("jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(name), "sa");
      case POSTGRESQL -> {
        PostgresServer.shared().execute("create schema " + name);
        yield new Schema(PostgresServer.shared().url() + "?currentSchema=" + name, "postgres");
      }
      case MARIADB, LENIENT_MARIADB -> {
        String url = MariaDbServer.shared().url();
        new Schema(url, "root").execute("create database %s charset utf8mb4".formatted(name));
        String mode =
            this == MARIADB
                ? ""
                : "?jdbcCompliantTruncation=false&sessionVariables=sql_mode=NO_ENGINE_SUBSTITUTION";
        yield new Schema(url.replace("/shop", "/" + name) + mode, "root");
      }
    };
  }
}
