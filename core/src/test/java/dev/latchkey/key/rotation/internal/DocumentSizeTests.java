package dev.latchkey.key.rotation.internal;

import static dev.latchkey.key.rotation.internal.TestInstance.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.ValueTooLargeException;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.document.internal.DestructionReceipts;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.TestKeysets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DocumentSizeTests {

  private static final int LIMIT = 20 * 1024;
  private static final Duration DAY = Duration.ofDays(1);
  private static final RotationPolicy BY_HAND =
      RotationPolicy.of("rotation.", null, Duration.ZERO, Duration.ZERO, false);

  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final SmallStore store = new SmallStore();
  private final TestKeysets repository =
      new TestKeysets(store, new MemoryKeyEncryptionKeys())
          .filingIn(DestructionReceipts.nextTo(store));

  @Test
  void warnsFromHalfOfTheLimitAndThenLeavesRoomForEmergencies() {
    TestInstance instance = new TestInstance(repository.limitedTo(LIMIT), BY_HAND, clock);
    while (store.size() < LIMIT / 2) {
      assertThat(instance.status().problem()).isNull();
      instance.perform(KeyAction.ROTATE, null);
    }
    assertThat(instance.status().problem())
        .startsWith(
            "Keyset orders: its document takes 10 KB of the 20 KB that the store accepts. Destroy")
        .contains("decrypt-for", "destroy-after");

    while (store.size() <= LIMIT / 3 * 2) {
      instance.perform(KeyAction.ROTATE, null);
    }
    for (boolean force : List.of(false, true)) {
      assertThatExceptionOfType(RotationRefusedException.class)
          .isThrownBy(() -> instance.rotator.perform(KeyAction.ROTATE, null, force, "unknown"))
          .withMessageContaining(
              "the remaining space is reserved for the actions 'compromise' and 'destroy'");
    }
    assertThat(instance.status().problem()).contains(", and it no longer rotates. ");

    long compromised = instance.activeKey();
    instance.perform(KeyAction.COMPROMISE, null);
    instance.rotator.refresh();
    assertThat(instance.activeKey()).as("it is replaced").isNotEqualTo(compromised);
    List<Long> old =
        instance.keys().stream()
            .filter(key -> key.state() == KeyState.COMPROMISED)
            .map(KeyMetadata::id)
            .toList();
    old.forEach(key -> instance.perform(KeyAction.SCHEDULE_DESTROY, key));
    clock.advance(Duration.ofDays(7));
    old.forEach(key -> instance.perform(KeyAction.DESTROY, key));

    assertThat(store.refusals).isZero();
    assertThat(store.size()).isLessThan(LIMIT / 10);
    assertThat(instance.status().problem()).isNull();
    instance.perform(KeyAction.ROTATE, null);
  }

  @Test
  void rotatesAgainOnceKeysWereDestroyed() {
    RotationPolicy policy =
        RotationPolicy.of("rotation.", DAY, Duration.ZERO, Duration.ZERO, false)
            .withEnd("rotation.", Duration.ofDays(60), Duration.ofDays(7));
    TestInstance instance = new TestInstance(repository.limitedTo(LIMIT), policy, clock);
    while (store.size() <= LIMIT / 3 * 2) {
      clock.advance(DAY);
      instance.rotator.refresh();
    }
    long active = instance.activeKey();
    clock.advance(DAY);
    instance.rotator.refresh();
    assertThat(instance.activeKey()).isEqualTo(active);

    for (int day = 0; day < 70; day++) {
      clock.advance(DAY);
      for (int refresh = 0; refresh < 4; refresh++) {
        instance.rotator.refresh();
      }
    }

    assertThat(instance.activeKey()).isNotEqualTo(active);
    assertThat(store.refusals).isZero();
  }

  @Test
  void stopsRotatingWhenTheStoreAcceptsLessThanConfigured() {
    RotationPolicy daily = RotationPolicy.of("rotation.", DAY, Duration.ZERO, Duration.ZERO, false);
    TestInstance instance = new TestInstance(repository, daily, clock);
    while (store.refusals == 0) {
      clock.advance(DAY);
      instance.rotator.refresh();
    }
    assertThat(instance.status().problem()).startsWith("too large");

    for (int hour = 1; hour < 24; hour++) {
      clock.advance(Duration.ofHours(1));
      instance.rotator.refresh();
    }

    assertThat(store.refusals).as("it is not tried again for a day").isOne();
    assertThat(instance.status().problem())
        .startsWith(
            "Keyset orders: its document takes 19 KB of the 19 KB that the store accepts, and it"
                + " no");

    long compromised = instance.activeKey();
    int keys = instance.keys().size();
    instance.perform(KeyAction.COMPROMISE, null);
    instance.rotator.refresh();
    assertThat(instance.activeKey()).as("there is room to replace it").isNotEqualTo(compromised);
    assertThat(instance.keys()).hasSizeGreaterThan(keys);
    List<Long> old =
        instance.keys().stream()
            .filter(key -> key.state() == KeyState.COMPROMISED)
            .map(KeyMetadata::id)
            .toList();
    for (long key : old) {
      instance.perform(KeyAction.SCHEDULE_DESTROY, key);
      clock.advance(Duration.ofDays(7));
      instance.perform(KeyAction.DESTROY, key);
    }
    assertThat(instance.states()).endsWith(KeyState.ACTIVE, KeyState.PENDING);
    assertThat(store.size()).isLessThan(LIMIT / 10);
  }

  @Test
  void rotatesAgainWhenAnOperatorRaisesTheLimitOfTheStore() {
    RotationPolicy daily = RotationPolicy.of("rotation.", DAY, Duration.ZERO, Duration.ZERO, false);
    TestInstance instance = new TestInstance(repository, daily, clock);
    while (store.refusals == 0) {
      clock.advance(DAY);
      instance.rotator.refresh();
    }
    long active = instance.activeKey();

    store.limit *= 2;
    clock.advance(DAY);
    instance.rotator.refresh();

    assertThat(instance.activeKey()).isNotEqualTo(active);
    assertThat(instance.status().problem()).isNull();
  }

  private final class SmallStore implements KeysetStore {

    private final MemoryKeysetStore documents = new MemoryKeysetStore(clock);
    private int limit = LIMIT;
    private int refusals;

    private int size() {
      return documents.load(ORDERS).orElseThrow().content().length();
    }

    @Override
    public Optional<StoredDocument> load(KeysetId keyset) {
      return documents.load(keyset);
    }

    @Override
    public StoredDocument save(KeysetId keyset, String content, long expectedGeneration) {
      if (content.length() > limit) {
        refusals++;
        throw new ValueTooLargeException("too large", "Write less.");
      }
      return documents.save(keyset, content, expectedGeneration);
    }

    @Override
    public String location(KeysetId keyset) {
      return documents.location(keyset);
    }
  }
}
