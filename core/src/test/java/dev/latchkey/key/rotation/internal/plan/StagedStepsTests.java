package dev.latchkey.key.rotation.internal.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus.NextStep.Action;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.test.MutableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When the planner takes the two steps of a keyset whose indexes have next columns. */
class StagedStepsTests {

  private static final KeysetId INDEX = new KeysetId("shop", "index");
  private static final KeysetTemplate TEMPLATE = KeysetTemplate.of("HMAC_SHA256_PRF");
  private static final Duration STALENESS = Duration.ofHours(12);
  private static final Duration DRAIN = Duration.ofMinutes(10);
  private static final Duration WAIT = STALENESS.plus(DRAIN);
  private static final Duration EMERGENCY = Duration.ofMinutes(12);

  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final KeysetStore store = new MemoryKeysetStore(clock);
  private RotationPolicy policy = RotationPolicy.NEVER.withPeriod(Duration.ofDays(90));
  private Duration staleness = STALENESS;
  private Staging staging = Staging.waitingFor(null);
  private KeysetSnapshot held =
      KeysetSnapshot.of(
          KeysetEditor.create(INDEX, TEMPLATE, Duration.ZERO).draft(false), 1, clock.instant());

  @Test
  void takesOneStepEveryHalfPeriod() {
    takes(Action.PROMOTE, Duration.ofDays(90));
    takes(Action.ADD_SPARE, Duration.ofDays(45));
    takes(Action.PROMOTE, Duration.ofDays(45));
  }

  @Test
  void takesBothStepsOnceWhenARotationIsRequestedTwice() {
    takes(Action.PROMOTE, Duration.ofDays(90));
    long old = held.metadata().active().id();
    request(KeyAction.ROTATE);
    takes(Action.ADD_SPARE, WAIT);
    request(KeyAction.ROTATE);
    takes(Action.PROMOTE, WAIT);

    assertThat(held.metadata().find(old).orElseThrow().since()).isEqualTo(clock.instant());
    takes(Action.ADD_SPARE, Duration.ofDays(45));
  }

  @Test
  void waitsForTheEmergencyPropagationWhileACompromisedKeyIsActive() {
    takes(Action.PROMOTE, Duration.ofDays(90));
    long old = held.metadata().active().id();
    request(KeyAction.ROTATE);
    request(KeyAction.COMPROMISE);
    takes(Action.ADD_SPARE, EMERGENCY);
    takes(Action.PROMOTE, EMERGENCY);

    assertThat(planner().unnoticedReplacement(old)).contains(clock.instant());
  }

  @Test
  void waitsForThePropagationOnASingleInstance() {
    staleness = null;
    held =
        KeysetSnapshot.of(
            KeysetEditor.create(INDEX, TEMPLATE, DRAIN).draft(false), 1, clock.instant());
    takes(Action.PROMOTE, Duration.ofDays(90));
    request(KeyAction.ROTATE);

    takes(Action.ADD_SPARE, DRAIN);
  }

  @Test
  void waitsForOpenTransactionsOnASingleInstanceWithoutPropagation() {
    staleness = null;
    held =
        KeysetSnapshot.of(
            KeysetEditor.create(INDEX, TEMPLATE, Duration.ZERO).draft(false), 1, clock.instant());
    takes(Action.PROMOTE, Duration.ofDays(90));
    request(KeyAction.ROTATE);

    takes(Action.ADD_SPARE, Duration.ofSeconds(30));
  }

  @Test
  void waitsForAPropagationThatWasConfiguredAfterTheKeysWereCreated() {
    staleness = null;
    takes(Action.PROMOTE, Duration.ofDays(90));
    policy = RotationPolicy.of("rotation.", Duration.ofDays(90), DRAIN, DRAIN, false);
    request(KeyAction.ROTATE);

    takes(Action.ADD_SPARE, DRAIN);
  }

  @Test
  void waitsForANewColumnWhenTheRotationIsOverdue() {
    clock.advance(Duration.ofDays(400));
    staging = staging.since(clock.instant());

    takes(Action.PROMOTE, WAIT);
  }

  @Test
  void disablesAnOlderKeyWhileTheDataHoldsAStepBack() {
    policy = policy.withEnd("rotation.", Duration.ofDays(60), null);
    takes(Action.PROMOTE, Duration.ofDays(90));
    staging = Staging.waitingFor(new Step.Block("a row failed", "Fix it."));

    clock.advance(Duration.ofDays(50));
    assertThat(next().shown().blockedBy()).isEqualTo("a row failed");
    clock.advance(Duration.ofDays(10));
    assertThat(next().action()).isEqualTo(Action.DISABLE);
  }

  private void takes(Action action, Duration after) {
    assertThat(next().at()).isEqualTo(clock.instant().plus(after));
    clock.advance(after.minusMillis(1));
    assertThat(planner().awaitsData(0)).as("a check before the wait is over").isFalse();
    assertThat(next().isDue(clock.instant())).isFalse();
    clock.advance(Duration.ofMillis(1));
    assertThat(planner().awaitsData(0)).isTrue();
    assertThat(next().action()).isEqualTo(action);
    write(next());
  }

  private void request(KeyAction action) {
    write(planner().requested(action, null, false, id -> Optional.empty(), id -> Optional.empty()));
  }

  private void write(Step step) {
    assertThat(step.block()).isNull();
    KeysetEditor editor = KeysetEditor.of(held);
    step.change().accept(editor);
    held = KeysetSnapshot.of(editor.draft(false), held.generation() + 1, clock.instant());
  }

  private Step next() {
    return planner().next(0, Set.of());
  }

  private RotationPlanner planner() {
    return new RotationPlanner(
        TEMPLATE,
        policy,
        false,
        new PromotionRule(INDEX, store, EMERGENCY, staleness, DRAIN),
        held.metadata(),
        new DocumentSize(0, 3072),
        clock.instant(),
        new ClockTrust(clock, () -> 0, Duration.ofHours(1), store, true),
        Set.of(),
        staging,
        /* spareFollows= */ false);
  }
}
