package dev.latchkey.vault.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import dev.latchkey.check.internal.ConfiguredPolicies;
import dev.latchkey.env.internal.text.SecretLookupException;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.database.DatabaseSecrets;
import dev.latchkey.test.internal.database.PostgresServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;

/** A new application meets its missing policy once. */
@ExtendWith(OutputCaptureExtension.class)
class MissingPermissionsIntegrationTests {

  private static final Pattern RULE = Pattern.compile("(?m)^  (path \".*})( # missing)?$");

  private final BaoServer server = BaoServer.shared();
  private final String kv = server.mountKv(2);
  private final String transit = server.newName("transit");

  @Test
  void startsWithThePolicyThatTheFirstDenialShows(CapturedOutput output) {
    server.post("sys/mounts/" + transit, Map.of("type", "transit"));
    for (String path : List.of("db", "mail", "payments")) {
      server.post(kv + "/data/" + path, Map.of("data", Map.of("password", "x")));
    }
    String role =
        DatabaseSecrets.mountIn("", server, PostgresServer.shared())
            .role(Duration.ofMinutes(1), Duration.ofHours(1));
    String granted = "path \"%s/data/db\" { capabilities = [\"read\"] }".formatted(kv);

    assertThatException().isThrownBy(() -> start(granted, role));

    String action = output.toString().substring(output.toString().lastIndexOf("Action:"));
    List<String> marked =
        RULE.matcher(action)
            .results()
            .filter(rule -> rule.group(2) != null)
            .map(rule -> rule.group(1))
            .toList();
    assertThat(action.lastIndexOf("# missing")).isLessThan(action.indexOf(granted));
    assertThat(marked)
        .doesNotHaveDuplicates()
        .doesNotContain(granted)
        .anyMatch(rule -> rule.contains("/data/mail"))
        .anyMatch(rule -> rule.contains("/metadata/payments"))
        .anyMatch(rule -> rule.contains(role))
        .anyMatch(rule -> rule.contains("sys/leases/revoke"))
        .anyMatch(rule -> rule.contains("/data/latchkey/shop/orders\""))
        .anyMatch(rule -> rule.contains(transit + "/encrypt/"));
    start(granted + "\n" + String.join("\n", marked), role).close();
  }

  @Test
  void leavesAPathOutOfThePolicyWhenABeanOnlyAskedForItAndWasDenied() {
    server.post(kv + "/data/db", Map.of("data", Map.of("password", "x")));
    String policy = "path \"%s/data/%s\" { capabilities = [\"read\"] }";
    String granted = policy.formatted(kv, "db") + "\n" + policy.formatted(kv, "absent");
    List<String> actions = new ArrayList<>();
    ApplicationContextInitializer<GenericApplicationContext> asking =
        context ->
            context.registerBean(
                "asking",
                Object.class,
                () -> {
                  for (String path : List.of("db#password", "absent#x:none", "other#x")) {
                    try {
                      context
                          .getEnvironment()
                          .resolvePlaceholders("${vault@%s/%s}".formatted(kv, path));
                    } catch (SecretLookupException denied) {
                      actions.add(denied.failures().get(0).cause().action());
                    }
                  }
                  return new Object();
                });

    try (ConfigurableApplicationContext context =
        new SpringApplicationBuilder(Application.class)
            .web(WebApplicationType.NONE)
            .initializers(asking)
            .run(
                "--spring.application.name=shop",
                "--latchkey.owner=shop",
                "--latchkey.vault.uri=" + server.uri(),
                "--latchkey.vault.token=" + server.token(server.policy(granted)))) {
      assertThat(actions).singleElement().asString().contains(policy.formatted(kv, "other"));
      assertThat(ConfiguredPolicies.of("application", context.getEnvironment()))
          .contains(kv + "/data/db", kv + "/data/absent")
          .doesNotContain("/other");
    }
  }

  private ConfigurableApplicationContext start(String policy, String role) {
    return new SpringApplicationBuilder(Application.class)
        .web(WebApplicationType.NONE)
        .run(
            Stream.of(
                    "spring.application.name=shop",
                    "latchkey.owner=shop",
                    "latchkey.vault.uri=" + server.uri(),
                    "latchkey.vault.token=" + server.token(server.policy(policy)),
                    "latchkey.store.vault.mount=" + kv,
                    "latchkey.store.vault.transit-mount=" + transit,
                    "latchkey.keysets.orders.template=AES256_GCM",
                    "latchkey.secrets.payments.reference=vault@" + kv + "/payments",
                    "app.db=${vault@" + kv + "/db#password}",
                    "app.mail=${vault@" + kv + "/mail#password}",
                    "app.user=${vault@" + role + "#username}")
                .map(each -> "--" + each)
                .toArray(String[]::new));
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {}
}
