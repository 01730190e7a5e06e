package dev.latchkey.key.rotation.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.internal.data.KeySearch;
import dev.latchkey.key.rotation.internal.plan.Step.Block;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.TestKeysets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** When the databases are searched, and for which keys. */
class ErasureSearchTests {

  private static final RotationPolicy AUTOMATIC =
      RotationPolicy.NEVER.withEnd("rotation.", Duration.ofDays(365), Duration.ofDays(7));

  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final ScriptedBackend backend = new ScriptedBackend(clock);
  private final List<TestInstance> keysets = new ArrayList<>();
  private final List<List<Long>> searches = new ArrayList<>();
  private final Set<Long> inTables = new HashSet<>();

  private final KeySearch databases =
      new KeySearch() {
        @Override
        public boolean hasDatabase() {
          return true;
        }

        @Override
        public Result find(List<DueKey> keys, Consumer<String> progress) {
          assertThat(keysets).noneMatch(it -> Thread.holdsLock(it.rotator));
          assertThat(keys).allMatch(it -> it.prefix().equals("01%08x".formatted(it.id())));
          searches.add(keys.stream().map(DueKey::id).toList());
          Map<DueKey, Block> refusals = new HashMap<>();
          keys.stream()
              .filter(it -> inTables.contains(it.id()))
              .forEach(it -> refusals.put(it, new Block("a table has it", "Delete the rows.")));
          return new Result(refusals, List.of());
        }
      };

  @Test
  void searchesOnceWhenAnOperatorTakesSeveralRounds() {
    TestInstance instance = start(RotationPolicy.NEVER, backend);
    long key = schedule(instance);
    assertThat(searches).isEmpty();
    clock.advance(Duration.ofDays(7));

    backend.denied.add("fence");
    instance.perform(KeyAction.DESTROY, key);
    pass(Duration.ofHours(1), instance);
    backend.denied.clear();
    instance.perform(KeyAction.DESTROY, key);

    assertThat(instance.key(key).erased()).isTrue();
    assertThat(searches).containsExactly(List.of(key));
  }

  @Test
  void searchesOnceForTheKeysOfSeveralKeysets() {
    TestInstance one = start(RotationPolicy.NEVER, backend);
    TestInstance other = start(RotationPolicy.NEVER, new ScriptedBackend(clock));
    List<Long> keys = List.of(schedule(one), schedule(one));
    long further = schedule(other);
    clock.advance(Duration.ofDays(7));

    other.rotator.erasureSearch().expect(List.of(further));

    assertThat(one.rotator.destroy(keys, "alice")).isEmpty();
    assertThat(other.rotator.destroy(List.of(further), "alice")).isEmpty();
    assertThat(searches).hasSize(1);
    assertThat(searches.getFirst()).containsExactlyInAnyOrder(keys.get(0), keys.get(1), further);
  }

  @Test
  void destroysOtherKeysAutomaticallyAndBacksOffForOneThatIsRefused() {
    TestInstance instance = start(AUTOMATIC, backend);
    long needed = schedule(instance);
    long free = schedule(instance);
    inTables.add(needed);

    clock.advance(Duration.ofDays(7));
    instance.rotator.refreshKeys();
    assertThat(searches).isEmpty();
    pass(Duration.ofHours(1), instance);
    assertThat(searches.getFirst()).containsExactlyInAnyOrder(needed, free);
    assertThat(instance.key(free).erased()).isTrue();

    for (int step = 0; step < 144; step++) {
      pass(Duration.ofMinutes(10), instance);
    }
    assertThat(searches).as("searches in a day").hasSizeBetween(6, 9);
    assertThat(instance.key(needed).destruction()).isNull();

    instance.perform(KeyAction.CANCEL_DESTROY, needed);
    assertThat(instance.rotator.problems()).isEmpty();
  }

  @Test
  void searchesWithoutADelayInARefreshOnRequest() {
    TestInstance instance = start(AUTOMATIC, backend);
    long key = schedule(instance);
    clock.advance(Duration.ofDays(7));

    instance.rotator.refresh();

    assertThat(instance.key(key).erased()).isTrue();
    assertThat(searches).containsExactly(List.of(key));
  }

  private TestInstance start(RotationPolicy policy, ScriptedBackend store) {
    keysets.add(new TestInstance(new TestKeysets(store, store), policy, clock));
    ErasureSearch.require(
        databases, keysets.stream().map(it -> it.rotator.erasureSearch()).toList());
    return keysets.getLast();
  }

  private static long schedule(TestInstance instance) {
    long key = instance.activeKey();
    instance.rotator.perform(KeyAction.ROTATE, null, true, "alice");
    instance.rotator.perform(KeyAction.SCHEDULE_DESTROY, key, true, "alice");
    return key;
  }

  private void pass(Duration time, TestInstance instance) {
    clock.advance(time);
    instance.rotator.refreshKeys();
    if (instance.rotator.hasPostponedSteps()) {
      instance.rotator.takePostponedSteps();
    }
  }
}
