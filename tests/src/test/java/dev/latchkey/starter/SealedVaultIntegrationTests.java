package dev.latchkey.starter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.actuate.internal.AttentionMetrics;
import dev.latchkey.actuate.internal.RotationHealthIndicator;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationEndpointAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationHealthAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationMetricsAutoConfiguration;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.ShownProblems;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

class SealedVaultIntegrationTests {

  @Test
  void isOneItemOfAttention() {
    try (BaoServer server = BaoServer.start()) {
      server.post("sys/mounts/transit", Map.of("type", "transit"));
      server.post("secret/data/payments", Map.of("data", Map.of("key", "canary")));
      try (ConfigurableApplicationContext application = start(server)) {
        RotationEndpoint endpoint = application.getBean(RotationEndpoint.class);
        ShownProblems shown =
            new ShownProblems(
                () -> endpoint.rotation().attention(),
                application.getBean(RotationHealthIndicator.class),
                ShownProblems.registryOf(application.getBean(AttentionMetrics.class)));
        endpoint.perform("payments", "rotate", null, null);
        assertThat(shown.attention()).isEmpty();

        server.seal();

        Awaitility.await()
            .atMost(Duration.ofSeconds(60))
            .untilAsserted(
                () ->
                    assertThat(shown.attention())
                        .singleElement()
                        .asString()
                        .containsOnlyOnce("is unavailable: sealed")
                        .contains("vault operator unseal", "orders", "receipts", "payments"));
      }
    }
  }

  private static ConfigurableApplicationContext start(BaoServer server) {
    return new SpringApplicationBuilder(Application.class)
        .web(WebApplicationType.NONE)
        .properties(
            "spring.application.name=shop",
            "management.endpoints.web.exposure.include=rotation",
            "latchkey.vault.uri=" + server.uri(),
            "latchkey.vault.token=" + server.rootToken(),
            "latchkey.refresh.interval=1s",
            "latchkey.keysets.orders.template=AES256_GCM",
            "latchkey.keysets.receipts.template=ED25519",
            "latchkey.secrets.payments.reference=vault@secret/payments",
            "latchkey.lookups.follow=true",
            "app.key=${vault@secret/payments#key}")
        .run();
  }

  @ImportAutoConfiguration({
    EndpointAutoConfiguration.class,
    KeysetAutoConfiguration.class,
    RotatingSecretAutoConfiguration.class,
    RotationEndpointAutoConfiguration.class,
    RotationHealthAutoConfiguration.class,
    RotationMetricsAutoConfiguration.class
  })
  static class Application {}
}
