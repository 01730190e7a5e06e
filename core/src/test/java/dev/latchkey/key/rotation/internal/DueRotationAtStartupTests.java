package dev.latchkey.key.rotation.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.crypto.tink.Aead;
import dev.latchkey.LatchkeyException;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.document.internal.UsageTotals;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.ScriptedStore;
import dev.latchkey.test.internal.ScriptedStore.Request;
import dev.latchkey.test.internal.TestKeysets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Each process is a job that ends long before its first poll. */
class DueRotationAtStartupTests {

  private static final KeysetId ORDERS = new KeysetId("shop", "orders");
  private static final Duration PERIOD = Duration.ofDays(30);
  private static final long USAGE_LIMIT = 1_000_000;

  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final Followers followers = new Followers(Clock.systemUTC());
  private final ScriptedStore store = new ScriptedStore(clock);
  private final UsageTotals totals = new UsageTotals(new MemoryKeysetStore(clock));
  private final TestKeysets keysets =
      new TestKeysets(store, new MemoryKeyEncryptionKeys()).countingIn(totals);
  private final KeysetDefinition orders =
      TestKeysets.own(
          ORDERS,
          KeysetTemplate.of("AES256_GCM"),
          RotationPolicy.of("rotation.", PERIOD, Duration.ZERO, Duration.ZERO, false)
              .withMaxOperations(USAGE_LIMIT),
          true,
          null);
  private final long first = new Job(false).activeKey();

  @AfterEach
  void close() {
    followers.close();
  }

  @Test
  void rotatesBeforeTheJobEncrypts() throws Exception {
    byte[] earlier = new Job(false).aead().encrypt(new byte[] {1}, new byte[0]);
    clock.advance(PERIOD.plusDays(1));

    try (Job job = new Job(false).start()) {
      assertThat(job.activeKey()).isNotEqualTo(first).isEqualTo(new Job(false).activeKey());
      assertThat(job.aead().decrypt(earlier, new byte[0])).containsExactly(1);
    }
  }

  @Test
  void rotatesWhenEarlierJobsHaveReachedTheUsageLimit() {
    assertThat(totals.add(ORDERS, Map.of(first, USAGE_LIMIT), Set.of(), true)).isPresent();

    try (Job job = new Job(false).start()) {
      await().until(() -> job.activeKey() != first);
    }
  }

  @Test
  void readsNothingAgainWhenNoRotationIsDue() {
    clock.advance(PERIOD.minusDays(1));
    AtomicInteger loads = new AtomicInteger();
    Job job = new Job(false);
    store.beforeEach(Request.LOAD, loads::incrementAndGet);

    job.start().close();

    assertThat(loads).hasValue(0);
  }

  @Test
  void leavesTheRotationToInstancesWhenTheProcessIsAnAction() {
    clock.advance(PERIOD.plusDays(1));

    new Job(true).start().close();

    assertThat(new Job(false).activeKey()).isEqualTo(first);
  }

  @Test
  void startsWithTheOldKeyWhenTheStoreRefusesTheRotation() {
    clock.advance(PERIOD.plusDays(1));
    store.beforeEach(
        Request.SAVE,
        () -> {
          throw new LatchkeyException("Permission denied", "Write the policy again.");
        });

    try (Job job = new Job(false).start()) {
      assertThat(job.activeKey()).isEqualTo(first);
      assertThat(job.keyset.problems()).isNotEmpty();
    }
  }

  private final class Job implements AutoCloseable {

    private final KeysetRegistry registry =
        new KeysetRegistry(Map.of("orders", PrimitiveFamily.AEAD));
    private final KeysetOwner keyset;
    private final RefreshSchedule schedule;

    Job(boolean isAction) {
      keyset =
          isAction
              ? keysets.action(orders, registry, clock)
              : keysets.owner(orders, registry, clock, event -> {});
      keyset.open();
      schedule =
          new RefreshSchedule(
              new RotationService(registry, List.of(keyset), () -> null),
              followers,
              Duration.ofHours(6));
    }

    Job start() {
      schedule.start();
      return this;
    }

    Aead aead() {
      return registry.primitive("orders", Aead.class);
    }

    long activeKey() {
      return registry.snapshot("orders").metadata().active().id();
    }

    @Override
    public void close() {
      schedule.stop();
    }
  }
}
