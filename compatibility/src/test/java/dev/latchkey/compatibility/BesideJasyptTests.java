package dev.latchkey.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

import dev.latchkey.compatibility.Twin.Jasypt;
import dev.latchkey.compatibility.Twin.Secrets;
import dev.latchkey.env.internal.PropertyLookups;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.actuate.context.properties.ConfigurationPropertiesReportEndpoint;
import org.springframework.boot.actuate.env.EnvironmentEndpoint;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.json.JsonMapper;

/** Latchkey still sees its lookups after jasypt has wrapped every property source. */
@ExtendWith(OutputCaptureExtension.class)
final class BesideJasyptTests {

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void listsAndMasksAllLookups(boolean follows, @TempDir Path directory, CapturedOutput output) {
    Twin twin = new Twin(directory, Secrets.REFERENCES, Jasypt.WRAPPERS);
    twin.secret("app.key", "canary")
        .secret("app.stored", twin.encrypted("canary2"))
        .secret("app.hidden", "the same")
        .variable("APP_HIDDEN", twin.encrypted("the same"))
        .imported("pin", "canary3")
        .lines(
            "latchkey.enabled=${ENABLED:true}",
            "latchkey.store.type=file",
            "spring.profiles.active=prod",
            "latchkey.lookups.follow=" + follows,
            "jasypt.encryptor.sanitize-actuator=false", // only Latchkey masks
            "spring.jmx.enabled=true",
            "management.endpoints.jmx.exposure.include=env,configprops",
            "management.endpoint.env.show-values=always",
            "management.endpoint.configprops.show-values=always",
            "app.copy=${imported.pin}",
            "app.optional=${vault@secret/missing#optional:none}",
            "app.overridden=${vault@secret/missing#key}",
            "#---",
            "app.overridden=" + twin.encrypted("shown"));

    try (ConfigurableApplicationContext context = twin.start(Application.class)) {
      assertThat(context.getBean(Settings.class))
          .isEqualTo(new Settings("canary", "canary2", "canary3", "none", "shown"));
      await().untilAsserted(() -> assertThat(output).contains("Comparison: equal"));
      assertListedAndMasked(context);

      context.getBean(ContextRefresher.class).refreshEnvironment();
      assertListedAndMasked(context);
    }
    assertThat(output).doesNotContain("canary");
  }

  @Test
  void failsWhenASecretThatIsUsedIsMissing(@TempDir Path directory) {
    assertThatException()
        .isThrownBy(
            () ->
                new Twin(directory, Secrets.REFERENCES, Jasypt.WRAPPERS)
                    .lines("app.key=${vault@secret/missing#first:${vault@secret/missing#second}}")
                    .start(Needy.class))
        .withStackTraceContaining("vault@secret/missing#second");
  }

  private static void assertListedAndMasked(ConfigurableApplicationContext context) {
    assertThat(context.getBean(PropertyLookups.class).status())
        .map(each -> each.property())
        .contains("imported.*", "app.key", "app.stored", "jasypt.encryptor.password")
        .doesNotContain("app.overridden");
    assertThat(
            JsonMapper.shared()
                .writeValueAsString(
                    Map.of(
                        "env", context.getBean(EnvironmentEndpoint.class).environment(null),
                        "beans",
                            context
                                .getBean(ConfigurationPropertiesReportEndpoint.class)
                                .configurationPropertiesWithPrefix("app"))))
        .contains("imported.pin", "\"overridden\":\"shown\"")
        .doesNotContain("canary");
  }

  @ConfigurationProperties("app")
  record Settings(String key, String stored, String copy, String optional, String overridden) {}

  record Needy(@Value("${app.key}") String key) {}

  @EnableAutoConfiguration
  @EnableConfigurationProperties(Settings.class)
  static class Application {}
}
