package dev.latchkey.reencryption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.data.ReferenceSource;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.test.internal.TestKeysets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RunPlannerTests {

  @Test
  void asksForNewIndexesOnlyOnceACompromisedKeyIsReplaced() {
    KeysetTemplate template = KeysetTemplate.of("HMAC_SHA256_PRF");
    KeysetOwner index = open(template);
    RunPlanner triggers = new RunPlanner(index.data(), /* automatic= */ false, /* indexed= */ true);
    long compromised = index.data().metadata().active().id();

    index.perform(KeyAction.COMPROMISE, null, false, "alice");
    assertThat(index.data().metadata().active().id()).isEqualTo(compromised);
    assertThat(triggers.outdatedIndex(null)).isEmpty();

    index.perform(KeyAction.ROTATE, null, true, "alice");
    assertThat(triggers.outdatedIndex(null).orElseThrow().text())
        .contains("not been computed again");
  }

  /** As with the history of a table, which is counted but cannot be written. */
  @Test
  void startsNoSecondRunForRowsThatARunLeavesWithoutAFailure() {
    KeysetTemplate template = KeysetTemplate.of("AES256_GCM");
    KeysetOwner orders = open(template);
    long old = orders.data().metadata().active().id();
    orders.perform(KeyAction.ROTATE, null, true, "alice");
    AtomicLong rows = new AtomicLong(5);
    orders
        .data()
        .add(
            ReferenceSource.of((keyset, key) -> key == old ? rows.get() : 0)
                .withUniqueness(() -> false));
    orders.data().countAll();
    RunPlanner triggers =
        new RunPlanner(orders.data(), /* automatic= */ true, /* indexed= */ false);
    JobState futile =
        JobState.requested(RunPlanner.LATE_ROWS, Instant.EPOCH).with(JobProgress.NONE.completed());

    assertThat(triggers.dueAfterCount(futile, Duration.ofMinutes(59))).isEmpty();
    assertThat(triggers.dueAfterCount(futile, Duration.ofHours(1)))
        .as("after a run elsewhere")
        .isPresent();
    triggers.claimed();
    assertThat(triggers.dueAfterCount(futile, Duration.ofDays(9))).isEmpty();

    rows.incrementAndGet();
    orders.data().countAll();
    assertThat(triggers.dueAfterCount(futile, Duration.ofDays(9))).isPresent();
  }

  private static KeysetOwner open(KeysetTemplate template) {
    KeysetOwner index =
        new TestKeysets(new MemoryKeysetStore(Clock.systemUTC()), new MemoryKeyEncryptionKeys())
            .owner(
                TestKeysets.own(
                    new KeysetId("shop", "index"), template, RotationPolicy.NEVER, true, null),
                new KeysetRegistry(Map.of("index", template.family())),
                Clock.systemUTC(),
                event -> {});
    index.open();
    return index;
  }
}
