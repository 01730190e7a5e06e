package dev.latchkey.vault.internal.policy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.KeysetId;
import dev.latchkey.store.StorePolicies;
import dev.latchkey.vault.internal.client.PolicyLine;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.ClassPathResource;

class PoliciesTests {

  @Test
  void printsExactlyTheLinesOfEachRole() throws IOException {
    Map<String, String> texts =
        new Policies(
                "secret",
                "latchkey",
                "transit",
                List.of(
                    new StorePolicies.Keyset(
                        new KeysetId("shop", "orders"),
                        KeysetAccess.OWN,
                        false,
                        true,
                        List.of("reencryption"),
                        null),
                    new StorePolicies.Keyset(
                        new KeysetId("shop", "receipts"), KeysetAccess.OWN, true, true)),
                List.of(PolicyLine.allowing("secret/data/orders-db", "read")),
                null)
            .texts();

    assertThat(texts.keySet())
        .containsExactly("application", "consumer", "public-consumer", "operator", "auditor");
    for (Map.Entry<String, String> role : texts.entrySet()) {
      ClassPathResource expected = new ClassPathResource(role.getKey() + ".hcl", getClass());
      assertThat(role.getValue())
          .as(role.getKey())
          .isEqualToNormalizingNewlines(expected.getContentAsString(UTF_8));
    }
  }
}
