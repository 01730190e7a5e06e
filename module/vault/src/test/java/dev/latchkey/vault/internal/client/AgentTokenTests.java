package dev.latchkey.vault.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.vault.support.VaultToken;

@ExtendWith(OutputCaptureExtension.class)
final class AgentTokenTests {

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      true  | 200 | {"data": {"ttl": 60, "renewable": true}} | true
      false | 200 | {"data": {"ttl": 60, "renewable": true}} | false
      true  | 200 | {"data": {"ttl": 0, "renewable": false}} | false
      true  | 403 | {"errors": ["permission denied"]}        | false
      """)
  void warnsOnlyIfTheTokenOfAnAgentIsKnownToExpire(
      boolean isOfAgent, int status, String lookup, boolean warns, CapturedOutput log) {
    VaultToken token = isOfAgent ? VaultSettings.TOKEN_OF_AGENT : VaultToken.of("from-the-sink");
    try (FakeVault vault =
            new FakeVault()
                .answers("database/creds/shop", 200, "{\"lease_id\": \"1\"}")
                .answers(UseLimit.LOOKUP, status, lookup);
        VaultConnection connection =
            VaultConnection.withToken(
                VaultTestConnection.settings(vault.uri()), () -> () -> token, System::nanoTime)) {
      assertThat(connection.get("database/creds/shop").isSuccess()).isTrue();

      connection.examineToken();
    }

    assertThat(log.getAll().contains("periodic token")).isEqualTo(warns);
  }
}
