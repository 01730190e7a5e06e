package dev.latchkey.starter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.actuate.RotationEndpointWebExtension;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationEndpointAutoConfiguration;
import dev.latchkey.test.BaoServer;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/** An application that only looks up secrets in Vault. */
class WithoutKeysetsIntegrationTests {

  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  EndpointAutoConfiguration.class,
                  KeysetAutoConfiguration.class,
                  RotatingSecretAutoConfiguration.class,
                  RotationEndpointAutoConfiguration.class))
          .withPropertyValues(
              "management.endpoints.web.exposure.include=rotation",
              "latchkey.vault.uri=" + BaoServer.shared().uri(),
              "latchkey.vault.token=" + BaoServer.shared().rootToken());

  @BeforeAll
  static void writeSecrets() {
    BaoServer server = BaoServer.shared();
    server.post("sys/mounts/lookups/v1", Map.of("type", "kv"));
    server.post("lookups/v1/mail", Map.of("password", "canary"));
    server.post("lookups/v1/later", Map.of("password", "canary"));
  }

  @Test
  void showsThePolicyForTheMountThatTheServerReported() {
    application
        .withPropertyValues("app.password=${vault@lookups/v1/mail#password}")
        .run(
            context ->
                assertThat(policy(context))
                    .contains("path \"lookups/v1/mail\"")
                    .doesNotContain("/data/"));
  }

  @Test
  void showsWhatOnlyAnAnnotationLookedUpDuringStartup() {
    application
        .withBean(Mail.class)
        .run(
            context -> {
              assertThat(policy(context)).contains("path \"lookups/v1/mail\"");

              context.getEnvironment().resolvePlaceholders("${vault@lookups/v1/later#password}");

              assertThat(context.getBean(RotationEndpoint.class).rotation().lookups())
                  .extracting(RotationDescriptor.Lookup::reference)
                  .containsExactly("vault@lookups/v1/mail#password");
            });
  }

  private static String policy(ApplicationContext context) {
    return context
        .getBean(RotationEndpointWebExtension.class)
        .policy("policies", "application")
        .getBody();
  }

  static class Mail {

    @Value("${vault@lookups/v1/mail#password}")
    String password;
  }
}
