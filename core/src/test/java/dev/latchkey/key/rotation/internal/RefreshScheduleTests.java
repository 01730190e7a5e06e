package dev.latchkey.key.rotation.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.google.crypto.tink.Aead;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.follow.internal.Pacing;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.internal.PublicHalves;
import dev.latchkey.key.document.internal.UsageTotals;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.ScriptedStore;
import dev.latchkey.test.internal.ScriptedStore.Request;
import dev.latchkey.test.internal.TestKeysets;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RefreshScheduleTests {

  private static final KeysetId ORDERS = new KeysetId("shop", "orders");
  private static final Duration INTERVAL = Duration.ofSeconds(60);

  private final Followers followers = new Followers(Clock.systemUTC());

  @AfterEach
  void close() {
    followers.close();
  }

  @Test
  void stopsImmediatelyWhenTasksAreDueLater() {
    RotationService rotation =
        new RotationService(new KeysetRegistry(Map.of()), List.of(), () -> null);
    RefreshSchedule schedule =
        new RefreshSchedule(
            rotation, followers, Duration.ofHours(1), Duration.ofHours(1), Duration.ofMinutes(5));
    schedule.start();

    assertTimeoutPreemptively(Duration.ofMinutes(1), () -> schedule.stop());

    assertThat(schedule.isRunning()).isFalse();
  }

  @Test
  void continuesWhenATaskThrows() {
    AtomicInteger loads = new AtomicInteger();
    KeysetRegistry registry = new KeysetRegistry(Map.of("orders", PrimitiveFamily.AEAD));
    RotationService rotation =
        opened(
            registry,
            watched(
                () -> {
                  if (loads.incrementAndGet() > 1) {
                    throw new NoClassDefFoundError("spoilt");
                  }
                }));

    RefreshSchedule schedule = schedule(rotation, Duration.ofMillis(10), Duration.ofHours(1));
    schedule.start();

    await().until(() -> loads.get() > 3);
    schedule.stop();
  }

  @Test
  void refreshesAKeysetWhenTheStoreOfAnotherDoesNotAnswer() {
    CountDownLatch release = new CountDownLatch(1);
    AtomicInteger loads = new AtomicInteger();
    AtomicBoolean slow = new AtomicBoolean();
    KeysetRegistry registry =
        new KeysetRegistry(
            Map.of("orders", PrimitiveFamily.AEAD, "invoices", PrimitiveFamily.AEAD));
    KeysetOwner orders =
        rotator(
            "orders",
            registry,
            watched(
                () -> {
                  if (slow.get()) {
                    awaitRelease(release);
                  }
                }));
    KeysetOwner invoices = rotator("invoices", registry, watched(loads::incrementAndGet));
    slow.set(true);
    loads.set(0);
    RefreshSchedule schedule =
        schedule(
            new RotationService(registry, List.of(orders, invoices), () -> null),
            Duration.ofMillis(10),
            Duration.ofHours(1));

    schedule.start();

    await().until(() -> loads.get() > 3);
    release.countDown();
    schedule.stop();
  }

  @Test
  void pollsTheOwnerBeforeRefreshingItsKeysets() {
    List<String> requests = new CopyOnWriteArrayList<>();
    KeysetRegistry registry = new KeysetRegistry(Map.of("orders", PrimitiveFamily.AEAD));
    KeysetOwner orders = rotator("orders", registry, watched(() -> requests.add("load")));
    requests.clear();
    RotationService rotation =
        new RotationService(
            registry, List.of(orders), () -> null, owner -> requests.add("poll " + owner));
    RefreshSchedule schedule = schedule(rotation, Duration.ofMillis(10), Duration.ofHours(1));

    schedule.start();
    await().until(() -> requests.contains("load"));
    schedule.stop();

    assertThat(requests).startsWith("poll shop");
  }

  private static void awaitRelease(CountDownLatch release) {
    try {
      release.await();
    } catch (InterruptedException ex) {
      Thread.currentThread().interrupt();
    }
  }

  private static KeysetOwner rotator(String name, KeysetRegistry registry, TestKeysets repository) {
    return rotator(
        new KeysetId("shop", name), "AES256_GCM", registry, repository, Clock.systemUTC());
  }

  @Test
  void sharesUsageWhileTheApplicationRunsAndWhenItStops() throws Exception {
    MemoryKeysetStore counters = new MemoryKeysetStore(Clock.systemUTC());
    KeysetRegistry registry = new KeysetRegistry(Map.of("orders", PrimitiveFamily.AEAD));
    RotationService rotation =
        opened(
            registry,
            new TestKeysets(new MemoryKeysetStore(Clock.systemUTC()), new MemoryKeyEncryptionKeys())
                .countingIn(new UsageTotals(counters)));
    Aead aead = registry.primitive("orders", Aead.class);
    long active = registry.snapshot("orders").metadata().active().id();

    RefreshSchedule often = schedule(rotation, Duration.ofHours(1), Duration.ofMillis(10));
    aead.encrypt(new byte[1], new byte[0]);
    often.start();
    assertTimeoutPreemptively(
        Duration.ofMinutes(1),
        () -> {
          while (total(counters, active) != 1) {
            Thread.onSpinWait();
          }
        });
    often.stop();

    RefreshSchedule seldom = schedule(rotation, Duration.ofHours(1), Duration.ofHours(1));
    seldom.start();
    aead.encrypt(new byte[1], new byte[0]);
    seldom.stop();
    assertThat(total(counters, active)).isEqualTo(2);
  }

  @Test
  void sharesUsageWhenAnHourHasPassed() throws Exception {
    MemoryKeysetStore counters = new MemoryKeysetStore(Clock.systemUTC());
    KeysetRegistry registry = new KeysetRegistry(Map.of("orders", PrimitiveFamily.AEAD));
    RotationService rotation =
        opened(
            registry,
            new TestKeysets(new MemoryKeysetStore(Clock.systemUTC()), new MemoryKeyEncryptionKeys())
                .countingIn(new UsageTotals(counters)));
    long active = registry.snapshot("orders").metadata().active().id();
    RefreshSchedule schedule = new RefreshSchedule(rotation, followers, INTERVAL);
    RefreshSchedule.UsageSharing sharing =
        schedule.new UsageSharing(rotation.owned("orders").orElseThrow().usage());
    Duration delay = sharing.get(); // at startup

    for (int uses = 1; uses <= 2; uses++) {
      registry.primitive("orders", Aead.class).encrypt(new byte[1], new byte[0]);
      Duration waited = Duration.ZERO;
      while (total(counters, active) < uses && waited.toHours() < 2) {
        waited = waited.plus(delay);
        delay = sharing.get();
      }

      assertThat(waited.toMinutes()).as("an hour, less the jitter").isBetween(48L, 60L);
    }
  }

  @Test
  void learnsTheUsageOfEarlierRunsSoonAfterStartup() throws Exception {
    MemoryKeysetStore counters = new MemoryKeysetStore(Clock.systemUTC());
    TestKeysets repository =
        new TestKeysets(new MemoryKeysetStore(Clock.systemUTC()), new MemoryKeyEncryptionKeys())
            .countingIn(new UsageTotals(counters));
    KeysetRegistry first = new KeysetRegistry(Map.of("orders", PrimitiveFamily.AEAD));
    RefreshSchedule earlier =
        schedule(opened(first, repository), Duration.ofHours(1), Duration.ofHours(1));
    earlier.start();
    first.primitive("orders", Aead.class).encrypt(new byte[1], new byte[0]);
    earlier.stop();

    RotationService rotation =
        opened(new KeysetRegistry(Map.of("orders", PrimitiveFamily.AEAD)), repository);
    RefreshSchedule schedule = schedule(rotation, Duration.ofHours(1), Duration.ofHours(1));
    schedule.start();
    try {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> rotation.keyset("orders").orElseThrow().activeKeyTotal().orElse(0) == 1);
    } finally {
      schedule.stop();
    }
  }

  @Test
  void refreshesOnItsOwnThreadWhenAKeyIsUnknown() {
    List<String> askedBy = new CopyOnWriteArrayList<>();
    KeysetRegistry registry = new KeysetRegistry(Map.of("orders", PrimitiveFamily.AEAD));
    RotationService rotation =
        opened(registry, watched(() -> askedBy.add(Thread.currentThread().getName())));
    askedBy.clear();
    RefreshSchedule schedule = schedule(rotation, Duration.ofHours(1), Duration.ofHours(1));
    schedule.start();
    byte[] forged = new byte[40];
    forged[0] = 1;

    assertThatExceptionOfType(GeneralSecurityException.class)
        .isThrownBy(() -> registry.primitive("orders", Aead.class).decrypt(forged, new byte[0]));

    await().until(() -> !askedBy.isEmpty());
    schedule.stop();
    assertThat(askedBy).singleElement().asString().startsWith("latchkey-follow-");
  }

  @Test
  void readsHardlyMoreOftenWhenAKeysetHasAPublicHalf() {
    MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
    AtomicInteger requests = new AtomicInteger();
    TestKeysets repository =
        new TestKeysets(
                watched(new MemoryKeysetStore(clock), requests::incrementAndGet),
                new MemoryKeyEncryptionKeys())
            .publishingIn(
                new PublicHalves(watched(new MemoryKeysetStore(clock), requests::incrementAndGet)));
    RotationService rotation =
        opened(
            new KeysetRegistry(Map.of("orders", PrimitiveFamily.SIGNATURE)),
            "ED25519",
            repository,
            clock);
    requests.set(0);
    Random random = new Random(1);
    Instant end = clock.instant().plus(Duration.ofHours(100));

    while (clock.instant().isBefore(end)) {
      clock.advance(new Pacing(random).jittered(INTERVAL));
      rotation.refresh();
    }

    System.out.printf("A keyset with a public half: %d requests in 100 h%n", requests.get());
    assertThat(requests).hasValueBetween(7_150, 7_350);
  }

  private RefreshSchedule schedule(
      RotationService rotation, Duration interval, Duration usageInterval) {
    return new RefreshSchedule(rotation, followers, interval, usageInterval, Duration.ofMinutes(1));
  }

  /** On a store that runs {@code beforeLoad} whenever it is asked. */
  private static TestKeysets watched(Runnable beforeLoad) {
    return new TestKeysets(
        watched(new MemoryKeysetStore(Clock.systemUTC()), beforeLoad),
        new MemoryKeyEncryptionKeys());
  }

  private static KeysetStore watched(KeysetStore store, Runnable beforeLoad) {
    ScriptedStore watched = new ScriptedStore(store);
    watched.beforeEach(Request.LOAD, beforeLoad);
    return watched;
  }

  /** One keyset, whose rotator has opened it. */
  private static RotationService opened(KeysetRegistry registry, TestKeysets repository) {
    return opened(registry, "AES256_GCM", repository, Clock.systemUTC());
  }

  private static RotationService opened(
      KeysetRegistry registry, String template, TestKeysets repository, Clock clock) {
    return new RotationService(
        registry, List.of(rotator(ORDERS, template, registry, repository, clock)), () -> null);
  }

  private static KeysetOwner rotator(
      KeysetId id, String template, KeysetRegistry registry, TestKeysets repository, Clock clock) {
    KeysetOwner rotator =
        repository.owner(
            TestKeysets.own(
                id,
                KeysetTemplate.of(template),
                RotationPolicy.of("rotation.", null, Duration.ZERO, Duration.ZERO, false),
                true,
                null),
            registry,
            clock,
            event -> {});
    rotator.open();
    return rotator;
  }

  private static long total(MemoryKeysetStore counters, long key) {
    return new UsageTotals(counters)
        .add(ORDERS, Map.of(), Set.of(), false)
        .map(totals -> totals.getOrDefault(key, 0L))
        .orElse(0L);
  }
}
