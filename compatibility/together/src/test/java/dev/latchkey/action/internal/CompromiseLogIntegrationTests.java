package dev.latchkey.action.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.test.BaoCluster;
import dev.latchkey.test.BaoServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

/** Follows a compromise of both keysets, and a restore of Vault to a time before it. */
@Tag("thorough") // waits for real propagation
@ExtendWith(OutputCaptureExtension.class)
final class CompromiseLogIntegrationTests {

  @Test
  void warnsOnceOfEachProblemAndAgreesWithTheJarAfterARestore(CapturedOutput log) {
    try (BaoCluster cluster = BaoCluster.ofOne()) {
      BaoServer vault = cluster.active();
      Deployment shop = new Deployment(vault);
      shop.properties.put("latchkey.refresh.interval", "300ms");
      shop.properties.put("latchkey.keysets.users.rotation.emergency-propagation", "2s");
      shop.properties.put("latchkey.keysets.emails.rotation.emergency-propagation", "2s");
      try (ConfigurableApplicationContext instance = shop.start()) {
        List<KeysetOwner> keysets =
            Stream.of("users", "emails")
                .map(it -> instance.getBean(RotationService.class).owned(it).orElseThrow())
                .toList();
        byte[] snapshot = cluster.snapshot();
        int start = log.getOut().length();

        keysets.forEach(it -> it.perform(KeyAction.COMPROMISE, null, false, "ann"));

        awaitForBoth(instance, "old-documents", "compromised-key-kept");
        assertThat(log.getOut().substring(start).lines().filter(it -> it.contains(" WARN ")))
            .hasSizeBetween(4, 8)
            .noneMatch(it -> it.contains("action=reencrypt") || it.contains("force"));
        for (KeysetOwner each : keysets) {
          String key = "%s/keys/latchkey.shop.%s".formatted(shop.transit, each.name());
          vault.post(key + "/rotate", Map.of());
          await().until(() -> each.status().closingCommands().size() == 1);
          vault.post(key + "/config", Map.of("min_decryption_version", 2));
        }
        awaitForBoth(instance, "compromised-key-kept");

        cluster.restore(snapshot);
        await()
            .atMost(Duration.ofMinutes(1))
            .until(() -> keysets.stream().allMatch(it -> it.status().frozen()));
        keysets.forEach(it -> it.perform(KeyAction.RESTORE, null, false, "ann"));

        awaitForBoth(instance, "old-documents", "compromised-key-kept");
        assertThat(shop.jar("action=status"))
            .contains("shop: 4 warnings\n", "(old-documents)", "(compromised-key-kept)");
      }
    }
  }

  private static void awaitForBoth(ConfigurableApplicationContext instance, String... kinds) {
    await()
        .atMost(Duration.ofSeconds(40))
        .untilAsserted(
            () ->
                assertThat(instance.getBean(ProblemList.class).current())
                    .map(it -> it.name() + " " + it.kind().name())
                    .containsExactlyInAnyOrderElementsOf(
                        Stream.of(kinds)
                            .flatMap(it -> Stream.of("users " + it, "emails " + it))
                            .toList()));
  }
}
