package dev.latchkey.backup.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.memory.internal.MemorySecretSource;
import dev.latchkey.secret.SecretSource;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NestedFieldRecoveryTests {

  private static final String PATH = "secret/shop";

  private final SecretSource store = new MemorySecretSource();

  @Test
  void hidesNoNestedFieldAndSkipsNoOtherSpelling() {
    store.write(PATH, Map.of("payments", Map.of("api-key", "new")), 0);

    assertThat(recover(Set.of()).disputed()).containsExactly(PATH + "#payments.api-key");
    assertThat(texts()).isEqualTo(Map.of("payments.api-key", "new", "payments.apiKey", "other"));

    assertThat(recover(Set.of(PATH + "#payments.api-key")).disputed()).isEmpty();
    assertThat(texts()).isEqualTo(Map.of("payments.api-key", "old", "payments.apiKey", "other"));
  }

  private RecoveryStep recover(Set<String> replaced) {
    RecoveryStep step =
        new SecretRecovery(store, replaced)
            .plan(
                PATH,
                Map.of("payments.api-key", "old", "payments.apiKey", "other"),
                new PinnedVersions(Map.of(), Set.of()));
    step.write().run();
    return step;
  }

  private Map<String, String> texts() {
    return store.readNewest(PATH).orElseThrow().texts();
  }
}
