package dev.latchkey.key.rotation.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeysetStatus.Freshness;
import dev.latchkey.key.rotation.RotationEvent;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.test.internal.ScriptedStore;
import dev.latchkey.test.internal.TestKeysets;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class RotationServiceTests {

  private static final KeysetId ORDERS = new KeysetId("shop", "orders");
  private static final KeysetId RECEIPTS = new KeysetId("shop", "receipts");

  private final MemoryKeysetStore store = new MemoryKeysetStore(Clock.systemUTC());

  private Consumer<RotationEvent> events = event -> {};

  private final Set<KeysetId> unproven = new HashSet<>();

  private final Set<KeysetId> mayNotBeCreated = new HashSet<>();

  private Runnable beforeLoading = () -> {};

  private final TestKeysets repository =
      new TestKeysets(
          new ScriptedStore(store) {
            @Override
            public Optional<StoredDocument> load(KeysetId keyset) {
              beforeLoading.run();
              return super.load(keyset)
                  .map(it -> unproven.contains(keyset) ? provedAt(null, it) : it);
            }
          },
          new MemoryKeyEncryptionKeys());

  @Test
  void opensWhatIsThereAndMakesWhatNeverWas() {
    service().open(Runnable::run);
    String first = store.load(ORDERS).orElseThrow().content();
    assertThat(store.load(RECEIPTS)).isPresent();

    service().open(Runnable::run);
    assertThat(store.load(ORDERS).orElseThrow().content()).isEqualTo(first);
  }

  @Test
  void makesNothingInAStartThatFails() {
    store.save(RECEIPTS, "no document", 0);

    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> service().open(Runnable::run))
        .withMessageStartingWith("memory/latchkey/shop/receipts");

    assertThat(store.load(ORDERS)).isEmpty();
  }

  @Test
  void namesAllKeysetsThatCannotBeOpened() {
    store.save(ORDERS, "no document", 0);
    store.save(RECEIPTS, "no document", 0);

    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> service().open(Runnable::run))
        .withMessageStartingWith("memory/latchkey/shop/orders")
        .satisfies(
            ex ->
                assertThat(ex.action())
                    .containsOnlyOnce("\n\nOther keysets:\nmemory/latchkey/shop/receipts"));
  }

  @Test
  void showsAFailureThatAllKeysetsShareOnce() {
    beforeLoading =
        () -> {
          throw new LatchkeyException("The store is misplaced", "Move it.");
        };

    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> service().open(Runnable::run))
        .withMessage("The store is misplaced")
        .satisfies(ex -> assertThat(ex.action()).isEqualTo("Move it."));
  }

  @Test
  void createsNoKeysetIfAnotherMayNotBeCreated() {
    mayNotBeCreated.add(RECEIPTS);

    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> service().open(Runnable::run))
        .withMessageContaining("'create' is 'never'");

    assertThat(store.load(ORDERS)).isEmpty();
  }

  @Test
  void reportsTheFreshnessOfTheLeastFreshKeyset() {
    RotationService service = service();
    service.open(Runnable::run);
    unproven.add(RECEIPTS);

    service.refresh();

    assertThat(service.keyset("orders").orElseThrow().freshness().state())
        .isEqualTo(Freshness.State.PROVEN);
    assertThat(service.freshness().orElseThrow().state()).isEqualTo(Freshness.State.UNPROVEN);
  }

  private RotationService service() {
    KeysetTemplate template = KeysetTemplate.of("AES256_GCM");
    KeysetRegistry registry =
        new KeysetRegistry(Map.of("orders", template.family(), "receipts", template.family()));
    return new RotationService(
        registry,
        List.of(ORDERS, RECEIPTS).stream()
            .map(
                id ->
                    repository.owner(
                        TestKeysets.own(
                            id,
                            template,
                            RotationPolicy.of(
                                "rotation.", null, Duration.ZERO, Duration.ZERO, false),
                            !mayNotBeCreated.contains(id),
                            null),
                        registry,
                        Clock.systemUTC(),
                        event -> events.accept(event)))
            .toList(),
        () -> null);
  }
}
