package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.BaoServer;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code check} takes a rate limit for an outage, and never for a missing permission. */
final class RateLimitIntegrationTests {

  @Test
  void checkWaitsForAShortQuotaAndNamesALongOne(@TempDir Path directory) {
    try (BaoServer server = BaoServer.start()) {
      StringBuilder properties =
          new StringBuilder(
              "spring.application.name=shop\nlatchkey.vault.uri=%s\nlatchkey.vault.token=%s\n"
                  .formatted(server.uri(), server.rootToken()));
      for (int i = 0; i < 3; i++) {
        server.post("secret/data/" + i, Map.of("data", Map.of("key", "value")));
        properties.append("key%1$s=${vault@secret/%1$s#key}\n".formatted(i));
      }
      TestProject project =
          new TestProject(directory).resource("application.properties", properties.toString());
      String quota = "sys/quotas/rate-limit/all";
      server.post(
          "sys/quotas/config",
          Map.of("enable_rate_limit_response_headers", true, "rate_limit_exempt_paths", quota));

      server.post(quota, Map.of("rate", 3, "interval", "1s"));
      Run waiting = project.run("check");
      server.post(quota, Map.of("rate", 1, "interval", "1h"));
      Run exhausted = project.run("check");

      assertThat(waiting.out()).as(waiting.err()).contains("No problems");
      assertThat(exhausted.code()).isOne();
      assertThat(exhausted.err()).contains("the token's permissions", "rate limit exceeded");
      assertThat(exhausted.toString()).doesNotContain("permission denied", "capabilities =");
    }
  }
}
