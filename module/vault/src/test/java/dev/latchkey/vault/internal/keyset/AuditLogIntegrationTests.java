package dev.latchkey.vault.internal.keyset;

import static dev.latchkey.vault.internal.keyset.VaultInstance.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.OperatorNeededException;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.data.ReferenceSource;
import dev.latchkey.store.Backend;
import dev.latchkey.store.StorePolicies;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.RecordingProxy;
import dev.latchkey.vault.internal.policy.Policies;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/** Security teams alert on requests that Vault denies. */
final class AuditLogIntegrationTests {

  private final BaoServer server = BaoServer.shared();
  private final RecordingProxy proxy = RecordingProxy.before(server);
  private final String mount = server.mountKv(2);
  private final String transit = server.mountTransit();
  private final String printed =
      new Policies(
              mount,
              "latchkey",
              transit,
              List.of(new StorePolicies.Keyset(ORDERS, KeysetAccess.OWN, false, true)),
              List.of(),
              null)
          .application();

  @AfterEach
  void close() {
    proxy.close();
  }

  @Test
  void sendsNothingThatThePrintedPolicyDenies() {
    application(server.policy(printed))
        .run(
            context -> {
              KeysetOwner orders = work(context);
              Backend backend = context.getBean(Backend.class);
              KeyEncryptionKeys keys = backend.keyEncryptionKeys();
              byte[] wrapped = keys.forKeyset(ORDERS).encrypt(new byte[1], new byte[1]);

              assertThatExceptionOfType(OperatorNeededException.class)
                  .isThrownBy(() -> backend.keysets().erase(ORDERS, orders.status().generation()));
              assertThatExceptionOfType(OperatorNeededException.class)
                  .isThrownBy(() -> keys.fence(ORDERS, wrapped));

              assertThat(orders.status().problem()).isNull();
              assertThat(proxy.requests())
                  .anyMatch(each -> each.matches("POST .*orders.usage"))
                  .anyMatch(each -> each.matches("POST .*orders.references"));
              assertThat(proxy.denied()).isEmpty();
            });
  }

  @Test
  void repeatsNothingThatAnOlderPolicyDeniesAndNoticesTheNewOneImmediately() {
    String policy = server.policy(printed.replaceAll(".*(\\.references|metadata/).*\n", ""));
    application(policy)
        .run(
            context -> {
              KeysetOwner orders = work(context);

              assertThat(proxy.denied()).isNotEmpty().doesNotHaveDuplicates();
              assertThat(orders.status().dataProblems()).anyMatch(text -> text.contains("denied"));

              server.post("sys/policies/acl/" + policy, Map.of("policy", printed));
              orders.perform(KeyAction.ROTATE, null, true, "a test");
              orders.refresh();

              assertThat(orders.status().dataProblems()).noneMatch(text -> text.contains("denied"));
              assertThat(context.getBean(Backend.class).keysets().versions("shop")).isPresent();
            });
  }

  private ApplicationContextRunner application(String policy) {
    return new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(KeysetAutoConfiguration.class))
        .withPropertyValues(
            "spring.application.name=shop",
            "latchkey.owner=shop",
            "latchkey.vault.uri=" + proxy.uri(),
            "latchkey.vault.token=" + server.token(policy),
            "latchkey.store.vault.mount=" + mount,
            "latchkey.store.vault.transit-mount=" + transit,
            "latchkey.keysets.orders.template=AES256_GCM");
  }

  private static KeysetOwner work(ApplicationContext context) {
    RotationService rotation = context.getBean(RotationService.class);
    KeysetOwner orders = rotation.owned("orders").orElseThrow();
    orders.data().add(ReferenceSource.ofBean("orders", (keyset, key) -> 0));
    for (int round = 0; round < 3; round++) {
      orders.usage().share();
      orders.perform(KeyAction.ROTATE, null, true, "a test");
      rotation.refresh();
    }
    return orders;
  }
}
