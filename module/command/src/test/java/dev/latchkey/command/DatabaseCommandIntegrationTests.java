package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.database.MariaDbServer;
import dev.latchkey.test.internal.database.PostgresServer;
import dev.latchkey.test.internal.database.TableReaders;
import dev.latchkey.test.internal.machine.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.Map;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.data.jpa.autoconfigure.DataJpaRepositoriesAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;

class DatabaseCommandIntegrationTests {

  @TempDir private Path project;

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration(
      exclude = {HibernateJpaAutoConfiguration.class, DataJpaRepositoriesAutoConfiguration.class})
  static class Shop {}

  @BeforeEach
  void configure() throws IOException {
    configure("spring.application.name=shop");
  }

  @Test
  void applicationMigratesPostgresThroughARotation() throws Exception {
    rotate("postgres", PostgresServer.shared().url() + "?sslmode=disable", "postgres");
  }

  @Test
  void applicationMigratesMariaDbThroughARotation() throws Exception {
    rotate("mysql", MariaDbServer.shared().url(), "root");
  }

  /** Everything that the command prints is run, by those whom it names. */
  private void rotate(String kind, String url, String administrator) throws Exception {
    BaoServer server = BaoServer.shared();
    String mount = server.newName("database");
    configure("spring.application.name=My-Shop\nlatchkey.vault.uri=" + server.uri());
    try (Connection connection =
            DriverManager.getConnection(
                url + (kind.equals("mysql") ? "?allowMultiQueries=true" : ""), administrator, "");
        Statement statement = connection.createStatement()) {
      statement.execute(part("sql", kind, url, mount));
    }
    shell(part("vault", kind, url, mount), server);
    String token = server.token(server.policy(part("policy", kind, url, mount)));
    migration("V1__create.sql", "create table baskets (id int primary key)");

    new ApplicationContextRunner()
        .withUserConfiguration(Shop.class)
        .withPropertyValues(part("properties", kind, url, mount).split("\n"))
        .withPropertyValues(
            "latchkey.vault.uri=" + server.uri(),
            "latchkey.vault.token=" + token,
            "spring.datasource.hikari.minimum-idle=0", // none is created during the revocation
            "spring.flyway.baseline-on-migrate=true",
            "spring.flyway.baseline-version=0",
            "spring.flyway.locations=filesystem:" + project)
        .run(
            shop -> {
              HikariDataSource pool = shop.getBean(HikariDataSource.class);
              String first = TableReaders.user(pool);
              server.post("sys/leases/revoke-prefix/" + mount, Map.of("sync", true));
              pool.getHikariPoolMXBean().softEvictConnections();
              migration("V2__alter.sql", "alter table baskets add column item varchar(9)");

              int migrations = shop.getBean(Flyway.class).migrate().migrationsExecuted;

              assertThat(migrations).isEqualTo(1);
              assertThat(TableReaders.user(pool)).isNotEqualTo(first);
            });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ' ',
      textBlock =
          """
          postgres r2dbc:postgresql://db:5433/orders jdbc:postgresql://db:5433/orders
          postgres r2dbcs:pool:postgres://db/orders?maxSize=4 jdbc:postgresql://db/orders?sslmode=verify-full
          postgres r2dbc:postgresql://db/orders?sslMode=VERIFY_CA&schema=s jdbc:postgresql://db/orders?sslmode=verify-ca&currentSchema=s
          postgres r2dbc:postgresql:failover://db,b/orders jdbc:postgresql://db,b/orders?targetServerType=primary
          mysql r2dbcs:mysql://db/orders jdbc:mysql://db/orders?sslMode=VERIFY_IDENTITY
          mysql r2dbc:mariadb://db/orders jdbc:mariadb://db/orders
          """)
  void givesMigrationToolsTheDatabaseOfR2dbc(String kind, String r2dbc, String jdbc)
      throws IOException {
    configure("spring.r2dbc.url=" + r2dbc);

    Run run = print(kind);

    assertThat(run.out().lines())
        .contains(
            "latchkey.r2dbc.secret=database",
            "spring.r2dbc.url=" + r2dbc,
            "spring.flyway.url=" + jdbc,
            "spring.liquibase.url=" + jdbc);
    assertThat(run.out()).doesNotContain("datasource", "db.example.org");
  }

  @Test
  void printsTheRecordedSetup() throws IOException {
    DocumentedOutput.assertRecorded("database-postgres", print("postgres").out());
    DocumentedOutput.assertRecorded("database-mysql", print("mysql").out());
  }

  @ParameterizedTest
  @CsvSource({
    "jdbc:h2:mem:shop, Pass --url=",
    "jdbc:postgresql://db/shop, Run `latchkey database postgres --url jdbc:postgresql://db/shop",
    "r2dbc:h2:mem:///shop, Pass --url=",
    "r2dbc:mysql://db/shop?password=canary, R2DBC URL contains credentials",
    "jdbc:mysql://shop:canary@db/shop, contains credentials",
    "jdbc:postgresql://db/shop?password=canary, contains credentials"
  })
  void unsuitableUrlIsRefused(String url, String problem) {
    Run run = print("mysql", "--url", url);

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.err()).contains(problem).doesNotContain("canary");
  }

  @Test
  void unknownDatabaseNamesTheKnownOnes() {
    Run run = print("oracle");

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err()).contains("postgres, mysql");
  }

  private Run print(String... arguments) {
    String[] all = new String[arguments.length + 1];
    all[0] = "database";
    System.arraycopy(arguments, 0, all, 1, arguments.length);
    return Run.in(project, all);
  }

  private String part(String part, String kind, String url, String mount) {
    Run run = print(kind, "--url", url, "--mount", mount, "--part", part);
    assertThat(run.err()).isEmpty();
    return run.out();
  }

  private void configure(String properties) throws IOException {
    Files.writeString(project.resolve("application.properties"), properties);
  }

  private void migration(String name, String sql) throws IOException {
    Files.writeString(project.resolve(name), sql);
  }

  private static void shell(String script, BaoServer server) throws Exception {
    ProcessBuilder shell =
        Machine.sh("-ec", "vault() { \"$0\" \"$@\"; }\n" + script, BaoServer.binary().toString())
            .redirectErrorStream(true);
    shell.environment().put("BAO_ADDR", server.uri().toString());
    shell.environment().put("BAO_TOKEN", server.rootToken());
    Process process = shell.start();
    String output = new String(process.getInputStream().readAllBytes());
    assertThat(process.waitFor()).as(output).isZero();
  }
}
