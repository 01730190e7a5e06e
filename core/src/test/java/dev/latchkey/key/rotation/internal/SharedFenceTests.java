package dev.latchkey.key.rotation.internal;

import static dev.latchkey.key.KeyState.DESTROYED;
import static dev.latchkey.key.KeyState.DESTROY_SCHEDULED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.WriteConflictException;
import dev.latchkey.key.KeyDestruction.Fence;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.OperatorNeededException;
import dev.latchkey.key.document.internal.DestructionReceipts;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationEvent.KeyDestroyed;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.ScriptedKms;
import dev.latchkey.test.internal.TestKeysets;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Several keys of a keyset are destroyed together, with a KMS that only an operator changes. */
class SharedFenceTests {

  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final ScriptedBackend store = new ScriptedBackend(clock);
  private final VersionedKms kms = new VersionedKms();
  private final TestKeysets keysets =
      new TestKeysets(store, kms).filingIn(DestructionReceipts.nextTo(store));
  private final TestInstance instance = new TestInstance(keysets, RotationPolicy.NEVER, clock);
  private final Map<Long, byte[]> ciphertexts = new HashMap<>();
  private final List<Long> keys = new ArrayList<>(List.of(schedule(), schedule(), schedule()));
  private final Set<Long> needed = new HashSet<>();
  private final List<Long> countedWithoutLock = new ArrayList<>();

  @BeforeEach
  void waitAndCount() {
    clock.advance(RotationPolicy.TIME_TO_NOTICE);
    instance
        .rotator
        .data()
        .add(
            TestKeysets.counted(
                (keyset, key) -> {
                  if (!Thread.holdsLock(instance.rotator)) {
                    countedWithoutLock.add(key);
                  }
                  return needed.contains(key) ? 1 : 0;
                }));
  }

  @Test
  void needsTwoRoundsAndThreeWritesAndCallsOnlyTheSecondRoundIrreversible() {
    long before = instance.status().generation();

    assertThat(destroy()).isEmpty();
    assertThat(problem()).contains("`rotate`").doesNotContain("Risk", "trim");
    kms.newest++;
    assertThat(destroy()).isEmpty();
    assertThat(problem()).contains("`trim`", "cannot be recovered");
    assertThat(keys).map(this::fence).containsOnly(new Fence(before + 2, "1"));
    kms.oldest++;
    assertThat(destroy()).isEmpty();

    assertThat(instance.status().generation()).isEqualTo(before + 3);
    assertEachKeyHasItsReceipt();
  }

  @Test
  void keepsAKeyThatStillWaitsOrHasData() {
    long withData = keys.get(1);
    long early = schedule();
    keys.add(0, early);
    needed.add(withData);
    kms.newest++;
    kms.oldest++;

    assertThat(destroy()).containsExactlyInAnyOrder(early, withData);

    for (Long kept : List.of(early, withData)) {
      instance.perform(KeyAction.CANCEL_DESTROY, kept);
      assertThat(instance.opens(ciphertexts.get(kept))).isTrue();
      keys.remove(kept);
    }
    assertEachKeyHasItsReceipt();
  }

  @Test
  void resumesInOneWriteAndGivesALateKeyAFenceOfItsOwn() {
    destroy();
    needed.add(keys.get(0));
    kms.newest++;
    countedWithoutLock.clear();

    refreshAfter(Duration.ZERO);
    assertThat(countedWithoutLock).isEqualTo(keys);
    assertThat(fence(keys.get(1))).isNotNull().isEqualTo(fence(keys.get(2)));

    needed.clear();
    refreshAfter(KeyDestroyer.INTERVAL);
    assertThat(instance.key(keys.get(0)).state()).isEqualTo(DESTROY_SCHEDULED);

    kms.newest++;
    kms.oldest++;
    refreshAfter(KeyDestroyer.INTERVAL);
    assertThat(fence(keys.remove(0)).retained()).isEqualTo("2");
    assertEachKeyHasItsReceipt();
  }

  @Test
  void sharesTheFenceBetweenSingleRequestsButTakesNoKeyWithoutARequest() {
    long unrequested = keys.remove(1);
    Runnable eachAlone = () -> keys.forEach(key -> instance.perform(KeyAction.DESTROY, key));

    eachAlone.run();
    kms.newest++;
    eachAlone.run();
    kms.oldest++;
    eachAlone.run();

    assertEachKeyHasItsReceipt();
    assertThat(instance.key(unrequested).state()).isEqualTo(DESTROY_SCHEDULED);
  }

  @Test
  void checksAndCountsAgainWhenAnotherInstanceWritesFirst() {
    TestInstance other = new TestInstance(keysets, RotationPolicy.NEVER, clock);
    destroy();
    kms.newest++;
    store.beforeSave =
        () -> {
          store.beforeSave = () -> {};
          other.perform(KeyAction.CANCEL_DESTROY, keys.get(0));
          needed.add(keys.get(1));
          kms.newest++;
          throw new WriteConflictException("orders", 1);
        };

    assertThat(destroy()).containsExactlyInAnyOrder(keys.get(0), keys.get(1));

    assertThat(fence(keys.get(2)).retained()).isEqualTo("2");
  }

  @Test
  void doesNotUseUpTheNewVersionWithARewrap() {
    rotateJustBeforeTheRewrap();

    refreshAfter(Duration.ofMinutes(1));

    assertThat(keys).map(key -> instance.key(key).state()).containsOnly(DESTROYED);
  }

  @Test
  void stillRewrapsWhenNoKeyMayEnd() {
    rotateJustBeforeTheRewrap();
    needed.addAll(keys);

    refreshAfter(Duration.ofMinutes(5));

    assertThat(instance.status().wrapping().document().version()).isEqualTo("2");
    assertThat(keys).map(key -> instance.key(key).state()).containsOnly(DESTROY_SCHEDULED);
  }

  @Test
  void reportsMoreReceiptsThanAKeysetKeeps() {
    while (keys.size() <= DestructionReceipts.KEPT) {
      keys.add(schedule());
    }
    clock.advance(RotationPolicy.TIME_TO_NOTICE);
    kms.newest++;
    kms.oldest++;

    assertThat(destroy()).isEmpty();

    assertEachKeyHasItsReceipt();
  }

  private void rotateJustBeforeTheRewrap() {
    destroy();
    refreshAfter(Duration.ZERO);
    refreshAfter(Rewrapper.INTERVAL);
    refreshAfter(Rewrapper.INTERVAL.minusMinutes(1));
    kms.newest++;
    refreshAfter(Duration.ofMinutes(1));
  }

  private void refreshAfter(Duration time) {
    clock.advance(time);
    instance.rotator.refreshKeys();
    instance.rotator.takePostponedSteps();
  }

  private long schedule() {
    long key = instance.activeKey();
    ciphertexts.put(key, instance.encrypt());
    instance.perform(KeyAction.ROTATE, null);
    instance.perform(KeyAction.SCHEDULE_DESTROY, key);
    return key;
  }

  /** Returns the keys that are refused. */
  private Set<Long> destroy() {
    return instance.rotator.destroy(keys, "alice").keySet();
  }

  private String problem() {
    assertThat(instance.rotator.problems()).hasSize(1);
    return instance.rotator.problems().get(0).text();
  }

  private Fence fence(long key) {
    return instance.key(key).destruction().fence();
  }

  private void assertEachKeyHasItsReceipt() {
    assertThat(instance.events)
        .filteredOn(KeyDestroyed.class::isInstance)
        .map(KeyDestroyed.class::cast)
        .allMatch(it -> it.by().equals("alice"))
        .map(KeyDestroyed::key)
        .containsExactlyInAnyOrderElementsOf(keys);
  }

  private static final class VersionedKms extends ScriptedKms {

    int newest = 1;
    int oldest = 1;

    private final Map<ByteBuffer, Integer> versions = new HashMap<>();

    private int version(byte[] wrapped) {
      return versions.computeIfAbsent(ByteBuffer.wrap(wrapped), it -> newest);
    }

    @Override
    public Optional<KekVersion> versionOf(KeysetId keyset, byte[] wrapped) {
      return Optional.of(new KekVersion("test", "orders", Integer.toString(version(wrapped))));
    }

    @Override
    public Optional<KekVersion> newestVersion(KeysetId keyset) {
      return Optional.of(new KekVersion("test", "orders", Integer.toString(newest)));
    }

    @Override
    public String fence(KeysetId keyset, byte[] wrapped) {
      if (version(wrapped) == newest) {
        throw new OperatorNeededException("it needs a new version", List.of("rotate"));
      }
      return Integer.toString(version(wrapped));
    }

    @Override
    public Erased end(KeysetId keyset, String retained, boolean onTrust) {
      if (oldest <= Integer.parseInt(retained)) {
        throw new OperatorNeededException("it has old versions", List.of("trim"));
      }
      return new Erased(List.of(), List.of());
    }
  }
}
