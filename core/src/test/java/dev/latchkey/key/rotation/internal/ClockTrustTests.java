package dev.latchkey.key.rotation.internal;

import static dev.latchkey.key.KeyState.DESTROY_SCHEDULED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.KeysetStatus.NextStep;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.key.rotation.internal.plan.ClockTrust;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.ScriptedStore;
import dev.latchkey.test.internal.TestKeysets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A clock that is wrong for a while ends the use of no key, and stops no rotation for good. */
class ClockTrustTests {

  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration MONTH = Duration.ofDays(30);
  private static final Duration FIFTY_YEARS = Duration.ofDays(365 * 50);

  private final MutableClock storeClock = new MutableClock(START);
  private final MutableClock ownClock = new MutableClock(START);
  private TestKeysets repository =
      new TestKeysets(new MemoryKeysetStore(storeClock), new MemoryKeyEncryptionKeys());
  private long nanos;
  private @Nullable Duration period = MONTH;

  @Test
  void endsNoKeyWhileTheClocksDiffer() {
    KeysetOwner rotator = rotator(ownClock, this::elapsed);
    advance(DAY.multipliedBy(2));
    rotator.perform(KeyAction.ROTATE, null, false, "unknown");
    rotator.refresh();

    storeClock.advance(FIFTY_YEARS);
    rotator.refresh();
    rotator.refresh();

    assertThat(rotator.status().problem())
        .contains("the store's clock is 18250d ahead of this instance's")
        .contains(
            "No key is disabled or destroyed automatically while clocks differ, or for 24 hours"
                + " after a clock has jumped");
    assertThat(states(rotator)).doesNotContain(DESTROY_SCHEDULED);
    assertThat(states(rotator).stream().filter(KeyState.RETIRED::equals))
        .as("promotion goes by the store's clock alone")
        .hasSizeGreaterThan(1);
  }

  @Test
  void rotatesAgainWhenTheClockIsRight() {
    KeysetOwner rotator = rotator(ownClock, this::elapsed);
    advance(DAY.multipliedBy(2));
    storeClock.advance(FIFTY_YEARS);
    rotator.perform(KeyAction.ROTATE, null, false, "unknown");
    assertThat(active(rotator).since()).isAfter(START.plus(FIFTY_YEARS));

    storeClock.advance(FIFTY_YEARS.negated());
    rotator.refresh();
    rotator.refresh();

    assertThat(rotator.status().problem()).isNull();
    assertThat(rotator.status().freshness().lastProvedRead()).isEqualTo(storeClock.instant());
    assertThat(rotator.status().next().action()).isEqualTo(NextStep.Action.SCHEDULE_DESTROY);
    assertThat(rotator.status().next().at()).isEqualTo(storeClock.instant().plus(DAY));
    long before = active(rotator).id();
    advance(MONTH);
    rotator.refresh();
    assertThat(active(rotator).id()).isNotEqualTo(before);
  }

  @Test
  void doesNotCorrectTimesWhileTheClocksDiffer() {
    KeysetOwner rotator = rotator(ownClock, this::elapsed);
    advance(DAY);
    List<KeyMetadata> before = rotator.status().metadata().keys();

    storeClock.advance(FIFTY_YEARS.negated());
    rotator.refresh();

    assertThat(rotator.status().problem()).contains("behind this instance's");
    assertThat(rotator.status().metadata().keys()).isEqualTo(before);
  }

  @Test
  void endsNoKeyForADayAfterTheOnlyClockJumped() {
    KeysetOwner rotator = rotator(storeClock, this::elapsed, null);
    advance(DAY.multipliedBy(2));
    rotator.perform(KeyAction.ROTATE, null, false, "unknown");
    rotator.refresh();
    long retired =
        rotator.status().metadata().keys().stream()
            .filter(key -> key.state() == KeyState.RETIRED)
            .findFirst()
            .orElseThrow()
            .id();

    storeClock.advance(FIFTY_YEARS); // and no time has passed
    rotator.refresh();
    rotator.refresh();
    assertThat(rotator.status().problem()).contains("the clock went forward by 18250d");
    assertThat(rotator.status().metadata().find(retired).orElseThrow().state())
        .isEqualTo(KeyState.RETIRED);

    advance(DAY);
    rotator.refresh();
    assertThat(rotator.status().problem()).isNull();
    assertThat(rotator.status().metadata().find(retired).orElseThrow().state())
        .isEqualTo(DESTROY_SCHEDULED);
  }

  @Test
  void endsNoKeyForADayWhenTheOnlyClockMayBeAheadAtStartup() {
    KeysetOwner before = rotator(storeClock, this::elapsed, null);
    advance(DAY);
    before.perform(KeyAction.ROTATE, null, false, "unknown");
    storeClock.advance(FIFTY_YEARS);

    KeysetOwner rotator = rotator(storeClock, this::elapsed, null);
    rotator.refresh();
    rotator.refresh();
    assertThat(rotator.status().problem())
        .contains("the clock went forward by 18250d: it was set, or this application did not run");
    assertThat(states(rotator)).contains(KeyState.RETIRED).doesNotContain(DESTROY_SCHEDULED);

    advance(DAY);
    rotator.refresh();
    assertThat(states(rotator)).contains(DESTROY_SCHEDULED);
  }

  @Test
  void endsNoKeyForADayWhenTheClockOfAKeysetWithoutAPeriodIsYearsAhead() {
    period = null;
    rotator(storeClock, this::elapsed, null).perform(KeyAction.ROTATE, null, true, "unknown");
    storeClock.advance(FIFTY_YEARS);

    KeysetOwner rotator = rotator(storeClock, this::elapsed, null);
    rotator.refresh();
    assertThat(states(rotator)).doesNotContain(DESTROY_SCHEDULED);
    assertThat(rotator.status().problem()).contains("the clock went forward by 18250d");

    advance(DAY);
    rotator.refresh();
    assertThat(states(rotator)).contains(DESTROY_SCHEDULED);
  }

  @Test
  void endsKeysOfAKeysetWithoutAPeriodWhenRestartedAfterMonths() {
    period = null;
    rotator(storeClock, this::elapsed, null).perform(KeyAction.ROTATE, null, true, "unknown");
    advance(MONTH.multipliedBy(6));

    KeysetOwner rotator = rotator(storeClock, this::elapsed, null);
    rotator.refresh();

    assertThat(states(rotator)).contains(DESTROY_SCHEDULED);
  }

  @Test
  void showsNoProblemWhenAnOldKeysetWithoutAPeriodHasNoKeyToEnd() {
    period = null;
    rotator(storeClock, this::elapsed, null);
    advance(FIFTY_YEARS);

    assertThat(rotator(storeClock, this::elapsed, null).status().problem()).isNull();
  }

  @Test
  void continuesThePauseWhenRestartedAfterTheJumpWasStored() {
    KeysetOwner before = rotator(storeClock, this::elapsed, null);
    advance(DAY);
    before.perform(KeyAction.ROTATE, null, false, "unknown");
    storeClock.advance(FIFTY_YEARS);
    before.refresh();
    assertThat(active(before).since()).isAfter(START.plus(FIFTY_YEARS));
    advance(Duration.ofHours(23));

    KeysetOwner rotator = rotator(storeClock, this::elapsed, null);
    rotator.refresh();
    assertThat(states(rotator)).doesNotContain(DESTROY_SCHEDULED);
    assertThat(rotator.status().problem()).contains("the clock went forward by 18250d");

    advance(Duration.ofHours(1));
    rotator.refresh();
    assertThat(states(rotator)).contains(DESTROY_SCHEDULED);
    assertThat(rotator(storeClock, this::elapsed, null).status().problem()).isNull();
  }

  @Test
  void doesNotPauseWhenRestartedAfterARotationThatWasHoursLate() {
    KeysetOwner before = rotator(storeClock, this::elapsed, null);
    advance(MONTH.plusHours(16));
    before.refresh();
    assertThat(states(before)).contains(KeyState.RETIRED);

    assertThat(rotator(storeClock, this::elapsed, null).status().problem()).isNull();
  }

  @Test
  void endsNoKeyForADayAfterTheClockOfADatabaseInThisProcessJumped() {
    repository = new TestKeysets(new InThisProcess(), new MemoryKeyEncryptionKeys());
    KeysetOwner rotator = rotator(storeClock, this::elapsed);
    advance(DAY.multipliedBy(2));
    rotator.perform(KeyAction.ROTATE, null, false, "unknown");

    storeClock.advance(FIFTY_YEARS);
    rotator.refresh();
    rotator.refresh();

    assertThat(rotator.status().problem()).contains("the clock went forward by 18250d");
    assertThat(states(rotator)).contains(KeyState.RETIRED).doesNotContain(DESTROY_SCHEDULED);
  }

  private final class InThisProcess extends ScriptedStore {

    InThisProcess() {
      super(storeClock);
    }

    @Override
    public boolean hasOwnClock() {
      return false;
    }
  }

  /** The store's clock confirms the time. */
  @Test
  void endsKeysOfASharedStoreAfterTheMachineWasSuspended() {
    KeysetOwner rotator = rotator(ownClock, this::elapsed);
    advance(DAY);
    rotator.perform(KeyAction.ROTATE, null, false, "unknown");

    storeClock.advance(DAY);
    ownClock.advance(DAY); // and the clock that measures durations stood still
    rotator.refresh();

    assertThat(rotator.status().problem()).isNull();
    assertThat(states(rotator)).contains(DESTROY_SCHEDULED);
  }

  @Test
  void changesNoTimesWhenTheOnlyClockIsNotSetAtStartup() {
    KeysetOwner before = rotator(storeClock, this::elapsed, null);
    advance(DAY);
    before.perform(KeyAction.ROTATE, null, false, "unknown");
    List<KeyMetadata> keys = before.status().metadata().keys();

    storeClock.advance(FIFTY_YEARS.negated()); // as on a machine that does not keep the time
    KeysetOwner rotator = rotator(storeClock, this::elapsed, null);
    rotator.refresh();
    assertThat(rotator.status().problem()).contains("the clock was set back by 18250d");

    storeClock.advance(FIFTY_YEARS.plus(DAY));
    rotator.refresh();
    assertThat(rotator.status().metadata().keys()).isEqualTo(keys);
  }

  @Test
  void refusesToDestroyAKeyWhileTheClocksDiffer() {
    KeysetOwner rotator = rotator(ownClock, this::elapsed);
    advance(DAY.multipliedBy(2));
    rotator.perform(KeyAction.ROTATE, null, false, "unknown");
    long retired = states(rotator).indexOf(KeyState.RETIRED);
    long id = rotator.status().metadata().keys().get((int) retired).id();
    rotator.perform(KeyAction.SCHEDULE_DESTROY, id, true, "unknown");

    storeClock.advance(Duration.ofDays(8));

    assertThatExceptionOfType(RotationRefusedException.class)
        .isThrownBy(() -> rotator.perform(KeyAction.DESTROY, id, true, "unknown"))
        .withMessageContaining("ahead of this instance's")
        .satisfies(refusal -> assertThat(refusal.action()).contains("Correct the clocks"));
    ownClock.advance(Duration.ofDays(8));
    nanos += Duration.ofDays(8).toNanos();
    rotator.perform(KeyAction.DESTROY, id, true, "unknown");
    assertThat(rotator.status().metadata().find(id).orElseThrow().state())
        .isEqualTo(KeyState.DESTROYED);
  }

  private KeysetOwner rotator(Clock own, LongSupplier nanoTime) {
    return rotator(own, nanoTime, Duration.ofHours(12));
  }

  private KeysetOwner rotator(Clock own, LongSupplier nanoTime, @Nullable Duration maxStaleness) {
    KeysetTemplate template = KeysetTemplate.of("AES256_GCM");
    KeysetOwner rotator =
        repository.owner(
            TestKeysets.own(
                new KeysetId("shop", "orders"),
                template,
                RotationPolicy.of("rotation.", period, DAY, DAY, false)
                    .withEnd("rotation.", DAY, Duration.ofDays(7)),
                true,
                maxStaleness),
            new KeysetRegistry(Map.of("orders", template.family())),
            own,
            new ClockTrust(
                own, nanoTime, Duration.ofHours(1), repository.store(), maxStaleness != null),
            event -> {});
    rotator.open();
    return rotator;
  }

  private long elapsed() {
    return nanos;
  }

  private void advance(Duration duration) {
    storeClock.advance(duration);
    ownClock.advance(duration);
    nanos += duration.toNanos();
  }

  private static List<KeyState> states(KeysetOwner rotator) {
    return rotator.status().metadata().keys().stream().map(KeyMetadata::state).toList();
  }

  private static KeyMetadata active(KeysetOwner rotator) {
    KeysetStatus status = rotator.status();
    return status.metadata().active();
  }
}
