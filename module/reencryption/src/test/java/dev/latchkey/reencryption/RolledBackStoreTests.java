package dev.latchkey.reencryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.google.crypto.tink.Aead;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.test.internal.TestKeysets;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** After a restore of the store from backup, no data moves to a key that only memory holds. */
class RolledBackStoreTests {

  private static final KeysetId ORDERS = new KeysetId("shop", "orders");
  private static final byte[] NO_DATA = {};

  private final Clock clock = Clock.systemUTC();
  private final Store store = new Store();
  private final Shelf jars = new Shelf();
  private final KeysetRegistry keys = new KeysetRegistry(Map.of("orders", PrimitiveFamily.AEAD));
  private final KeysetOwner orders =
      new TestKeysets(store, new MemoryKeyEncryptionKeys())
          .owner(
              TestKeysets.own(
                  ORDERS, KeysetTemplate.of("AES256_GCM"), RotationPolicy.NEVER, true, null),
              keys,
              clock,
              event -> {});

  private StoredDocument backup;
  private ReencryptionJob job;

  @BeforeEach
  void rotateTwiceAfterABackup() throws GeneralSecurityException {
    orders.open();
    for (int id = 1; id <= 3; id++) {
      jars.contents.put(id, keys.primitive("orders", Aead.class).encrypt(NO_DATA, NO_DATA));
    }
    backup = store.load(ORDERS).orElseThrow();
    orders.perform(KeyAction.ROTATE, null, true, "alice");
    orders.perform(KeyAction.ROTATE, null, true, "alice");
    job =
        new ReencryptionJob(
            ORDERS,
            orders.data(),
            new RunPlanner(orders.data(), true, false),
            List.of(Reencryption.of(keys.reencryptor("orders"), jars.ciphertexts()).withBatch(1)),
            store,
            Duration.ofMinutes(1),
            clock);
    orders.data().reencryptWith(job);
  }

  @Test
  void refusesTheAction() {
    store.restored = backup;

    assertThatExceptionOfType(RotationRefusedException.class)
        .isThrownBy(() -> orders.perform(KeyAction.REENCRYPT, null, false, "alice"))
        .satisfies(ex -> assertThat(ex.action()).contains("DO NOT RESTART"));
    assertThat(job.status()).isNull();
  }

  @Test
  void startsAutomaticallyOnlyOnceTheStoreHoldsTheKeysAgain() {
    store.restored = backup;
    job.step();
    assertThat(job.status()).isNull();

    store.restored = null;
    job.step();
    await()
        .until(
            () -> {
              job.step();
              return job.status().complete();
            });
    assertThat(reencrypted()).isEqualTo(3);
  }

  @Test
  void stopsAfterTheCurrentBatch() throws InterruptedException {
    CompletableFuture<Thread> worker = new CompletableFuture<>();
    Semaphore mayWrite = new Semaphore(0);
    jars.beforeWrite =
        () -> {
          worker.complete(Thread.currentThread());
          mayWrite.acquireUninterruptibly();
        };
    job.step();
    await().until(worker::isDone);

    store.restored = backup;
    job.step();
    mayWrite.release(3);
    worker.join().join();

    assertThat(reencrypted()).isOne();
  }

  private long reencrypted() {
    return jars.contents.values().stream()
        .filter(keys.reencryptor("orders")::usesPrimaryKey)
        .count();
  }

  /** Can answer with an older document of the keyset. */
  private static final class Store implements KeysetStore {

    private final KeysetStore newest = new MemoryKeysetStore(Clock.systemUTC());

    volatile @Nullable StoredDocument restored;

    @Override
    public Optional<StoredDocument> load(KeysetId keyset) {
      return Optional.ofNullable(keyset.equals(ORDERS) ? restored : null)
          .or(() -> newest.load(keyset));
    }

    @Override
    public StoredDocument save(KeysetId keyset, String content, long expectedGeneration) {
      return newest.save(keyset, content, expectedGeneration);
    }

    @Override
    public String location(KeysetId keyset) {
      return newest.location(keyset);
    }
  }
}
