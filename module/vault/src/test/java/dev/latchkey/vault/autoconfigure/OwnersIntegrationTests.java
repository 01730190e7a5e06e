package dev.latchkey.vault.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.check.internal.ConfiguredPolicies;
import dev.latchkey.test.BaoServer;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.mock.env.MockEnvironment;

/** Applications on Vault whose owner is their name. */
final class OwnersIntegrationTests {

  private static final String OWNER = "latchkey.owner=shop";

  private final BaoServer server = BaoServer.shared();

  private final String[] shop = {
    "spring.application.name=shop",
    "latchkey.vault.uri=" + server.uri(),
    "latchkey.store.vault.mount=" + server.mountKv(2),
    "latchkey.store.vault.transit-mount=" + server.mountTransit(),
    "latchkey.keysets.orders.template=AES256_GCM"
  };

  @Test
  void needsAnOwnerOnlyForItsFirstKeysetWithThePrintedPolicy() {
    fails(withPrintedPolicy(), "Keyset orders is not created without latchkey.owner");

    starts(withPrintedPolicy(OWNER));
    starts(withPrintedPolicy("latchkey.keysets.added.template=AES256_GCM"));
    fails(withPrintedPolicy("spring.application.name=shop-api"), "without latchkey.owner");
  }

  @Test
  void namesTheEarlierOwnerWhenItMayListTheStore() {
    ApplicationContextRunner developer = application(server.rootToken());

    starts(developer);
    fails(developer.withPropertyValues("spring.application.name=shop-api"), "its keys for 'shop'");
  }

  @Test
  void opensTheKeysOfProductionInStagingOnlyWithAnOwner() {
    starts(withPrintedPolicy(OWNER));

    starts(withPrintedPolicy("spring.profiles.active=prod"));
    fails(withPrintedPolicy("spring.profiles.active=staging"), "'staging' would share its keys");
    starts(withPrintedPolicy("spring.profiles.active=staging", OWNER));
    starts(withPrintedPolicy("spring.profiles.active=staging", OWNER + "-staging"));
  }

  private ApplicationContextRunner withPrintedPolicy(String... properties) {
    MockEnvironment environment = new MockEnvironment();
    TestPropertyValues.of(shop).and(properties).applyTo(environment);
    String policy = server.policy(ConfiguredPolicies.of("application", environment));
    return application(server.token(policy)).withPropertyValues(properties);
  }

  private ApplicationContextRunner application(String token) {
    return new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(KeysetAutoConfiguration.class))
        .withPropertyValues(shop)
        .withPropertyValues("latchkey.vault.token=" + token);
  }

  private static void starts(ApplicationContextRunner application) {
    application.run(context -> assertThat(context).hasNotFailed());
  }

  private static void fails(ApplicationContextRunner application, String message) {
    application.run(
        context -> assertThat(context).getFailure().rootCause().hasMessageContaining(message));
  }
}
