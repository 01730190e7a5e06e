package dev.latchkey.proof.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.action.internal.ActionRun;
import dev.latchkey.backup.internal.BackupWriter.Written;
import dev.latchkey.security.KeysetSecurityAutoConfiguration;
import dev.latchkey.test.internal.database.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A drill with a pending migration, with an instance's variables, and with an empty copy. */
@ExtendWith(OutputCaptureExtension.class)
class DrillVariablesIntegrationTests {

  private ShopWithBackups shop;
  private Written file;
  private String copy;

  @ImportAutoConfiguration({FlywayAutoConfiguration.class, KeysetSecurityAutoConfiguration.class})
  static class Migrations {}

  @BeforeEach
  void setUp(@TempDir Path home) throws IOException {
    shop = new ShopWithBackups(home);
    shop.setUp();
    try (ConfigurableApplicationContext instance = shop.start()) {
      ShopWithBackups.register(instance);
      file = shop.backUp(instance);
    }
    PostgresServer.shared().execute("create database %1$s owner %1$s".formatted(shop.user));
    copy = shop.url.replaceFirst("postgres$", shop.user);
    Files.writeString(home.resolve("V2__pending.sql"), "create table pending (id int)");
    shop.sources.add(Migrations.class);
    shop.configure(
        "spring.flyway.locations=filesystem:" + home,
        "spring.flyway.baseline-on-migrate=true",
        "spring.flyway.user=" + shop.user,
        "spring.flyway.password=${spring.datasource.password}");
  }

  @Test
  void reachesOnlyTheDatabaseOfTheOption() {
    Map<String, Object> variables =
        Map.of(
            "SPRING_DATASOURCE_URL",
            shop.url,
            "SPRING_FLYWAY_URL",
            shop.url,
            "SPRING_DATASOURCE_HIKARI_JDBCURL",
            shop.url);

    assertThat(drill(variables, "--spring.datasource.url=" + copy).exitingWith(4))
        .contains("All encrypted columns are empty", "Database: " + shop.user)
        .contains(variables.keySet().stream().map("instead of the variable "::concat).toList());
    assertThat(List.of(shop.url, copy)).filteredOn(this::isMigrated).containsExactly(copy);
    assertThat(drill(variables, "--spring.datasource.url=" + copy + "_absent").exitingWith(1))
        .contains("does not exist on its server", "keep your other backup files")
        .doesNotContain("of the deployed application");
  }

  @Test
  void takesTheAddressOnlyFromAnOptionAndOtherwiseDoesNotConnect(CapturedOutput log) {
    int logged = log.getAll().length();

    assertThat(
            drill(Map.of("SPRING_DATASOURCE_URL", shop.url), "--logging.level.root=info")
                .exitingWith(2))
        .contains("variable SPRING_DATASOURCE_URL", "add --spring.datasource.url=COPY.");
    assertThat(log.getAll().substring(logged)).doesNotContain("HikariPool", "flyway");
    assertThat(List.of(shop.url, copy)).noneMatch(this::isMigrated);

    assertThat(
            drill(Map.of("COPY_URL", shop.url), "--spring.datasource.url=${COPY_URL}")
                .exitingWith(0))
        .doesNotContain("Note: ");
    assertThat(List.of(shop.url, copy)).filteredOn(this::isMigrated).containsExactly(shop.url);
  }

  private boolean isMigrated(String url) {
    return JdbcClient.create(new DriverManagerDataSource(url, shop.user, ShopWithBackups.PASSWORD))
        .sql("select to_regclass('pending') is not null")
        .query(Boolean.class)
        .single();
  }

  private ActionRun drill(Map<String, Object> variables, String... options) {
    StandardEnvironment environment = new StandardEnvironment();
    String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
    environment
        .getPropertySources()
        .replace(name, new SystemEnvironmentPropertySource(name, variables));
    List<String> arguments = new ArrayList<>(List.of(options));
    arguments.add("--latchkey.action=drill");
    arguments.add("--latchkey.backup-file=" + file.file());
    arguments.add("--latchkey.private-key=" + shop.home.resolve("offline.json"));
    return ActionRun.of(shop.application().environment(environment), arguments);
  }
}
