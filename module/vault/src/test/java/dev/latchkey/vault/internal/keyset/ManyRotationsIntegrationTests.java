package dev.latchkey.vault.internal.keyset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.internal.DestructionReceipts;
import dev.latchkey.key.document.internal.PublicHalves;
import dev.latchkey.key.document.internal.UsageTotals;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.TestKeysets;
import dev.latchkey.vault.internal.client.VaultConnection;
import dev.latchkey.vault.internal.client.VaultTestConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rotates more often than a keyset ever will. {@code -Drotations=10000} takes minutes. */
final class ManyRotationsIntegrationTests {

  private static final int ROTATIONS = Integer.getInteger("rotations", 60);

  /** For 10,000 rotations, 320 KiB. */
  private static final int MAX_SIZE = 80 * 1024 + ROTATIONS * 24;

  private static final Duration DAY = Duration.ofDays(1);

  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));

  @ParameterizedTest
  @ValueSource(strings = {"AES256_GCM", "ED25519"})
  void documentsStaySmallWhenOldKeysAreDestroyed(String name) {
    KeysetTemplate template = KeysetTemplate.of(name);
    KeysetRegistry registry =
        new KeysetRegistry(Map.of(VaultInstance.ORDERS.name(), template.family()));
    MemoryKeysetStore store = new MemoryKeysetStore(clock);
    KeysetOwner rotator =
        repository(store, new MemoryKeyEncryptionKeys())
            .owner(
                TestKeysets.own(
                    VaultInstance.ORDERS,
                    template,
                    RotationPolicy.of("rotation.", DAY, Duration.ZERO, Duration.ZERO, false)
                        .withMaxOperations(RotationPolicy.defaultMaxOperations(template))
                        .withEnd("rotation.", DAY, DAY),
                    true,
                    null),
                registry,
                clock,
                event -> {});
    rotator.open();
    for (int days = 0; days < ROTATIONS; days++) {
      clock.advance(DAY);
      for (int steps = 0; steps < 4; steps++) {
        rotator.refresh();
      }
      rotator.usage().share();
    }
    KeysetSnapshot keys = registry.snapshot(VaultInstance.ORDERS.name());
    assertThat(keys.metadata().destroyed().count()).isBetween(ROTATIONS - 5, ROTATIONS);
    assertThat(Stream.of("public", "usage", "receipts"))
        .flatMap(kind -> store.load(VaultInstance.ORDERS.companion(kind)).stream().toList())
        .allSatisfy(document -> assertThat(document.content()).hasSizeLessThan(MAX_SIZE));

    assertThat(sizeOnServer(keys)).isLessThan(MAX_SIZE);
  }

  private static int sizeOnServer(KeysetSnapshot keys) {
    BaoServer server = BaoServer.shared();
    try (VaultConnection connection = VaultTestConnection.root(server)) {
      KeysetStore store = new VaultKeysetStore(connection, server.mountKv(2), "latchkey");
      repository(store, new TransitKeyEncryptionKeys(connection, server.mountTransit()))
          .repository()
          .create(
              VaultInstance.ORDERS,
              KeysetEditor.move(VaultInstance.ORDERS, keys, Duration.ZERO).draft(false));
      return store.load(VaultInstance.ORDERS).orElseThrow().content().length();
    }
  }

  private static TestKeysets repository(KeysetStore store, KeyEncryptionKeys keys) {
    return new TestKeysets(store, keys)
        .countingIn(UsageTotals.nextTo(store))
        .publishingIn(PublicHalves.nextTo(store))
        .filingIn(DestructionReceipts.nextTo(store));
  }
}
