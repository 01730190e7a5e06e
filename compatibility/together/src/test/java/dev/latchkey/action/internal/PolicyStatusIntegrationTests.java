package dev.latchkey.action.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.check.internal.ConfiguredPolicies;
import dev.latchkey.test.BaoServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

/** The jar's status with a login whose policy has lost lines. */
final class PolicyStatusIntegrationTests {

  private final BaoServer vault = BaoServer.shared();
  private final Deployment shop = new Deployment(vault);
  private String policy = "";

  @BeforeEach
  void deploy() {
    try (ConfigurableApplicationContext instance = shop.start()) {
      policy = ConfiguredPolicies.of("application", instance.getEnvironment());
    }
  }

  @Test
  void failsIfTheLoginMayWriteAKeysetButCannotWrapIt() {
    assertThat(statusWith(policy)).contains("shop: ok\n", "[exit code 0]");
    assertThat(statusWith(policy.replaceAll(".*/encrypt/.*users.*\n", "")))
        .containsSubsequence(
            "shop: 1 warning", "/encrypt/latchkey.shop.users", "(cannot-wrap)", "[exit code 4]");
  }

  @Test
  @Tag("thorough")
  void onlyNamesTheLinesThatAnotherLoginLacks() {
    String reading =
        policy
            .replaceAll(".*/encrypt/.*\n", "")
            .replaceAll("(/data/latchkey/.*)\\[.*]", "$1[\"read\"]");
    assertThat(statusWith(reading))
        .containsSubsequence("incomplete policy", "/encrypt/", "KEYSET", "[exit code 0]");
    assertThat(statusWith(policy + "path \"sys/capabilities-self\" { capabilities = [\"deny\"] }"))
        .contains("shop: ok\n", "[exit code 0]");
  }

  private String statusWith(String rules) {
    shop.properties.put("latchkey.vault.token", vault.token(vault.policy(rules)));
    return shop.jar("action=status");
  }
}
