package dev.latchkey.key.rotation.internal.plan;

import static dev.latchkey.key.KeyState.ACTIVE;
import static dev.latchkey.key.KeyState.COMPROMISED;
import static dev.latchkey.key.KeyState.PENDING;
import static dev.latchkey.key.KeyState.RETIRED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.key.KeyDestruction;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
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
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What the planner's steps do to the keys. */
class PlannedStepsTests {

  private static final KeysetId ORDERS = new KeysetId("shop", "orders");
  private static final KeysetTemplate TEMPLATE = KeysetTemplate.of("AES256_GCM");
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration SKEW = Duration.ofHours(1);

  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final KeysetStore store = new MemoryKeysetStore(clock);
  private final ClockTrust trust = new ClockTrust(clock, () -> 0, SKEW, store, true);
  private final RotationPolicy policy =
      RotationPolicy.NEVER.withPeriod(DAY.multipliedBy(30)).withEnd("rotation.", DAY, DAY);

  private DocumentSize size = new DocumentSize(0, 3072);
  private KeysetSnapshot held =
      KeysetSnapshot.of(
          KeysetEditor.create(ORDERS, TEMPLATE, Duration.ZERO).draft(false), 1, clock.instant());

  @Test
  void replacesACompromisedKeyByForceWhenThereIsNoSpare() {
    write(KeysetEditor::promoteSpare);

    write(requested(KeyAction.COMPROMISE, null, true).change());

    assertThat(states()).containsExactly(COMPROMISED, COMPROMISED, ACTIVE, PENDING);
    assertThat(held.metadata().active().compromised()).isFalse();
  }

  @Test
  void promotesNothingWhenARetiredKeyIsCompromisedByForce() {
    long retired = retire();

    Step step = requested(KeyAction.COMPROMISE, retired, true);
    write(step.change());

    assertThat(step.block()).isNull();
    assertThat(states()).containsExactly(COMPROMISED, ACTIVE, PENDING);
  }

  @Test
  void refusesToRotateWhenThereIsNoSpare() {
    write(KeysetEditor::promoteSpare);

    assertRefused(requested(KeyAction.ROTATE, null, true), "there is no next key yet");
  }

  @Test
  void addsKeysToAFullDocumentOnlyInAnEmergency() {
    size = new DocumentSize(2049, 3072);
    clock.advance(DAY.multipliedBy(30));

    assertThat(next().isDue(clock.instant())).isFalse();
    assertRefused(next(), "takes 2 KB of the 3 KB");
    assertRefused(requested(KeyAction.ROTATE, null, true), "the remaining space is reserved");

    write(requested(KeyAction.COMPROMISE, null, false).change());
    assertThat(next().promotes()).isTrue();
    assertThat(next().isDue(clock.instant())).isTrue();
  }

  @Test
  void warnsFromHalfOfTheLimitAndIsFullBeyondTwoThirds() {
    assertThat(new DocumentSize(1535, 3072).warning()).isEmpty();
    assertThat(new DocumentSize(1536, 3072).warning().orElseThrow().text())
        .contains("1 KB of the 3 KB");
    assertThat(new DocumentSize(2048, 3072).warning().orElseThrow().text())
        .doesNotContain("no longer rotates");
    assertThat(new DocumentSize(2049, 3072).warning().orElseThrow().text())
        .contains("no longer rotates");
  }

  @Test
  void correctsOnlyTimesThatAreInTheFuture() {
    Instant created = clock.instant();
    clock.advance(DAY);
    long retired = retire();
    clock.advance(SKEW.negated());
    assertThat(next().action()).isEqualTo(Action.SCHEDULE_DESTROY);

    clock.advance(Duration.ofMillis(-1));
    assertThat(next().action()).isEqualTo(Action.CORRECT_TIMES);
    write(next().change());

    assertThat(held.metadata().find(retired).orElseThrow().times())
        .containsEntry(ACTIVE, created)
        .containsEntry(RETIRED, clock.instant());
  }

  @Test
  void endsNoKeyWhenTheClocksDifferByMoreThanIsAllowed() {
    retire();
    clock.advance(DAY);
    trust.observe(clock.instant().minus(SKEW));
    assertThat(next().isDue(clock.instant())).isTrue();

    trust.observe(clock.instant().minus(SKEW).minusSeconds(1));

    assertThat(next().isDue(clock.instant())).isFalse();
    assertRefused(next(), "the store's clock is 1h behind this instance's");
  }

  @Test
  void saysWhatToDoWithAKeyInAnotherState() {
    long retired = retire();
    long active = held.metadata().active().id();
    long spare = held.metadata().spare().orElseThrow().id();

    assertThat(fix(KeyAction.DESTROY, retired)).startsWith("Schedule it");
    assertThat(fix(KeyAction.DESTROY, active)).contains("rotate first");
    assertThat(fix(KeyAction.DESTROY, spare)).contains("It is the next key");
    assertThat(fix(KeyAction.ENABLE, retired)).contains("a key that is DISABLED");
    assertThat(fix(KeyAction.ENABLE, 0)).isEqualTo("Its keys: %s, %s, %s.", retired, active, spare);
  }

  @Test
  void resumesADestructionButDoesNotRepeatIt() {
    long key = retire();
    write(editor -> editor.destroy(key, "alice", ""));
    assertThat(requested(KeyAction.DESTROY, key, false).block()).isNull();
    assertThat(fix(KeyAction.CANCEL_DESTROY, key)).isEqualTo("Its bytes are gone.");

    KeyDestruction.Receipt receipt =
        new KeyDestruction.Receipt(clock.instant(), List.of(), List.of());
    write(editor -> editor.verified(key, receipt));
    assertRefused(requested(KeyAction.DESTROY, key, true), "was destroyed");

    write(editor -> editor.forget(editor.erased()));
    assertRefused(requested(KeyAction.ENABLE, key, true), "was destroyed");
  }

  private static void assertRefused(Step step, String reason) {
    assertThat(step.block().reason()).contains(reason);
    assertThat(step.block().overridable()).isFalse();
  }

  private String fix(KeyAction action, long key) {
    return requested(action, key, false).block().fix();
  }

  private long retire() {
    long active = held.metadata().active().id();
    write(requested(KeyAction.ROTATE, null, true).change());
    return active;
  }

  private List<KeyState> states() {
    return held.metadata().keys().stream().map(KeyMetadata::state).toList();
  }

  private void write(Consumer<KeysetEditor> change) {
    KeysetEditor editor = KeysetEditor.of(held);
    change.accept(editor);
    held = KeysetSnapshot.of(editor.draft(false), held.generation() + 1, clock.instant());
  }

  private Step next() {
    return planner().next(0, Set.of());
  }

  private Step requested(KeyAction action, @Nullable Long key, boolean force) {
    return planner().requested(action, key, force, id -> Optional.empty(), id -> Optional.empty());
  }

  private RotationPlanner planner() {
    PromotionRule rule = new PromotionRule(ORDERS, store, Duration.ZERO, null, Duration.ZERO);
    return new RotationPlanner(
        TEMPLATE,
        policy,
        false,
        rule,
        held.metadata(),
        size,
        clock.instant(),
        trust,
        Set.of(),
        Staging.NONE,
        /* spareFollows= */ false);
  }
}
