package dev.latchkey.reencryption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.test.internal.TestKeysets;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RunPlannerTests {

  @Test
  void asksForNewIndexesOnlyOnceACompromisedKeyIsReplaced() {
    KeysetTemplate template = KeysetTemplate.of("HMAC_SHA256_PRF");
    KeysetOwner index =
        new TestKeysets(new MemoryKeysetStore(Clock.systemUTC()), new MemoryKeyEncryptionKeys())
            .owner(
                TestKeysets.own(
                    new KeysetId("shop", "index"), template, RotationPolicy.NEVER, true, null),
                new KeysetRegistry(Map.of("index", template.family())),
                Clock.systemUTC(),
                event -> {});
    index.open();
    RunPlanner triggers = new RunPlanner(index.data(), /* automatic= */ false, /* indexed= */ true);
    long compromised = index.data().metadata().active().id();

    index.perform(KeyAction.COMPROMISE, null, false, "alice");
    assertThat(index.data().metadata().active().id()).isEqualTo(compromised);
    assertThat(triggers.attention(null)).isEmpty();

    index.perform(KeyAction.ROTATE, null, true, "alice");
    assertThat(triggers.attention(null).orElseThrow().text()).contains("not been computed again");
  }
}
