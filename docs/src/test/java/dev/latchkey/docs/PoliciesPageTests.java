package dev.latchkey.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.KeysetId;
import dev.latchkey.store.StorePolicies;
import dev.latchkey.vault.internal.client.PolicyLine;
import dev.latchkey.vault.internal.policy.Policies;
import java.util.List;
import org.junit.jupiter.api.Test;

class PoliciesPageTests {

  private static final Page PAGE = Page.of("docs/stores/policies.md");

  @Test
  void showsTheRenderedPolicyOfTheApplication() {
    Policies policies =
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
                    null)),
            List.of(PolicyLine.allowing("secret/data/orders-db", "read")),
            null);

    assertThat(PAGE.snippets("hcl").map(Page.Snippet::text).map(String::strip))
        .containsExactly(policies.texts().get("application").strip());
  }
}
