package dev.latchkey.key.rotation.internal;

import static dev.latchkey.key.rotation.internal.TestInstance.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.internal.Purpose;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.internal.ListingStore;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationEvent.KeyDestroyed;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.test.internal.TestKeysets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class KeysetOpenerTests {

  private static final Duration HOUR = Duration.ofHours(1);
  private static final RotationPolicy BY_HAND =
      RotationPolicy.of("rotation.", null, Duration.ZERO, Duration.ZERO, false);

  private final ApplicationTime time = new ApplicationTime();
  private final ListingStore store = new ListingStore(time.clock());
  private final KeyEncryptionKeys kms = new MemoryKeyEncryptionKeys();

  @Test
  void reportsAKeyThatIsDestroyedBetweenAPollAndTheReadOfItsKeyset() {
    List<Object> events = new CopyOnWriteArrayList<>();
    KeysetOwner operator = open(event -> {}).owners().get(0);
    RotationService other = open(events::add);
    long earlier = dueForDestruction(operator);
    assertThat(operator.destroy(List.of(earlier), "alice")).isEmpty();
    other.refresh();
    long key = dueForDestruction(operator);

    other.poll(ORDERS.owner());
    assertThat(operator.destroy(List.of(key), "alice")).isEmpty();
    other.owners().get(0).refresh();

    assertThat(other.owners().get(0).status().metadata().keys())
        .filteredOn(KeyMetadata::erased)
        .map(KeyMetadata::id)
        .containsExactly(earlier, key);
    assertThat(events)
        .filteredOn(KeyDestroyed.class::isInstance)
        .map(event -> ((KeyDestroyed) event).key())
        .containsExactly(earlier, key);
    store.requests();
    other.refresh();
    other.refresh();
    assertThat(store.requests()).as("at rest").noneMatch(it -> it.contains("receipts"));
  }

  private long dueForDestruction(KeysetOwner owner) {
    long key = owner.status().metadata().active().id();
    owner.perform(KeyAction.ROTATE, null, false, "alice");
    owner.perform(KeyAction.SCHEDULE_DESTROY, key, false, "alice");
    time.advance(Duration.ofDays(8));
    return key;
  }

  private RotationService open(Consumer<Object> events) {
    KeysetOpener opener =
        new KeysetOpener(
            new KeysetOpener.Store("listing", true, store, () -> kms),
            new KeysetOpener.Limits(null, HOUR, HOUR, 1024 * 1024),
            time,
            events,
            Purpose.SERVICE);
    KeysetDefinition orders =
        TestKeysets.own(ORDERS, KeysetTemplate.of("AES256_GCM"), BY_HAND, true, null);
    RotationService service = opener.open(List.of(orders), keyset -> false);
    service.completeReferences(Runnable::run);
    return service;
  }
}
