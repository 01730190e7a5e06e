package dev.latchkey.clouds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.sealed.internal.MasterKey;
import dev.latchkey.test.internal.database.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Keysets are in PostgreSQL under a master key, and its password is in the vendor's service. */
@Tag("thorough")
@ExtendWith(OutputCaptureExtension.class)
class CloudSecretsIntegrationTests {

  private static final String SECRET = "db-password";

  private final MasterKey key = MasterKey.generate();

  @AutoClose private final PostgresServer database = PostgresServer.start();

  @TempDir Path directory;

  @Test
  void followsKeyVaultWhichAlsoListsTheMasterKey(CapturedOutput log) throws Exception {
    KeyVaultStub.secrets.put("latchkey-master-key", key.text());

    followsThePassword(
        "azure",
        KeyVaultStub.secrets,
        new SpringApplicationBuilder(Shop.class, KeyVaultSecrets.class)
            .properties(
                "spring.cloud.azure.keyvault.secret.endpoint=" + KeyVaultStub.ENDPOINT,
                "spring.cloud.azure.keyvault.secret.property-sources[0].endpoint="
                    + KeyVaultStub.ENDPOINT));

    assertThat(log).contains("latchkey.master.key is ignored").doesNotContain(key.text(), "canary");
  }

  @Test
  void followsSecretManager(CapturedOutput log) throws Exception {
    try (SecretManagerStub google = new SecretManagerStub()) {
      followsThePassword(
          "google",
          google.secrets,
          new SpringApplicationBuilder(Shop.class, GoogleSecrets.class)
              .initializers(
                  context ->
                      context.getBeanFactory().registerSingleton("template", google.template())));
    }

    assertThat(log).doesNotContain(key.text(), "canary");
  }

  private void followsThePassword(
      String prefix, Map<String, String> secrets, SpringApplicationBuilder application)
      throws Exception {
    database.execute("CREATE ROLE shop SUPERUSER LOGIN PASSWORD 'canary0'");
    secrets.put(SECRET, "canary0");
    try (ConfigurableApplicationContext context = start(prefix, application)) {
      HikariDataSource pool = context.getBean(HikariDataSource.class);
      for (String password : List.of("canary1", "canary2", "canary3")) {
        database.execute("ALTER ROLE shop PASSWORD '%s'".formatted(password));
        secrets.put(SECRET, password);
        assertLogsInAgain(pool);
      }
      assertThatThrownBy(() -> database.connect("shop", "canary2"))
          .hasMessageContaining("password authentication failed");

      secrets.remove(SECRET);

      ProblemList problems = context.getBean(ProblemList.class);
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () ->
                  assertThat(problems.current())
                      .map(Problem::asText)
                      .anyMatch(it -> it.contains(SECRET)));
      assertLogsInAgain(pool);
    }
  }

  /** A login that was under way with the old password can join the pool after an eviction. */
  private static void assertLogsInAgain(HikariDataSource pool) {
    JdbcTemplate jdbc = new JdbcTemplate(pool);
    OffsetDateTime now = OffsetDateTime.now(ZoneOffset.UTC);
    String isNew = "select backend_start > ? from pg_stat_activity where pid = pg_backend_pid()";
    await()
        .untilAsserted(
            () -> {
              pool.getHikariPoolMXBean().softEvictConnections();
              assertThat(jdbc.queryForObject(isNew, Boolean.class, now)).isTrue();
            });
    assertThat(jdbc.queryForList("select name from latchkey_keysets", String.class))
        .contains("shop/orders");
  }

  private ConfigurableApplicationContext start(String prefix, SpringApplicationBuilder application)
      throws IOException {
    return application
        .web(WebApplicationType.NONE)
        .profiles("prod")
        .run(
            // with a credential of its own, Azure's starter does not look for the machine's
            "--spring.cloud.azure.credential.client-id=dummy",
            "--spring.cloud.azure.credential.client-secret=dummy",
            "--spring.cloud.azure.profile.tenant-id=dummy",
            "--spring.cloud.azure.profile.environment.active-directory-endpoint="
                + KeyVaultStub.ENDPOINT,
            "--spring.application.name=shop",
            "--spring.datasource.url=" + database.url(),
            "--spring.datasource.username=shop",
            "--latchkey.store.type=jdbc",
            "--latchkey.store.jdbc.initialize-schema=always",
            "--latchkey.kms.type=master-key",
            "--latchkey.master-key-file=" + Files.writeString(directory.resolve("key"), key.text()),
            "--latchkey.keysets.orders.template=AES256_GCM",
            "--latchkey.refresh.interval=1s",
            "--latchkey.secrets.db.reference=%s@%s".formatted(prefix, SECRET),
            "--latchkey.datasource.secret=db",
            "--latchkey.datasource.password-field=");
  }

  @EnableAutoConfiguration
  static class Shop {}
}
