package dev.latchkey.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.test.BaoServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** A Transit key that is deleted and created again repeats its versions, but opens nothing. */
class RecreatedTransitKeyIntegrationTests {

  private final BaoServer server = BaoServer.shared();
  private final String kv = server.mountKv(2);
  private final String transit = server.mountTransit();
  private final String key = transit + "/keys/latchkey.shop.orders";

  @ParameterizedTest
  @ValueSource(strings = {"read", "deny"})
  void startsAgainAfterARunningInstanceRewrapped(String capabilityOnKey) {
    server.post(key, Map.of());
    String token = token(capabilityOnKey);
    try (ConfigurableApplicationContext running = start(token)) {
      refreshInAnHour(running);
      refreshInAnHour(running);
      assertThat(status(running).generation()).isEqualTo(1);

      for (long generation : List.of(2L, 3L)) {
        // repeated because Vault reports whole seconds
        await()
            .until(
                () -> {
                  recreateKey();
                  refreshInAnHour(running);
                  return status(running).generation() == generation;
                });
        assertThat(status(running).wrapping().isCurrent()).isTrue();
      }

      try (ConfigurableApplicationContext restarted = start(token)) {
        assertThat(status(restarted).metadata().active().id())
            .isEqualTo(status(running).metadata().active().id());
      }
    }
  }

  @Test
  void isCurrentOnceAnOperatorHasRewrapped() {
    server.post(key, Map.of());
    try (ConfigurableApplicationContext running = start(token("deny"))) {
      recreateKey();

      running
          .getBean(RotationService.class)
          .find("orders")
          .orElseThrow()
          .perform(KeyAction.REWRAP, null, false, "unknown");

      assertThat(status(running).wrapping().isCurrent()).isTrue();
    }
  }

  private String token(String capabilityOnKey) {
    String rules =
        """
        path "%s/*" { capabilities = ["create", "read", "update"] }
        path "%s/*" { capabilities = ["update"] }
        path "%s" { capabilities = ["%s"] }
        """
            .formatted(kv, transit, key, capabilityOnKey);
    return server.token(server.policy(rules), "default");
  }

  private void recreateKey() {
    server.post(key + "/config", Map.of("deletion_allowed", true));
    server.delete(key);
    server.post(key, Map.of());
  }

  private static void refreshInAnHour(ConfigurableApplicationContext instance) {
    instance.getBean(ApplicationTime.class).advance(Duration.ofHours(1));
    instance.getBean(RotationService.class).refresh();
  }

  private static KeysetStatus status(ConfigurableApplicationContext instance) {
    return instance.getBean(RotationService.class).keyset("orders").orElseThrow();
  }

  private ConfigurableApplicationContext start(String token) {
    return new SpringApplicationBuilder(Application.class)
        .web(WebApplicationType.NONE)
        .run(
            "--spring.application.name=shop",
            "--latchkey.owner=shop",
            "--latchkey.vault.uri=" + server.uri(),
            "--latchkey.vault.token=" + token,
            "--latchkey.store.vault.mount=" + kv,
            "--latchkey.store.vault.transit-mount=" + transit,
            "--latchkey.keysets.orders.template=AES256_GCM",
            "--latchkey.refresh.interval=10d");
  }

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration(KeysetAutoConfiguration.class)
  static class Application {}
}
