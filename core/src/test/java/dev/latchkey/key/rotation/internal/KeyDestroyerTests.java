package dev.latchkey.key.rotation.internal;

import static dev.latchkey.key.KeyState.DESTROY_SCHEDULED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.key.KeyDestruction;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.internal.DestructionReceipts;
import dev.latchkey.key.document.internal.KeysetErasure;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.TestKeysets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Destructions that meet an operator, another instance, a slow count or a failing store. */
class KeyDestroyerTests {

  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final ScriptedBackend backend = new ScriptedBackend(clock);
  private final ScriptedBackend receipts = new ScriptedBackend(clock);
  private final TestKeysets keysets =
      new TestKeysets(backend, backend).filingIn(new DestructionReceipts(receipts));
  private final TestInstance instance = new TestInstance(keysets, RotationPolicy.NEVER, clock);
  private final long key = instance.activeKey();

  /** For each count, whether it kept the keyset from being refreshed. */
  private final List<Boolean> counts = new ArrayList<>();

  private long rows;

  @BeforeEach
  void schedule() {
    instance.perform(KeyAction.ROTATE, null);
    instance.perform(KeyAction.SCHEDULE_DESTROY, key);
    clock.advance(RotationPolicy.TIME_TO_NOTICE);
    instance
        .rotator
        .data()
        .add(
            TestKeysets.counted(
                (keyset, id) -> {
                  counts.add(Thread.holdsLock(instance.rotator));
                  return rows;
                }));
  }

  @Test
  void countsOnceWithoutTheLockAndOnlyWhileTheKeyExists() {
    backend.denied.add("erase");
    assertThatExceptionOfType(RotationRefusedException.class)
        .isThrownBy(() -> instance.perform(KeyAction.DESTROY, instance.activeKey()));

    instance.perform(KeyAction.DESTROY, key);
    instance.perform(KeyAction.DESTROY, key);

    assertThat(counts).containsExactly(false);
  }

  @Test
  void namesEverythingThatAnOperatorHasToDoAndWritesNoReceiptBefore() {
    backend.denied.addAll(List.of("erase", "trim"));

    instance.perform(KeyAction.DESTROY, key);
    assertThat(instance.status().openDestructions().get(key).commands())
        .containsExactly("erase", "trim");

    backend.denied.remove("trim");
    instance.perform(KeyAction.DESTROY, key);
    assertThat(instance.status().openDestructions().get(key).commands()).containsExactly("erase");
    assertThat(instance.key(key).erased()).isFalse();
  }

  @Test
  void warnsOnlyOfTheCommandsThatErase() {
    backend.denied.addAll(List.of("fence", "erase"));
    instance.perform(KeyAction.DESTROY, key);
    assertThat(remedy().toString()).contains("which erases nothing", "fence");
    assertThat(remedy().risks()).isEmpty();

    backend.denied.remove("fence");
    instance.perform(KeyAction.DESTROY, key);

    assertThat(remedy().toString()).contains("erase").doesNotContain("erases nothing");
    assertThat(remedy().risks()).contains("What these commands erase cannot be recovered.");
  }

  @Test
  void namesTheFixOfAFailureThatNeedsNoOperator() {
    backend.beforeSave =
        () -> {
          throw new StoreUnavailableException("The store is unavailable", "Start the store.");
        };

    assertThatExceptionOfType(StoreUnavailableException.class)
        .isThrownBy(() -> instance.perform(KeyAction.DESTROY, key));

    assertThat(instance.status().openDestructions().get(key).fix()).isEqualTo("Start the store.");
  }

  @Test
  void showsAnOpenDestructionToACommandWithoutResumingIt() {
    backend.denied.add("erase");
    instance.perform(KeyAction.DESTROY, key);
    backend.denied.clear();
    KeysetTemplate template = KeysetTemplate.of("AES256_GCM");
    KeysetOwner command =
        keysets.action(
            TestKeysets.own(TestInstance.ORDERS, template, RotationPolicy.NEVER, false, null),
            new KeysetRegistry(Map.of("orders", template.family())),
            clock);

    command.open();
    command.refresh();

    assertThat(command.status().metadata().isErased(key)).isFalse();
    assertThat(command.status().openDestructions()).containsOnlyKeys(key);
    assertThat(command.problems())
        .anyMatch(it -> it.remedy().allRequests().contains(Request.destroy(key)));
  }

  @Test
  void countsAgainBeforeItResumesAndKeepsAKeyThatIsNeededMeanwhile() {
    backend.denied.add("fence");
    instance.perform(KeyAction.DESTROY, key);
    backend.denied.clear();

    rows = 1;
    resumeInTheBackground();
    assertThat(instance.key(key).state()).isEqualTo(DESTROY_SCHEDULED);

    rows = 0;
    resumeInTheBackground();
    assertThat(instance.key(key).erased()).isTrue();
    assertThat(counts).containsExactly(false, false, false);
  }

  @Test
  void givesUpAndErasesNothingWhenEveryWriteConflicts() {
    backend.calls.clear();
    backend.beforeSave =
        () -> {
          throw new WriteConflictException("orders", 3);
        };

    assertThatExceptionOfType(WriteConflictException.class)
        .isThrownBy(() -> instance.perform(KeyAction.DESTROY, key));

    assertThat(backend.calls).hasSize(5).containsOnly("fence");
    assertThat(instance.key(key).state()).isEqualTo(DESTROY_SCHEDULED);
  }

  @Test
  void readsReceiptsUntilItKnowsThemAndThenNoLonger() {
    TestInstance other = new TestInstance(keysets, RotationPolicy.NEVER, clock);
    receipts.beforeLoad = () -> receipts.calls.add("load");
    instance.perform(KeyAction.DESTROY, key);
    assertThat(receipts.calls).hasSize(1);

    other.rotator.refresh();
    other.rotator.refresh();

    assertThat(receipts.calls).hasSize(2);
    assertThat(other.key(key).destruction()).isEqualTo(instance.key(key).destruction());
  }

  @Test
  void isFrozenWhileTheReceiptsHaveANewerFormat() {
    receipts.save(TestInstance.ORDERS, "{\"format\":2}", 0);

    instance.perform(KeyAction.DESTROY, key);

    assertThat(instance.key(key).erased()).isTrue();
    assertThat(instance.status().frozen()).isTrue();
  }

  @Test
  void erasesNothingWhenTheKeysetIsGone() {
    KeysetErasure erasure = new KeysetErasure(new MemoryKeysetStore(clock), backend);

    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> erasure.erase(TestInstance.ORDERS, new KeyDestruction.Fence(1, ""), true))
        .withMessageContaining("is gone");
    assertThat(backend.calls).doesNotContain("trim");
  }

  private Remedy remedy() {
    return instance.rotator.problems().stream()
        .filter(it -> it.finding().toString().contains("is waiting"))
        .findAny()
        .orElseThrow()
        .remedy();
  }

  private void resumeInTheBackground() {
    clock.advance(KeyDestroyer.INTERVAL);
    instance.rotator.refreshKeys();
    assertThat(instance.rotator.hasPostponedSteps()).isTrue();
    instance.rotator.takePostponedSteps();
  }
}
