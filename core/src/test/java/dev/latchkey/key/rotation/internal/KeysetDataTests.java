package dev.latchkey.key.rotation.internal;

import static dev.latchkey.key.KeyState.DISABLED;
import static dev.latchkey.key.KeyState.RETIRED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.internal.ReferenceNames;
import dev.latchkey.key.document.internal.ReferenceNames.Kind;
import dev.latchkey.key.document.internal.ReferenceNames.Names;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeyReferences;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.key.rotation.internal.data.DataReencryption;
import dev.latchkey.key.rotation.internal.data.KeysetData;
import dev.latchkey.key.rotation.internal.data.ReferenceSource;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.TestKeysets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What is counted before a key ends, and what a re-encryption learns about it. */
class KeysetDataTests {

  private static final Duration DAY = Duration.ofDays(1);

  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final ScriptedBackend list = new ScriptedBackend(clock);
  private final ReferenceNames names = new ReferenceNames(list);
  private final MemoryKeysetStore store = new MemoryKeysetStore(clock);
  private final TestKeysets keysets =
      new TestKeysets(store, new MemoryKeyEncryptionKeys()).listingIn(names);
  private final TestInstance instance =
      new TestInstance(keysets, RotationPolicy.NEVER.withEnd("rotation.", DAY, null), clock);
  private final KeysetData data = instance.rotator.data();
  private final Rows ibans = new Rows("ibans");
  private final Job job = new Job();

  @Test
  void countsEveryBeanOnceAndPrefersTheOfferThatReencrypts() {
    Rows emails = new Rows("emails");
    assertThat(data.isEmpty()).isTrue();
    data.add(ReferenceSource.ofBean("one", emails));
    data.add(ReferenceSource.ofBean("two", ibans));
    data.add(ReferenceSource.ofBean("two", ibans).withUniqueness(() -> false));
    data.add(ReferenceSource.ofBean("two", ibans));
    start();

    instance.perform(KeyAction.DISABLE, retire());

    assertThat(data.isEmpty()).isFalse();
    assertThat(List.of(emails.counts, ibans.counts)).containsExactly(1, 1);
    assertThat(stored())
        .isEqualTo(Map.of("emails (bean one)", Kind.COUNTED, "ibans (bean two)", Kind.REENCRYPTED));
    assertThat(data.ownData()).isEqualTo(stored().keySet());
  }

  @Test
  void keepsAKeyWhenOnlyALaterSourceHasReferences() {
    ibans.found = 1;
    start(TestKeysets.counted(new Rows("emails")), TestKeysets.counted(ibans));
    long old = retire();

    assertThatExceptionOfType(RotationRefusedException.class)
        .isThrownBy(() -> instance.perform(KeyAction.DISABLE, old))
        .withMessageContaining("1 ibans are still encrypted");
  }

  @Test
  void keepsAKeyForDataOfTheStoreThatTheKeysetWasMovedOutOf() {
    data.inherit(Names.NONE.registering(Map.of("files", Kind.COUNTED, "emails", Kind.REENCRYPTED)));
    assertThat(data.complete()).isTrue();
    data.follow();
    long old = retire();

    refreshAfter(DAY);

    assertThat(instance.key(old).state()).isEqualTo(RETIRED);
    assertThat(stored()).containsOnlyKeys("files", "emails");
    assertThat(data.missingData()).containsExactly("emails");
  }

  @Test
  void hasNamesToStoreOnlyForDataOfThisKeyset() {
    data.add(ReferenceSource.unlisted(new Rows("others")));
    assertThat(data.complete()).isFalse();

    data.add(TestKeysets.counted(ibans));
    assertThat(data.complete()).isTrue();
  }

  @Test
  void registersDataAgainThatWasForgotten() {
    names.change(TestInstance.ORDERS, true, stored -> stored.forgetting("ibans"));

    start(TestKeysets.counted(ibans));

    assertThat(names.load(TestInstance.ORDERS))
        .isEqualTo(new Names(1, Map.of("ibans", Kind.COUNTED), Set.of()));
  }

  @Test
  void readsTheNamesLessAndLessOftenWhileDataIsMissing() {
    register("files");
    start();
    for (int refresh = 0; refresh < 1 + 2; refresh++) {
      instance.rotator.refresh();
    }
    names.change(TestInstance.ORDERS, true, stored -> stored.forgetting("files"));

    for (int refresh = 0; refresh < 3; refresh++) {
      instance.rotator.refresh();
      assertThat(instance.status().dataProblems()).singleElement().asString().contains("files");
    }
    instance.rotator.refresh();

    assertThat(instance.status().dataProblems()).isEmpty();
  }

  @Test
  void seesDataThatAnotherInstanceRegisteredWhenAJobAsks() {
    start();
    register("files");
    assertThat(data.missingData()).isEmpty();

    data.readData();

    assertThat(data.missingData()).containsExactly("files");
  }

  @Test
  void asksForReencryptionWhenReferencesRemainAndCountsAgainAfterIt() {
    ibans.found = 3;
    data.reencryptWith(job);
    start(ReferenceSource.of(ibans).withUniqueness(() -> false));
    long old = retire();

    refreshAfter(DAY);
    ibans.found = 0;
    refreshAfter(Duration.ofMinutes(1));
    assertThat(job.calls).containsExactly("remain " + old);
    assertThat(instance.key(old).state()).isEqualTo(RETIRED);

    data.reencrypted();
    instance.rotator.refresh();
    assertThat(instance.key(old).state()).isEqualTo(DISABLED);
  }

  @Test
  void asksForNoReencryptionOfDataThatIsOnlyCounted() {
    ibans.found = 3;
    data.reencryptWith(job);
    start(TestKeysets.counted(ibans));
    retire();

    refreshAfter(DAY);

    assertThat(ibans.counts).isOne();
    assertThat(job.calls).isEmpty();
  }

  @Test
  void startsAndShowsAJobOnlyWhenThereIsOne() {
    start();
    assertThatExceptionOfType(RotationRefusedException.class)
        .isThrownBy(() -> instance.perform(KeyAction.REENCRYPT, null))
        .withMessageContaining("no stored data is registered");

    data.reencryptWith(job);
    instance.perform(KeyAction.REENCRYPT, null);

    assertThat(job.calls).containsExactly("start alice");
    assertThat(instance.status().dataProblems()).containsExactly("start alice");
  }

  @Test
  void warnsWhenAKeyWithReferencesIsScheduledForDestruction() {
    ibans.found = 3;
    start(TestKeysets.counted(ibans));

    instance.rotator.perform(KeyAction.SCHEDULE_DESTROY, retire(), true, "alice");

    assertThat(instance.status().dataProblems())
        .singleElement()
        .asString()
        .contains("3 ibans", "cancel-destroy");
    clock.advance(Duration.ofHours(1));
    assertThat(instance.status().dataProblems()).isEmpty();
  }

  @Test
  void letsAJobWaitWhenTheNamesAreNotReachable() {
    start();
    list.beforeLoad =
        () -> {
          throw new StoreUnavailableException("It is sealed", "Unseal it.");
        };

    assertThatExceptionOfType(StoreUnavailableException.class).isThrownBy(data::readData);
    assertThatExceptionOfType(StoreUnavailableException.class)
        .isThrownBy(() -> instance.rotator.forget("files", "alice"));
  }

  @Test
  void registersDataThatIsAddedLaterAtTheNextRefresh() {
    start();
    data.add(TestKeysets.counted(ibans));

    instance.rotator.refreshKeys();

    assertThat(stored()).containsOnlyKeys("ibans");
    assertThat(instance.rotator.hasPostponedSteps()).isFalse();
  }

  @Test
  void forgetsNothingWithoutAName() {
    register("files");
    start();

    assertThatExceptionOfType(RotationRefusedException.class)
        .isThrownBy(() -> instance.perform(KeyAction.FORGET, null))
        .withMessageContaining("requires \"data\"");
    assertThat(stored()).containsOnlyKeys("files");
  }

  @Test
  void asksOnceAndApartFromTheRefreshWhetherAnIndexIsUnique() {
    KeysetId emails = new KeysetId("shop", "emails");
    KeysetTemplate template = KeysetTemplate.of("HMAC_SHA256_PRF");
    KeysetOwner index =
        keysets.owner(
            TestKeysets.own(emails, template, RotationPolicy.NEVER, true, null),
            new KeysetRegistry(Map.of("emails", template.family())),
            clock,
            event -> {});
    index.open();
    AtomicInteger asked = new AtomicInteger();
    index.data().add(ReferenceSource.of(ibans).withUniqueness(() -> asked.incrementAndGet() > 0));
    index.data().complete();

    index.refreshKeys();
    assertThat(asked).hasValue(0);
    assertThat(index.hasPostponedSteps()).isTrue();
    index.takePostponedSteps();

    assertThat(index.hasPostponedSteps()).isFalse();
    assertThat(asked).hasValue(1);
    assertThat(names.load(emails).data()).containsEntry("ibans", Kind.UNIQUE);
  }

  @Test
  void showsTheLastCountOfAKeyWithoutCountingAgain() {
    ibans.found = 3;
    start(TestKeysets.counted(ibans), TestKeysets.counted(new Rows("emails")));
    long old = retire();
    assertThat(data.lastCounts()).isEmpty();

    refreshAfter(DAY);
    assertThat(data.lastCounts())
        .isEqualTo(
            Map.of(
                old, new KeysetStatus.References(3, clock.instant(), false, Map.of("ibans", 3L))));

    ibans.found = 0;
    refreshAfter(DAY);
    assertThat(data.lastCounts())
        .containsEntry(
            old,
            new KeysetStatus.References(
                0, clock.instant(), true, Map.of("ibans", 0L, "emails", 0L)));
    assertThat(ibans.counts).isEqualTo(2);
  }

  @Test
  void countsTheColumnsOfEachKeyThatCanHaveRowsWhenAJobAsks() {
    ibans.found = 3;
    Rows files = new Rows("files");
    start(column(ibans), TestKeysets.counted(files));
    long old = retire();
    data.countWith(data::count);
    data.countSoon();
    assertThat(data.lastCounts()).isEmpty();

    data.reencryptWith(job);
    data.countSoon();

    KeysetStatus.References columnsOnly =
        new KeysetStatus.References(3, clock.instant(), false, Map.of("ibans", 3L));
    assertThat(data.lastCounts())
        .isEqualTo(Map.of(old, columnsOnly, instance.activeKey(), columnsOnly));
    assertThat(files.counts).isZero();
    assertThat(data.status())
        .containsExactly(
            new KeysetStatus.Data("ibans", true, false, false),
            new KeysetStatus.Data("files", false, false, false));
    assertThat(data.neededKeys()).isEmpty();
  }

  @Test
  void marksACountAsIncompleteOnlyWhenAColumnFails() {
    start(column(ibans));

    data.count();
    assertThat(data.lastCounts().get(instance.activeKey()))
        .isEqualTo(new KeysetStatus.References(0, clock.instant(), true, Map.of("ibans", 0L)));

    ibans.failure = new IllegalStateException("The table is locked");
    data.count();
    assertThat(data.lastCounts().get(instance.activeKey()))
        .isEqualTo(new KeysetStatus.References(0, clock.instant(), false, Map.of()));
    assertThat(instance.status().dataProblems()).isEmpty();
  }

  @Test
  void tellsAJobWhetherAStoreHoldsTheKeysInUse() {
    retire();

    assertThat(data.isStoredIn(store)).isTrue();
    assertThat(data.isStoredIn(new MemoryKeysetStore(clock))).isFalse();
  }

  @Test
  void dropsAPostponedCountWhenTheKeysetHasChanged() {
    start(TestKeysets.counted(ibans));
    long old = retire();
    clock.advance(DAY);
    instance.rotator.refreshKeys();
    instance.perform(KeyAction.DISABLE, old);

    instance.rotator.takePostponedSteps();

    assertThat(ibans.counts).isOne();
    assertThat(instance.rotator.hasPostponedSteps()).isFalse();
  }

  private static ReferenceSource column(Rows rows) {
    return new ReferenceSource(
        rows,
        /* bean= */ null,
        /* listed= */ true,
        () -> false,
        /* acceptsPlaintext= */ false,
        /* writesPlaintext= */ false,
        /* isColumn= */ true,
        /* onePass= */ null,
        Optional::empty);
  }

  private void register(String name) {
    names.change(
        TestInstance.ORDERS, true, stored -> stored.registering(Map.of(name, Kind.REENCRYPTED)));
  }

  private Map<String, Kind> stored() {
    return names.load(TestInstance.ORDERS).data();
  }

  private void start(ReferenceSource... sources) {
    List.of(sources).forEach(data::add);
    data.complete();
    data.follow();
  }

  private long retire() {
    long active = instance.activeKey();
    instance.perform(KeyAction.ROTATE, null);
    return active;
  }

  private void refreshAfter(Duration time) {
    clock.advance(time);
    instance.rotator.refresh();
  }

  private static final class Rows implements KeyReferences {

    private final String what;
    private long found;
    private int counts;
    private @Nullable RuntimeException failure;

    Rows(String what) {
      this.what = what;
    }

    @Override
    public long count(KeysetId keyset, long keyId) {
      counts++;
      if (failure != null) {
        throw failure;
      }

      return found;
    }

    @Override
    public String what() {
      return what;
    }
  }

  private static final class Job implements DataReencryption {

    private final List<String> calls = new ArrayList<>();

    @Override
    public void start(String by, @Nullable Long rate) {
      calls.add("start " + by);
    }

    @Override
    public void referencesRemain(long key) {
      calls.add("remain " + key);
    }

    @Override
    public KeysetStatus.@Nullable Reencryption status() {
      return null;
    }

    @Override
    public List<Problem> attention() {
      return calls.stream().map(ProblemKind.info("call")::reported).toList();
    }
  }
}
