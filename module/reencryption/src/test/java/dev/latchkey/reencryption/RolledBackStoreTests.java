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
import java.util.concurrent.atomic.AtomicInteger;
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
    job = job(/* automatic= */ true);
    orders.data().reencryptWith(job);
  }

  private ReencryptionJob job(boolean automatic) {
    return new ReencryptionJob(
        ORDERS,
        orders.data(),
        new RunPlanner(orders.data(), automatic, false),
        List.of(Reencryption.of(keys.reencryptor("orders"), jars.ciphertexts()).withBatch(1)),
        List.of(),
        store,
        Duration.ofMinutes(1),
        clock);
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

  @Test
  void noticesARunThatEndsWithTheGenerationOfALostRun() {
    manualJobAfterACompleteRun();
    compromise();
    store.loseRuns();
    AtomicInteger ends = new AtomicInteger();
    job.onEnd(names -> ends.incrementAndGet());

    complete(job(/* automatic= */ false));
    job.step();
    job.step();

    assertThat(ends).hasValue(1);
    assertThat(kinds()).containsExactly("compromised-key-kept");
  }

  @Test
  void doesNotWaitForARunThatTheStoreHasLost() {
    manualJobAfterACompleteRun();
    compromise();
    ReencryptionJob other = job(/* automatic= */ false);
    other.start("bob", null);
    job.step();
    other.leave();
    assertThat(orders.problems()).singleElement().matches(it -> it.remedy().waits());

    store.loseRuns();
    job.step();

    assertThat(job.status()).isNull();
    assertThat(orders.problems()).singleElement().matches(it -> !it.remedy().waits());
  }

  @Test
  void countsAgainWhenARunFromBeforeACompromiseIsRestored() {
    manualJobAfterACompleteRun();
    KeysetStore before = store.companions;
    store.loseRuns();
    compromise();
    complete(job);
    AtomicInteger counts = new AtomicInteger();
    orders.data().countWith(counts::incrementAndGet);

    store.companions = before;
    job.step();
    job.step();

    assertThat(kinds()).as("until the count ends").containsExactly("compromised-data");
    assertThat(counts).hasValue(1);
  }

  private void manualJobAfterACompleteRun() {
    job = job(/* automatic= */ false);
    orders.data().reencryptWith(job);
    complete(job);
  }

  /** Writes two generations: the claim and the end. */
  private static void complete(ReencryptionJob run) {
    run.start("alice", null);
    await()
        .until(
            () -> {
              run.advance();
              return run.status().complete();
            });
  }

  private void compromise() {
    orders.perform(KeyAction.COMPROMISE, orders.status().metadata().active().id(), true, "alice");
  }

  private List<String> kinds() {
    return orders.problems().stream().map(it -> it.kind().name()).toList();
  }

  private long reencrypted() {
    return jars.contents.values().stream()
        .filter(keys.reencryptor("orders")::usesPrimaryKey)
        .count();
  }

  /** Can answer with an older document of the keyset. */
  private static final class Store implements KeysetStore {

    private final KeysetStore newest = new MemoryKeysetStore(Clock.systemUTC());

    private volatile KeysetStore companions = new MemoryKeysetStore(Clock.systemUTC());
    volatile @Nullable StoredDocument restored;

    void loseRuns() {
      companions = new MemoryKeysetStore(Clock.systemUTC());
    }

    private KeysetStore of(KeysetId keyset) {
      return keyset.equals(ORDERS) ? newest : companions;
    }

    @Override
    public Optional<StoredDocument> load(KeysetId keyset) {
      return Optional.ofNullable(keyset.equals(ORDERS) ? restored : null)
          .or(() -> of(keyset).load(keyset));
    }

    @Override
    public StoredDocument save(KeysetId keyset, String content, long expectedGeneration) {
      return of(keyset).save(keyset, content, expectedGeneration);
    }

    @Override
    public String location(KeysetId keyset) {
      return newest.location(keyset);
    }
  }
}
