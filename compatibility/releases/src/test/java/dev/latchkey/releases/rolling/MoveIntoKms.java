package dev.latchkey.releases.rolling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.latchkey.releases.ReleaseClassPath;
import dev.latchkey.test.BaoServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/**
 * This build and the release in {@code -Dcheckout} share a keyset whose private keys are in
 * Transit. {@code .ci/rolling-upgrade} runs it.
 */
@Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MoveIntoKms {

  private static final ConditionFactory SOON =
      await().pollInSameThread().atMost(Duration.ofSeconds(30));

  @Test
  void lastReleaseCompletesACompromiseThatWasStoredWithoutANewKey() throws Exception {
    String release = ReleaseClassPath.of(Path.of(System.getProperty("checkout")));
    try (BaoServer server = BaoServer.start();
        Instance owner = instance("released-signer", release);
        Instance current = instance("current-signer", System.getProperty("java.class.path"))) {
      server.post("sys/mounts/transit", Map.of("type", "transit"));
      List<String> arguments = on(server, "--latchkey.keysets.tokens.private-keys=kms");
      String all = "path \"*\" { policy = \"write\" }\n";
      String policy = server.policy(all);
      String token = "--latchkey.vault.token=";
      current.start(
          arguments.stream()
              .map(each -> each.startsWith(token) ? token + server.token(policy) : each)
              .toList());
      String leaked = current.ask("sign").asString();
      server.post(
          "sys/policies/acl/" + policy,
          Map.of("policy", all + "path \"transit/keys/+/rotate\" { policy = \"deny\" }"));

      assertThat(current.ask("compromise").toString())
          .contains("still active", "a new key is missing");

      owner.start(arguments);
      assertThat(owner.ask("status").get("keys"))
          .map(key -> key.get("compromised").asBoolean())
          .startsWith(true, true);
      SOON.untilAsserted(() -> assertThat(location(owner, "PENDING")).startsWith("transit/"));
      owner.ask("rotate");
      assertThatThrownBy(() -> owner.ask("subject", leaked)).hasMessageContaining("Exception");
      SOON.untilAsserted(() -> assertAccepts(current, List.of(owner.ask("sign").asString())));
    }
  }

  private static void assertAccepts(Instance verifier, List<String> tokens) throws IOException {
    for (String token : tokens) {
      assertThat(verifier.ask("subject", token).asString()).isEqualTo("alice");
    }
  }

  private static String location(Instance owner, String state) throws IOException {
    JsonNode status = owner.ask("status");
    return status
        .get("keys")
        .valueStream()
        .filter(key -> key.get("state").asString().equals(state))
        .map(key -> status.at("/signing/privateKeys/" + key.get("id").asString()).asString(""))
        .findFirst()
        .orElse("");
  }

  private static Instance instance(String name, String classPath) throws IOException {
    Path log = Files.createDirectories(Path.of("target/rolling-upgrade")).resolve(name + ".log");
    Files.deleteIfExists(log);
    return new Instance(name, TokenApplication.class, classPath, log);
  }

  private static List<String> on(BaoServer server, String... more) {
    List<String> arguments = new ArrayList<>(List.of(more));
    arguments.addAll(
        List.of(
            "--latchkey.vault.uri=" + server.uri(),
            "--latchkey.vault.token=" + server.rootToken(),
            "--latchkey.refresh.interval=500ms",
            "--latchkey.keysets.tokens.template=JWT_ES256"));
    return arguments;
  }
}
