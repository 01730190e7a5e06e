package dev.latchkey.key.rotation.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.crypto.tink.Aead;
import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.internal.UsageTotals;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.RotationEvent;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.ScriptedStore;
import dev.latchkey.test.internal.TestKeysets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class SharedUsageTests {

  private static final KeysetId ORDERS = new KeysetId("shop", "orders");

  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final MemoryKeysetStore counters = new MemoryKeysetStore(clock);
  private final UsageTotals totals = new UsageTotals(counters);
  private final KeyEncryptionKeys keyEncryptionKeys = new MemoryKeyEncryptionKeys();
  private final TestKeysets repository =
      new TestKeysets(new MemoryKeysetStore(clock), keyEncryptionKeys).countingIn(totals);

  @Test
  void addsTheUsesOfAllInstances() throws GeneralSecurityException {
    Instance one = new Instance(true);
    Instance other = new Instance(true);
    assertThat(one.rotator.status().activeKeyTotal()).isEmpty();
    one.use(3);
    other.use(4);

    one.rotator.usage().share();
    other.rotator.usage().share();

    assertThat(other.rotator.status().activeKeyTotal()).hasValue(7);
    one.use(1);
    assertThat(one.rotator.status().activeKeyTotal()).hasValue(4);
    one.rotator.usage().share();
    assertThat(one.rotator.status().activeKeyTotal()).hasValue(8);
  }

  @Test
  void restoresTheUsesOfAllInstancesWhenTheCounterLostThem() throws GeneralSecurityException {
    Instance one = new Instance(6400, Duration.ZERO);
    Instance other = new Instance(6400, Duration.ZERO);
    other.use(500);
    other.rotator.usage().shareLast();
    one.use(1000);
    one.rotator.usage().share();
    counters.save(
        ORDERS,
        "{\"format\":1,\"protectedCounts\":{}}",
        counters.load(ORDERS).orElseThrow().generation());

    one.rotator.usage().share();
    one.rotator.usage().shareLast();

    assertThat(total(one.activeKey())).isEqualTo(1500);
  }

  /** A new keyset would not decrypt what the lost one encrypted. */
  @Test
  void createsNoKeysetInPlaceOfOneThatWasUsed() throws GeneralSecurityException {
    Instance instance = new Instance(true);
    instance.rotator.usage().share();
    start(new MemoryKeysetStore(clock));
    instance.use(1);
    instance.rotator.usage().share();

    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> start(new MemoryKeysetStore(clock)))
        .withMessage(
            "Keyset orders is gone from memory/latchkey/shop/orders, although it was used");
  }

  @Test
  void opensTheKeysetThatAnotherInstanceCreatesDuringStartup() {
    MemoryKeysetStore keysets = new MemoryKeysetStore(clock);
    AtomicReference<@Nullable TestInstance> other = new AtomicReference<>();
    ScriptedStore overtaken = new ScriptedStore(keysets);
    overtaken.respond(
        found -> {
          if (found.isEmpty()) {
            TestInstance first = start(keysets);
            first.encrypt();
            first.rotator.usage().share();
            other.set(first);
          }
          return found;
        });

    TestInstance late = start(overtaken);

    assertThat(late.activeKey()).isEqualTo(other.get().activeKey());
  }

  private TestInstance start(KeysetStore keysets) {
    return new TestInstance(
        new TestKeysets(keysets, keyEncryptionKeys).countingIn(totals),
        RotationPolicy.of("rotation.", null, Duration.ZERO, Duration.ZERO, false),
        clock);
  }

  @Test
  void writesNothingAtRestButLearnsWhatOthersUsed() throws GeneralSecurityException {
    Instance idle = new Instance(true);
    idle.rotator.usage().share();
    Instance busy = new Instance(true);
    busy.use(4);
    busy.rotator.usage().share();
    long generation = counters.load(ORDERS).orElseThrow().generation();

    idle.rotator.usage().share();

    assertThat(idle.rotator.status().activeKeyTotal()).hasValue(4);
    assertThat(counters.load(ORDERS).orElseThrow().generation()).isEqualTo(generation);
  }

  @Test
  void rotatesWhenAllInstancesReachedHalfOfTheLimit() throws GeneralSecurityException {
    Instance one = new Instance(true);
    Instance other = new Instance(true);
    one.use(4);
    other.use(1);
    one.rotator.usage().share();
    one.rotator.refresh();
    assertThat(one.generation()).isEqualTo(1);

    other.rotator.usage().share();
    other.rotator.refresh();

    assertThat(other.generation()).isEqualTo(2);
  }

  @Test
  void losesNoUseWhenAnInstanceIsAbandoned() throws GeneralSecurityException {
    Instance crashed = new Instance(6400, Duration.ZERO);
    crashed.rotator.usage().share();
    int used = 0;
    for (int burst = 16; used < 1000; burst = Math.min(50, used / 2)) {
      crashed.use(burst);
      used += burst;

      assertThat(total(crashed.activeKey())).isBetween((long) used, used + 100L);
      crashed.rotator.usage().shareIfDue();
    }

    Instance next = new Instance(6400, Duration.ZERO);
    next.rotator.usage().share();
    assertThat(next.rotator.status().activeKeyTotal().orElse(0)).isBetween(1000L, 1150L);
  }

  @Test
  void countsTheKeyAheadThatIsPromotedNext() throws GeneralSecurityException {
    Instance crashed = new Instance(6400, Duration.ZERO);
    crashed.rotator.usage().share();
    long before = crashed.activeKey();
    crashed.rotator.perform(KeyAction.ROTATE, null, true, "unknown");
    crashed.use(16);

    assertThat(total(crashed.activeKey())).isGreaterThanOrEqualTo(16);
    crashed.use(1);
    crashed.rotator.usage().shareIfDue();
    assertThat(total(before)).as("a key that protects nothing anymore").isZero();
  }

  @Test
  void takesBackWhatItCountedAheadWhenAnInstanceStops() throws GeneralSecurityException {
    Instance one = new Instance(6400, Duration.ZERO);
    one.rotator.usage().share();
    one.use(3);

    one.rotator.usage().shareLast();
    assertThat(total(one.activeKey())).isEqualTo(3);

    one.use(4);
    one.rotator.usage().shareLast();
    assertThat(total(one.activeKey())).isEqualTo(7);
  }

  @Test
  void countsRatherTooMuchWhenTheResponseToTheLastWriteIsLost() throws GeneralSecurityException {
    ScriptedStore unreliable = new ScriptedStore(counters);
    Instance one =
        new Instance(true, repository.countingIn(new UsageTotals(unreliable)), 6400, Duration.ZERO);
    for (RuntimeException failure :
        List.of(
            new WriteConflictException("counter", 1),
            new StoreUnavailableException("no response", ""))) {
      one.rotator.usage().share();
      one.use(3);
      unreliable.loseNextResponse(failure);
      one.rotator.usage().shareLast();
      one.rotator.usage().shareLast();
      assertThat(total(one.activeKey()))
          .isGreaterThanOrEqualTo(one.registry.usage("orders").protectedCount(one.activeKey()));
    }
  }

  @Test
  void takesLittleOfTheLimitWhenManyInstancesAreIdle() {
    long limit = 1L << 32;
    Instance last = null;
    for (int i = 0; i < 64; i++) {
      last = new Instance(limit, Duration.ZERO);
      last.rotator.usage().share();
    }
    assertThat(total(last.activeKey())).isBetween(64L, limit / 64);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1", "null", "9223372036854775807", "1e999999999", "\"many\""})
  void refusesACounterThatCannotBeOne(String count) throws GeneralSecurityException {
    Instance one = new Instance(10, Duration.ZERO);
    String content = "{\"format\":1,\"protectedCounts\":{\"%d\":%s}}";
    counters.save(ORDERS, content.formatted(one.activeKey(), count), 0);
    one.use(5);
    one.rotator.usage().share();
    one.rotator.refresh();

    assertThat(one.rotator.status().activeKeyTotal()).isEmpty();
    assertThat(one.generation()).as("its own uses still count").isEqualTo(2);
  }

  @Test
  void createsNoCounterWhenItMayNot() throws GeneralSecurityException {
    new Instance(true);
    Instance one = new Instance(false);
    one.use(3);
    one.rotator.usage().share();
    assertThat(counters.load(ORDERS)).isEmpty();
    assertThat(one.rotator.status().activeKeyTotal()).isEmpty();

    counters.save(ORDERS, "{\"format\":1,\"protectedCounts\":{}}", 0); // as an operator makes it
    one.rotator.usage().share();
    assertThat(one.rotator.status().activeKeyTotal()).hasValue(3);
  }

  @Test
  void losesNoCountWhenManyInstancesAddConcurrently() throws Exception {
    ExecutorService executor = Executors.newFixedThreadPool(8);
    try {
      List<Callable<Optional<Map<Long, Long>>>> tasks = new ArrayList<>();
      for (int i = 0; i < 8; i++) {
        tasks.add(() -> totals.add(ORDERS, Map.of(1L, 5L, 2L, 1L), Set.of(), true));
      }
      for (Future<Optional<Map<Long, Long>>> each : executor.invokeAll(tasks)) {
        each.get();
      }
    } finally {
      executor.shutdownNow();
    }
    assertThat(totals.add(ORDERS, Map.of(), Set.of(), false)).hasValue(Map.of(1L, 40L, 2L, 8L));
  }

  @Test
  void blocksNoReaderWhileTheStoreIsSlow() throws Exception {
    CountDownLatch asked = new CountDownLatch(1);
    CountDownLatch answer = new CountDownLatch(1);
    ScriptedStore slow = new ScriptedStore(counters);
    slow.respond(
        found -> {
          asked.countDown();
          try {
            answer.await();
          } catch (InterruptedException ex) {
            throw new IllegalStateException(ex);
          }
          return Optional.empty();
        });
    TestKeysets keysets =
        new TestKeysets(new MemoryKeysetStore(clock), new MemoryKeyEncryptionKeys());
    new Instance(true, keysets);
    Instance one = new Instance(true, keysets.countingIn(new UsageTotals(slow)));
    one.use(3);
    ExecutorService executor = Executors.newFixedThreadPool(2);
    try {
      Future<?> sharing = executor.submit(one.rotator.usage()::share);
      asked.await();
      Future<KeysetStatus> status = executor.submit(one.rotator::status);
      assertThat(status.get(30, TimeUnit.SECONDS).activeKeyTotal()).isEmpty();
      answer.countDown();
      sharing.get();
      assertThat(one.rotator.status().activeKeyTotal()).hasValue(3);
    } finally {
      executor.shutdownNow();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "something else",
        "{\"format\":1,\"protectedCounts\":{\"1\":-1}}",
        "{\"format\":1,\"protectedCounts\":{\"1\":9223372036854775807}}",
        "{\"format\":1,\"protectedCounts\":{\"1\":1e999999999}}",
        "{\"format\":1,\"protectedCounts\":{\"1\":null}}",
        "{\"format\":2,\"protectedCounts\":{}}"
      })
  void doesNotOverwriteWhatIsNoCounter(String content) {
    counters.save(ORDERS, content, 0);
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> totals.add(ORDERS, Map.of(1L, 1L), Set.of(), true))
        .withMessage(
            "memory/latchkey/shop/orders is not a usage counter that this version of Latchkey can"
                + " read");
    assertThat(counters.load(ORDERS).orElseThrow().content()).isEqualTo(content);
  }

  @Test
  void warnsOnceThatTheUsesOfOtherInstancesAreUnknown() {
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    Logger logger = (Logger) LoggerFactory.getLogger(RotationEvents.class);
    logger.addAppender(log);
    try {
      Instance one = new Instance(true);
      log.list.clear();
      counters.save(ORDERS, "something else", 0);
      one.rotator.usage().share();
      one.rotator.usage().share();

      assertThat(log.list)
          .singleElement()
          .extracting(ILoggingEvent::getFormattedMessage)
          .asString()
          .startsWith("Keyset orders: only uses on this instance count toward its usage limit. ")
          .contains("Remove it to start again");
    } finally {
      logger.detachAppender(log);
    }
  }

  @Test
  void reportsARateThatCannotBeKeptBelowTheLimitOnceAndWithAdvice() {
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    Logger logger = (Logger) LoggerFactory.getLogger(RotationEvents.class);
    logger.addAppender(log);
    try {
      Instance one = new Instance(4_000_000L, Duration.ofDays(1));
      long active = one.registry.snapshot("orders").metadata().active().id();
      counters.save(
          ORDERS, "{\"format\":1,\"protectedCounts\":{\"%d\":200000}}".formatted(active), 0);
      clock.advance(Duration.ofDays(3)); // as many again in the day that a spare takes: no danger
      one.rotator.usage().share();
      assertThat(one.keysNearLimit()).isEmpty();

      Instance late = new Instance(4_000_000L, Duration.ofDays(60));
      late.rotator.usage().share();
      late.rotator.usage().share();
      assertThat(late.keysNearLimit()).containsExactly(active);

      late.rotator.perform(KeyAction.ROTATE, null, true, "unknown");
      long next = late.registry.snapshot("orders").metadata().active().id();
      counters.save(
          ORDERS,
          "{\"format\":1,\"protectedCounts\":{\"%d\":200000}}".formatted(next),
          counters.load(ORDERS).orElseThrow().generation());
      late.rotator.usage().share();
      late.rotator.usage().share();
      assertThat(late.keysNearLimit()).containsExactly(active, next);
    } finally {
      logger.detachAppender(log);
    }
    assertThat(log.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .filteredOn(it -> it.contains("XAES_256_GCM_192_BIT_NONCE"))
        .hasSize(2);
  }

  @Test
  void doesNotWarnOfWhatIsCountedAheadRightAfterARotation() {
    Instance one = new Instance(1L << 32, Duration.ofMinutes(10));
    Instance other = new Instance(1L << 32, Duration.ofMinutes(10));
    other.rotator.usage().share();

    one.rotator.perform(KeyAction.ROTATE, null, true, "unknown");
    one.rotator.usage().share();

    assertThat(total(one.activeKey())).isGreaterThan(1_000_000);
    assertThat(one.keysNearLimit()).isEmpty();
  }

  private long total(long key) {
    return totals.add(ORDERS, Map.of(), Set.of(), false).orElseThrow().getOrDefault(key, 0L);
  }

  private final class Instance {

    private final KeysetTemplate template = KeysetTemplate.of("AES256_GCM");
    private final KeysetRegistry registry = new KeysetRegistry(Map.of("orders", template.family()));
    private final List<RotationEvent> events = new ArrayList<>();
    private final KeysetOwner rotator;

    private Instance(boolean createIfAbsent) {
      this(createIfAbsent, repository);
    }

    private Instance(boolean createIfAbsent, TestKeysets repository) {
      this(createIfAbsent, repository, 10L, Duration.ZERO);
    }

    private Instance(long maxOperations, Duration propagation) {
      this(true, repository, maxOperations, propagation);
    }

    private Instance(
        boolean createIfAbsent, TestKeysets repository, long maxOperations, Duration propagation) {
      rotator =
          repository.owner(
              TestKeysets.own(
                  ORDERS,
                  template,
                  RotationPolicy.of("rotation.", null, propagation, Duration.ZERO, false)
                      .withMaxOperations(maxOperations),
                  createIfAbsent,
                  Duration.ofHours(12)),
              registry,
              clock,
              events::add);
      rotator.open();
    }

    private void use(int times) throws GeneralSecurityException {
      Aead aead = registry.primitive("orders", Aead.class);
      for (int i = 0; i < times; i++) {
        aead.encrypt(new byte[3], new byte[0]);
      }
    }

    private List<Long> keysNearLimit() {
      return events.stream()
          .filter(RotationEvent.KeyUsageLimitApproaching.class::isInstance)
          .map(event -> ((RotationEvent.KeyUsageLimitApproaching) event).key())
          .toList();
    }

    private long activeKey() {
      return registry.snapshot("orders").metadata().active().id();
    }

    private long generation() {
      return registry.snapshot("orders").generation();
    }
  }
}
