package dev.latchkey.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.actuate.RotationEndpointWebExtension.Refusal;
import dev.latchkey.actuate.internal.RotationHealthIndicator;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.store.Backend;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** The endpoint and the health of an application that has only secrets. */
class WithoutKeysetsTests {

  private static final String PROBLEM = "Replace the token";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--app.password=${vault@secret/db#password}",
        "--latchkey.secrets.db.reference=vault@secret/db",
        "--latchkey.secrets.db.reference=own@db"
      })
  void showsWhatTheSourceNeeds(String property) {
    try (ConfigurableApplicationContext context = start(property)) {
      RotationEndpoint endpoint = context.getBean(RotationEndpoint.class);
      endpoint.perform("db", "rotate", null, null);

      assertThat(context.getBean(RotationHealthIndicator.class).health().getDetails())
          .containsEntry("storeProblem", PROBLEM);
      assertThat(endpoint.rotation().status()).isEqualTo("attention");
      assertThat(endpoint.rotation().attention()).containsExactly(PROBLEM);
    }
  }

  @Test
  void saysThatThereAreNoNames() {
    try (ConfigurableApplicationContext context = start("--app.password=${own@db#password}")) {
      Refusal refusal =
          (Refusal) context.getBean(RotationEndpointWebExtension.class).named("db").getBody();

      assertThat(refusal.fix())
          .startsWith("The application has no keysets and no rotating secrets.");
    }
  }

  private static ConfigurableApplicationContext start(String property) {
    Backend backend =
        new Backend(
            "memory",
            false,
            new MemoryKeysetStore(Clock.systemUTC()),
            new MemoryKeyEncryptionKeys(),
            new Source("vault"));
    return new SpringApplicationBuilder(Application.class)
        .web(WebApplicationType.NONE)
        .addBootstrapRegistryInitializer(
            registry -> {
              registry.register(Backend.class, context -> backend);
              registry.register(SecretSource.class, context -> new Source("own"));
            })
        .run(property, "--management.endpoints.web.exposure.include=rotation");
  }

  private record Source(String prefix) implements SecretSource {

    @Override
    public String description() {
      return prefix;
    }

    @Override
    public Optional<SecretValue> read(String path, @Nullable String version) {
      return Optional.of(SecretValue.ofText(path, "{\"password\": \"canary\"}", Instant.EPOCH));
    }

    @Override
    public Optional<String> problem() {
      return Optional.of(PROBLEM);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {}
}
