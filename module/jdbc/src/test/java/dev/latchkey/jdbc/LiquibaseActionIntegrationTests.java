package dev.latchkey.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.internal.ActionJvm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** An action of a jar whose regular startup lets Liquibase empty the database. */
final class LiquibaseActionIntegrationTests {

  @EnableAutoConfiguration
  static class Application {

    public static void main(String[] args) {
      SpringApplication.run(Application.class, args).close();
    }
  }

  @Test
  void migratesOnlyInMemoryAndNeverDrops(@TempDir Path directory) throws Exception {
    String url = "jdbc:h2:" + directory.resolve("shop");
    JdbcTemplate database = new JdbcTemplate(new DriverManagerDataSource(url, "sa", ""));
    database.execute("create table orders (id int)");
    List<String> settings =
        List.of(
            "--spring.application.name=shop",
            "--spring.datasource.url=" + url,
            "--spring.datasource.username=sa",
            "--spring.flyway.enabled=false",
            "--spring.liquibase.analytics-enabled=false",
            "--spring.liquibase.change-log=classpath:changelog.yaml",
            "--spring.liquibase.drop-first=true",
            "--latchkey.store.type=jdbc",
            "--latchkey.kms.type=memory");

    assertThat(act(directory, settings, "--latchkey.action=status").exitsWith(0))
        .contains("it has skipped Liquibase");
    act(directory, settings, "--latchkey.action=reencrypt", "--latchkey.keyset=none").exitsWith(2);

    assertThat(tables(database)).contains("ORDERS").doesNotContain("DATABASECHANGELOG");

    List<String> inMemory = settings.stream().map(it -> it.replace(url, "jdbc:h2:mem:a")).toList();
    ActionJvm action =
        act(directory, inMemory, "--latchkey.action=status", "--logging.level.root=info");

    assertThat(action.exitsWith(0) + action.log())
        .contains("Running Changeset")
        .doesNotContain("Dropping");

    assertThat(act(directory, settings).exitsWith(0)).contains("Dropping");
    assertThat(tables(database)).contains("DATABASECHANGELOG").doesNotContain("ORDERS");
  }

  private static ActionJvm act(Path directory, List<String> settings, String... options)
      throws IOException {
    List<String> command = new ArrayList<>(List.of(Application.class.getName()));
    command.addAll(List.of(options));
    command.addAll(settings);
    return ActionJvm.start(directory, command);
  }

  private static List<String> tables(JdbcTemplate database) {
    return database.queryForList("select table_name from information_schema.tables", String.class);
  }
}
