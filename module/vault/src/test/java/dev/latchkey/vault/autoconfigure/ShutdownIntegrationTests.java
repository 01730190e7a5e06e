package dev.latchkey.vault.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.LatchkeyException;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.ClientThreads;
import dev.latchkey.test.internal.RecordingProxy;
import dev.latchkey.test.internal.database.DatabaseSecrets;
import dev.latchkey.test.internal.database.PostgresServer;
import dev.latchkey.vault.internal.client.VaultConnection;
import dev.latchkey.vault.internal.client.VaultTestConnection;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.context.event.ApplicationContextInitializedEvent;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;

/** However an application ends, it revokes its leases and its token, and then leaves no thread. */
@ExtendWith(OutputCaptureExtension.class)
final class ShutdownIntegrationTests {

  private final BaoServer server = BaoServer.shared();
  private final DatabaseSecrets engine = DatabaseSecrets.mount(server, PostgresServer.shared());
  private final String path = engine.role(Duration.ofHours(1), Duration.ofHours(1));
  private final RecordingProxy proxy = RecordingProxy.before(server);
  private final ClientThreads threads = ClientThreads.fromNowOn();

  @AfterEach
  void closeProxy() {
    proxy.close();
  }

  @Test
  void revokesAndEndsItsThreadWhenTheApplicationStops(CapturedOutput output) {
    try (ConfigurableApplicationContext context = application().run()) {
      assertThat(context.getEnvironment().getProperty("app.user")).startsWith("v-");
      assertThat(engine.leases(path)).hasSize(1);
      assertThat(threads.running()).hasSize(1);
    }

    assertThatNothingRemains(output);
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        ApplicationEnvironmentPreparedEvent.class,
        ApplicationContextInitializedEvent.class,
        ApplicationPreparedEvent.class,
        ContextRefreshedEvent.class,
        ApplicationStartedEvent.class,
        ApplicationReadyEvent.class
      })
  void revokesAndEndsItsThreadWhenStartupFails(Class<?> failingAt, CapturedOutput output) {
    SpringApplication application = application();
    application.addListeners(
        event -> {
          if (event instanceof ApplicationEnvironmentPreparedEvent prepared) {
            prepared.getEnvironment().getRequiredProperty("app.user");
          }
          if (failingAt.isInstance(event)) {
            throw new IllegalStateException("A fault of the application");
          }
        });

    assertThatException().isThrownBy(application::run).withMessage("A fault of the application");

    assertThatNothingRemains(output);
  }

  @Test
  void endsItsThreadWhenTheLoginCannotBeCreated() {
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(
            () ->
                VaultConnection.to(
                    VaultTestConnection.settings(server.uri()),
                    _ -> {
                      assertThat(threads.running()).hasSize(1);
                      throw new LatchkeyException("No role is set", "Set a role.");
                    }));

    threads.awaitTheirEnd();
  }

  @Test
  void endsTheThreadOfAProbe() {
    assertThat(VaultConnection.probe(VaultTestConnection.settings(server.uri()))).isEqualTo(200);

    threads.awaitTheirEnd();
  }

  private void assertThatNothingRemains(CapturedOutput output) {
    assertThat(proxy.requests())
        .filteredOn(request -> request.contains("revoke"))
        .satisfiesExactly(
            first -> assertThat(first).contains("/v1/sys/leases/revoke"),
            last -> assertThat(last).isEqualTo("POST /v1/auth/token/revoke-self"));
    assertThat(engine.leases(path)).isEmpty();
    assertThat(output).doesNotContain("Could not revoke");
    threads.awaitTheirEnd();
  }

  private SpringApplication application() {
    VaultTestConnection.AppRole role =
        VaultTestConnection.appRole(server, "path \"*\" { capabilities = [\"read\", \"update\"] }");
    SpringApplication application = new SpringApplication(Object.class);
    application.setWebApplicationType(WebApplicationType.NONE);
    application.setBannerMode(Banner.Mode.OFF);
    application.setDefaultProperties(
        Map.of(
            "latchkey.vault.uri", proxy.uri().toString(),
            "latchkey.vault.authentication", "approle",
            "latchkey.vault.app-role.role-id", role.roleId(),
            "latchkey.vault.app-role.secret-id", role.secretId(),
            "app.user", "${vault@%s#username}".formatted(path)));
    return application;
  }
}
