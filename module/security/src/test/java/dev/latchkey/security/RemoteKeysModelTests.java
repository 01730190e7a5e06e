package dev.latchkey.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.WriteConflictException;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.internal.KeyLife;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.key.rotation.internal.KeysetDefinition;
import dev.latchkey.test.MutableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Three instances with keys in a KMS, under random faults, checked by the {@link TokenOracle}. */
@Tag("slow")
class RemoteKeysModelTests {

  private static final RotationPolicy POLICY =
      new RotationPolicy(
          Duration.ofDays(3),
          Duration.ofDays(1),
          Duration.ofHours(1),
          /* rejectCompromised= */ true,
          /* maxOperations= */ null,
          /* decryptFor= */ null,
          /* destroyAfter= */ Duration.ofDays(1));

  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final RestorableStore store = new RestorableStore(clock);
  private final VersionedKms kms = new VersionedKms(clock);
  private final TokenOracle oracle = new TokenOracle();
  private final List<Issuer> instances = new ArrayList<>();
  private final List<String> history = new ArrayList<>();

  private Map<Integer, VersionedKms.Version> backupOfKms = Map.of();
  private Map<KeysetId, StoredDocument> backupOfStore = Map.of();

  @Test
  void returnsOnlyValidTokensAndShowsEachFailure() throws Exception {
    run(new Random(2), 70);
  }

  static LongStream seeds() {
    return LongStream.range(100, 100 + Integer.getInteger("latchkey.histories", 20));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("thorough") // the same with more histories
  void returnsOnlyValidTokensInManyHistories(long seed) throws Exception {
    run(new Random(seed), 100);
  }

  private void run(Random random, int events) throws Exception {
    try {
      play(random, events);
    } catch (AssertionError ex) {
      throw new AssertionError(
          "%s after the events %s, with the attention %s"
              .formatted(
                  ex.getMessage(), history, instances.stream().map(Issuer::attention).toList()),
          ex);
    }
  }

  private void play(Random random, int events) throws Exception {
    KeysetDefinition definition = Issuer.local("JWT_ES256", POLICY);
    if (random.nextBoolean()) {
      new Issuer(definition, store, kms, clock).opened(); // begins with local keys
    }
    Stream.generate(this::started).limit(3).forEach(instances::add);
    backUp();
    for (int i = 0; i < events; i++) {
      int index = random.nextInt(instances.size());
      int keysBefore = kms.created;
      try {
        happen(random, index);
      } catch (Issuer.Crash ex) {
        instances.set(index, started());
      } catch (RotationRefusedException | WriteConflictException ex) {
        // an operator's request came at the wrong time
      }
      instances.forEach(each -> each.beforeWrite = () -> {});
      // two for each instance, and two that were due before the event
      assertThat(kms.created - keysBefore)
          .as("new keys")
          .isLessThanOrEqualTo(2 * instances.size() + 2);
      oracle.check(instances);
    }

    for (int day = 0; day < 10; day++) {
      pass(Duration.ofDays(1));
      operate(instances.get(0));
      destroyRestoredKeys();
    }
    pass(Duration.ofHours(1));
    settle();
    assertThat(oracle.failures).as("failures to sign in this history").isPositive();
    assertThat(oracle.check(instances)).as("instances that sign in the end").isEqualTo(3);
    assertThat(instances).allSatisfy(each -> assertThat(each.attention()).isEmpty());
  }

  private void happen(Random random, int index) throws Exception {
    Issuer one = instances.get(index);
    Issuer other = instances.get((index + 1) % instances.size());
    int event = random.nextInt(19);
    history.add(event + " on " + index);
    switch (event) {
      case 0, 1 -> pass(Duration.ofDays(2));
      case 2 -> pass(Duration.ofHours(2));
      case 3 -> one.owner.refresh();
      case 4 -> {
        pass(Duration.ofDays(3));
        one.beforeWrite = other.owner::refresh; // and loses the race
        one.owner.refresh();
      }
      case 5 -> {
        pass(Duration.ofDays(3));
        one.beforeWrite =
            () -> {
              throw new Issuer.Crash();
            };
        one.owner.refresh();
      }
      case 6 -> {
        kms.down = true;
        one.owner.refresh();
        oracle.check(instances);
        kms.down = false;
      }
      case 7 -> backUp();
      case 8 -> {
        kms.restore(backupOfKms);
        IntStream.range(0, random.nextInt(4)).forEach(i -> kms.rotateByHand());
      }
      case 9 -> restoreServer(one);
      case 10 -> kms.restore(Map.of());
      case 11 -> kms.minimum = kms.versions.isEmpty() ? 0 : kms.versions.lastKey();
      case 12 -> kms.rotateByHand();
      case 13 -> revoke(one, KeyAction.COMPROMISE, random);
      case 14 -> revoke(one, KeyAction.SCHEDULE_DESTROY, random);
      case 15 -> lag(random.nextBoolean());
      case 16 -> splitTheView(random.nextBoolean());
      case 17 -> failHalfway();
      default -> operate(one);
    }
  }

  private void lag(boolean signs) throws Exception {
    pass(Duration.ofDays(3));
    if (signs) {
      kms.unlistedFrom = kms.nextVersion();
    } else {
      kms.unknownFrom = kms.nextVersion();
    }
    refreshOften(instances);
    kms.catchUp();
  }

  private void splitTheView(boolean isEmpty) throws Exception {
    pass(Duration.ofDays(3));
    VersionedKms device = kms.split();
    if (isEmpty) {
      device.restore(Map.of());
    }
    refreshOften(Stream.concat(instances.stream(), Stream.of(started(device))).toList());
    assertThat(device.created).as("keys on the other device").isLessThanOrEqualTo(2);
  }

  /** The KMS fails between creating a key and its first signature. */
  private void failHalfway() throws Exception {
    pass(Duration.ofDays(3));
    kms.afterCreate = () -> kms.down = true;
    refreshOften(instances);
    kms.afterCreate = () -> {};
  }

  private void refreshOften(List<Issuer> all) throws Exception {
    for (int round = 0; round < 8; round++) {
      for (Issuer each : all) {
        each.owner.refresh();
        kms.down = false;
      }
      clock.advance(Duration.ofMinutes(20));
    }
    all.forEach(each -> each.owner.refresh());
    oracle.check(all);
  }

  private void revoke(Issuer by, KeyAction action, Random random) {
    List<KeyMetadata> keys = by.status().metadata().keys();
    long key = keys.get(random.nextInt(keys.size())).id();
    by.perform(action, key, action == KeyAction.SCHEDULE_DESTROY);
    oracle.revoke(key);
  }

  private void backUp() {
    backupOfKms = Map.copyOf(kms.versions);
    backupOfStore = Map.copyOf(store.documents);
  }

  private void restoreServer(Issuer restoring) throws Exception {
    pass(Duration.ofSeconds(1)); // a generation is known by its number and its time
    kms.restore(backupOfKms);
    store.documents = new HashMap<>(backupOfStore);
    oracle.check(instances);
    restoring.perform(KeyAction.RESTORE, null, false);
  }

  private void operate(Issuer looking) {
    settle();
    looking.commands().forEach(kms::run);
    if (looking.attention().toString().contains("creates no further key")) {
      looking.perform(KeyAction.ROTATE, null, true);
      settle();
    }
  }

  /** Follows the advice for destroyed keys that a backup of the store has brought back. */
  private void destroyRestoredKeys() {
    if (instances.stream()
        .anyMatch(each -> each.attention().toString().contains("has been restored"))) {
      pass(Duration.ofDays(1));
      instances.replaceAll(each -> started());
      Issuer first = instances.get(0);
      first.status().metadata().keys().stream()
          .filter(KeyLife::isKept)
          .forEach(key -> first.perform(KeyAction.DESTROY, key.id(), false));
    }
  }

  /** Time only passes once every instance has refreshed, as the propagation assumes. */
  private void pass(Duration time) {
    settle();
    clock.advance(time);
  }

  private void settle() {
    Map<KeysetId, StoredDocument> before;
    int rounds = 0;
    do {
      assertThat(rounds++).as("rounds of refreshes that write").isLessThan(20);
      before = Map.copyOf(store.documents);
      instances.forEach(each -> each.owner.refresh());
    } while (!before.equals(store.documents));
  }

  private Issuer started() {
    return started(kms);
  }

  private Issuer started(VersionedKms device) {
    return new Issuer(Issuer.local("JWT_ES256", POLICY).creatingKeysInKms(), store, device, clock)
        .opened();
  }
}
