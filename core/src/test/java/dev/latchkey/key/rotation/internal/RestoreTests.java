package dev.latchkey.key.rotation.internal;

import static dev.latchkey.key.KeyState.ACTIVE;
import static dev.latchkey.key.KeyState.COMPROMISED;
import static dev.latchkey.key.KeyState.DESTROYED;
import static dev.latchkey.key.KeyState.PENDING;
import static dev.latchkey.key.rotation.internal.TestInstance.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.crypto.tink.Aead;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.internal.KeyIds;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeyReferences;
import dev.latchkey.key.rotation.RotationEvent.KeysetRestored;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.TestKeysets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreTests {

  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration STALENESS = Duration.ofHours(12);
  private static final Duration WEEK = Duration.ofDays(7);
  private static final RotationPolicy DAILY =
      RotationPolicy.of("rotation.", null, DAY, Duration.ZERO, false);

  private final MutableClock clock = new MutableClock(START);
  private final Server server = new Server();
  private final TestKeysets repository = new TestKeysets(server, server);

  @Test
  void writesBackEveryKeyAndTheOthersFollow() {
    TestInstance instance = instance();
    TestInstance other = instance();
    List<byte[]> made = new ArrayList<>();
    made.add(instance.encrypt());
    long backup = server.generation();
    for (int i = 0; i < 3; i++) {
      rotate(instance);
      made.add(instance.encrypt());
    }
    other.rotator.refresh();
    server.goBackTo(backup);
    clock.advance(Duration.ofMinutes(1));
    instance.rotator.refresh();
    other.rotator.refresh();
    assertThat(instance.status().frozen()).isTrue();
    assertThat(other.status().problem())
        .contains("DO NOT RESTART")
        .contains("{\"action\": \"restore\"}");

    assertThat(instance.perform(KeyAction.RESTORE, null)).isEmpty();
    assertThat(instance.status().problem()).isNull();
    other.rotator.refresh();

    for (TestInstance each : List.of(instance, other, instance())) {
      assertThat(made).allMatch(each::opens);
      assertThat(each.status().frozen()).isFalse();
      assertThat(each.status().generation()).isEqualTo(backup + 1);
      assertThat(each.status().metadata().restores()).isEqualTo(1);
      assertThat(each.activeKey()).isEqualTo(instance.activeKey());
    }
    assertThat(other.events).contains(new KeysetRestored(ORDERS, backup + 1));
    made.add(other.encrypt());
    clock.advance(DAY);
    rotate(other);
    instance.rotator.refresh();
    made.add(other.encrypt());
    assertThat(made).allMatch(instance::opens);
  }

  @ParameterizedTest
  @CsvSource({"true, false", "true, true", "false, false", "false, true"})
  void reportsAForkThatItFindsAfterAFailedWrite(boolean isForked, boolean timesOut) {
    RotationPolicy weekly = RotationPolicy.of("rotation.", WEEK, DAY, Duration.ZERO, false);
    TestInstance instance = new TestInstance(repository, weekly, clock);
    long backup = server.generation();
    rotate(instance);
    clock.advance(WEEK.plus(DAY));
    server.beforeNextWrite =
        () -> {
          if (isForked) {
            server.goBackTo(backup);
          }
          rotate(rotate(instance()));
          if (timesOut) {
            throw new StoreUnavailableException("The request timed out", "Wait.");
          }
        };

    instance.rotator.refresh();

    assertThat(server.generation()).isGreaterThan(backup + 1);
    assertThat(instance.status().frozen()).isEqualTo(isForked);
    assertThat(String.valueOf(instance.status().problem()).contains("DO NOT RESTART"))
        .isEqualTo(isForked);
  }

  @Test
  void restoresOnlyWhenTheFileOfItsProblemIsCreated() throws IOException {
    TestInstance instance = instance();
    long backup = server.generation();
    rotate(instance);
    rotate(instance);
    byte[] newest = instance.encrypt();
    server.goBackTo(backup);
    instance.rotator.refresh();
    Path file = restoreFile(instance);
    instance.rotator.refresh();
    assertThat(server.generation()).isEqualTo(backup);

    Files.createFile(file);
    instance.rotator.refresh();

    assertThat(instance.status().problem()).isNull();
    assertThat(instance().opens(newest)).isTrue();
    assertThat(file).doesNotExist();
  }

  @Test
  void forcesNothingForAFileAndOffersANewName() throws IOException {
    TestInstance instance = instance();
    server.save(ORDERS, server.load(ORDERS).orElseThrow().content(), server.generation());
    long unopened = server.generation();
    instance.rotator.refresh();

    Path file = Files.createFile(restoreFile(instance));
    instance.rotator.refresh();

    assertThat(server.generation()).isEqualTo(unopened);
    assertThat(instance.status().problem()).contains("DO NOT RESTART", "may hold keys");
    assertThat(restoreFile(instance)).isNotEqualTo(file);
  }

  private static Path restoreFile(TestInstance instance) {
    String command = instance.rotator.problems().get(0).remedy().commands().get(0);
    return Path.of(command.split(" ", 2)[1].replaceAll("^['\"]|['\"]$", ""));
  }

  @Test
  void followsTheStoreIfAnotherInstanceRestoredIt() {
    TestInstance instance = instance();
    TestInstance other = instance();
    long backup = server.generation();
    rotate(instance);
    other.rotator.refresh();
    server.goBackTo(backup);
    clock.advance(Duration.ofMinutes(1));
    other.rotator.refresh();
    assertThat(other.status().frozen()).isTrue();
    instance.perform(KeyAction.RESTORE, null);

    assertThatExceptionOfType(RotationRefusedException.class)
        .isThrownBy(() -> other.perform(KeyAction.RESTORE, null))
        .withMessageContaining("nothing in memory is newer");

    assertThat(other.status().frozen()).isFalse();
    assertThat(other.status().generation()).isEqualTo(backup + 1);
  }

  @Test
  void publishesTheSpareAgain() {
    TestInstance instance = instance();
    long backup = server.generation();
    rotate(instance);
    long spare = instance.status().metadata().spare().orElseThrow().id();
    clock.advance(DAY.minusMinutes(1));
    server.goBackTo(backup);

    instance.perform(KeyAction.RESTORE, null);
    Instant restoredAt = clock.instant();
    clock.advance(Duration.ofMinutes(2));

    assertThat(instance().key(spare).promotableFrom()).isEqualTo(restoredAt.plus(DAY));
    assertThatExceptionOfType(RotationRefusedException.class)
        .isThrownBy(() -> instance.perform(KeyAction.ROTATE, null))
        .satisfies(ex -> assertThat(ex.allowedFrom()).isEqualTo(restoredAt.plus(DAY)));
  }

  @Test
  void survivesAnotherRestoreOfAnOlderBackup() {
    TestInstance instance = instance();
    long backup = server.generation();
    byte[] made = rotate(instance).encrypt();
    server.goBackTo(backup);
    instance.perform(KeyAction.RESTORE, null);
    server.goBackTo(backup);
    clock.advance(Duration.ofMinutes(1));
    instance.rotator.refresh();
    assertThat(instance.status().frozen()).isTrue();

    instance.perform(KeyAction.RESTORE, null);
    assertThat(instance().status().metadata().restores()).isEqualTo(2);
    assertThat(instance().opens(made)).isTrue();
  }

  @Test
  void bringsNoDestroyedOrCompromisedKeyBackToLife() {
    TestInstance instance = instance();
    long destroyed = instance.activeKey();
    byte[] byDestroyed = instance.encrypt();
    rotate(instance);
    long compromised = instance.activeKey();
    rotate(instance);
    long backup = server.generation();
    instance.perform(KeyAction.COMPROMISE, compromised);
    instance.perform(KeyAction.SCHEDULE_DESTROY, destroyed);
    clock.advance(WEEK);
    instance.perform(KeyAction.DESTROY, destroyed);
    assertThat(instance.key(destroyed).destruction().receipt()).isNotNull();
    server.goBackTo(backup);

    assertThat(instance.perform(KeyAction.RESTORE, null))
        .hasValue(
            "key %d was destroyed and must be erased from the store again".formatted(destroyed));

    TestInstance later = instance();
    assertThat(later.key(destroyed).state()).isEqualTo(DESTROYED);
    assertThat(later.key(compromised).state()).isEqualTo(COMPROMISED);
    assertThat(later.opens(byDestroyed)).isFalse();
    assertThat(later.key(destroyed).destruction().receipt())
        .as("the server holds its bytes again")
        .isNull();

    later.rotator.refresh();
    assertThat(later.key(destroyed).destruction().receipt()).isNotNull();
  }

  @Test
  void losesNoRowThatAnInstanceWritesWithADestroyedKeyBeforeItFollowsTheRestore() {
    Table table = new Table();
    TestInstance kept = shared(table);
    TestInstance other = shared(table);
    long destroyed = kept.activeKey();
    long backup = server.generation();
    destroy(rotate(kept), destroyed);
    other.rotator.refresh();
    server.goBackTo(backup);
    TestInstance restarted = shared(table);

    assertThat(kept.perform(KeyAction.RESTORE, null).orElseThrow())
        .contains("key %d was destroyed".formatted(destroyed), "no data needs it");
    kept.rotator.refresh();
    clock.advance(STALENESS.minusMinutes(1));
    kept.rotator.refresh();
    byte[] row = table.save(restarted);
    clock.advance(WEEK);
    List.of(kept, other, restarted).forEach(each -> each.rotator.refresh());

    assertThat(restarted.activeKey()).isEqualTo(kept.activeKey());
    assertThat(List.of(restarted, shared(table))).allMatch(each -> each.opens(row));
    for (TestInstance each : List.of(kept, other)) {
      assertThat(each.key(destroyed).state()).isEqualTo(DESTROYED);
      assertThat(each.opens(row)).isFalse();
      assertThat(each.status().frozen()).isFalse();
      assertThat(each.status().dataProblems())
          .singleElement()
          .asString()
          .contains("1 rows are still encrypted with key " + destroyed, "Restart", "reencrypt");
    }
    assertThatExceptionOfType(RotationRefusedException.class)
        .isThrownBy(() -> kept.rotator.perform(KeyAction.DESTROY, destroyed, true, "alice"))
        .withMessageContaining("still encrypted");

    table.rows.clear();
    clock.advance(Duration.ofHours(1));
    List.of(kept, other, restarted).forEach(each -> each.rotator.refresh());

    for (TestInstance each : List.of(kept, other, restarted, shared(table))) {
      assertThat(each.status().metadata().isErased(destroyed)).isTrue();
      assertThat(each.opens(row)).isFalse();
      assertThat(each.status().problem()).isNull();
      assertThat(each.status().dataProblems()).isEmpty();
    }
  }

  @Test
  void erasesAKeyThatTheStoreHoldsAsActiveOnlyOnceEveryInstanceHasFollowed() {
    TestInstance kept = shared(new Table());
    long destroyed = kept.activeKey();
    long backup = server.generation();
    destroy(rotate(kept), destroyed);
    server.goBackTo(backup);
    kept.perform(KeyAction.RESTORE, null);
    Instant followed = clock.instant().plus(STALENESS);

    assertThatExceptionOfType(RotationRefusedException.class)
        .isThrownBy(() -> kept.rotator.perform(KeyAction.DESTROY, destroyed, true, "alice"))
        .satisfies(ex -> assertThat(ex.allowedFrom()).isEqualTo(followed));
    assertThat(kept.status().dataProblems()).isEmpty();
    clock.advance(STALENESS);
    kept.rotator.refresh();

    assertThat(instance().status().metadata().isErased(destroyed)).isTrue();
  }

  @Test
  void keepsAKeyThroughASecondRestoreFromTheSameBackup() {
    Table table = new Table();
    TestInstance kept = shared(table);
    long destroyed = kept.activeKey();
    long backup = server.generation();
    destroy(rotate(kept), destroyed);
    server.goBackTo(backup);
    kept.perform(KeyAction.RESTORE, null);
    clock.advance(STALENESS.minusMinutes(1));
    server.goBackTo(backup);
    TestInstance restarted = shared(table);

    kept.perform(KeyAction.RESTORE, null);
    clock.advance(Duration.ofMinutes(2));
    kept.rotator.refresh();
    byte[] row = table.save(restarted);

    assertThat(shared(table).opens(row)).isTrue();
    assertThat(kept.key(destroyed).state()).isEqualTo(DESTROYED);
  }

  @Test
  void keepsADestroyedKeyThatRestoredDataNeedsEvenWithForce() {
    Table table = new Table();
    TestInstance kept = shared(table);
    long destroyed = kept.activeKey();
    byte[] row = kept.encrypt();
    rotate(kept).perform(KeyAction.COMPROMISE, destroyed);
    clock.advance(WEEK);
    long backup = server.generation();
    destroy(kept, destroyed);
    server.goBackTo(backup);
    table.rows.add(row);

    kept.rotator.perform(KeyAction.RESTORE, null, true, "alice");

    assertThat(shared(table).opens(row)).isTrue();
    assertThat(shared(table).key(destroyed).state()).isEqualTo(COMPROMISED);
  }

  @Test
  void keepsAKeyInUseThatAnotherInstanceHasDestroyedSince() {
    Table table = new Table();
    TestInstance kept = shared(table);
    long used = kept.activeKey();
    long backup = server.generation();
    kept.perform(KeyAction.COMPROMISE, kept.keys().get(1).id());
    server.goBackTo(backup);
    clock.advance(DAY);
    destroy(rotate(instance()), used);
    byte[] row = table.save(kept);

    kept.perform(KeyAction.RESTORE, null);

    assertThat(kept.activeKey()).isNotEqualTo(used);
    assertThat(List.of(kept, shared(table))).allMatch(each -> each.opens(row));
  }

  @Test
  void writesBackAKeyThatWasDestroyedWhileACutOffInstanceStillUsedIt() {
    Table table = new Table();
    TestInstance cutOff = shared(table);
    TestInstance other = shared(table);
    long used = cutOff.activeKey();
    destroy(rotate(other), used);
    byte[] row = table.save(cutOff);

    cutOff.rotator.refreshKeys();
    cutOff.rotator.takePostponedSteps();

    assertThat(cutOff.activeKey()).isNotEqualTo(used);
    assertThat(cutOff.status().problem())
        .contains(
            "1 rows are still encrypted with key " + used,
            "DO NOT RESTART",
            "{\"action\": \"restore\"}");

    cutOff.perform(KeyAction.RESTORE, null);
    other.rotator.refresh();

    assertThat(shared(table).opens(row)).isTrue();
    assertThat(List.of(cutOff, other)).allMatch(each -> each.status().problem() == null);
  }

  @Test
  void countsAgainWhenTheKeyOfStrandedRowsIsDestroyedAfterTheirReencryption() {
    Table table = new Table();
    TestInstance cutOff = shared(table);
    TestInstance other = shared(table);
    long used = cutOff.activeKey();
    rotate(other).perform(KeyAction.SCHEDULE_DESTROY, used);
    table.save(cutOff);
    cutOff.rotator.refresh();
    clock.advance(WEEK);
    cutOff.rotator.refresh();
    table.rows.clear();
    other.perform(KeyAction.DESTROY, used);

    cutOff.rotator.refreshKeys();
    cutOff.rotator.takePostponedSteps();

    assertThat(cutOff.status().problem()).isNull();
  }

  @Test
  void hasNothingToRestoreWhenACutOffInstanceWroteNothingWithADestroyedKey() {
    Table table = new Table();
    TestInstance cutOff = shared(table);
    destroy(rotate(shared(table)), cutOff.activeKey());

    cutOff.rotator.refresh();

    assertThat(cutOff.status().problem()).isNull();
    assertThatExceptionOfType(RotationRefusedException.class)
        .isThrownBy(() -> cutOff.perform(KeyAction.RESTORE, null))
        .withMessageContaining("nothing in memory is newer");
  }

  @ParameterizedTest
  @CsvSource({"SCHEDULE_DESTROY, CANCEL_DESTROY", "DISABLE, ENABLE"})
  void namesTheActionWhenACutOffInstanceWroteWithAKeyThatHasEnded(KeyAction end, KeyAction undo) {
    Table table = new Table();
    TestInstance cutOff = shared(table);
    TestInstance other = shared(table);
    long used = cutOff.activeKey();
    rotate(other).perform(end, used);
    byte[] row = table.save(cutOff);

    assertThat(other.opens(row)).isFalse();
    assertThat(other.status().dataProblems()).singleElement().asString().contains(undo.text());
    for (Duration later : List.of(Duration.ZERO, Duration.ofHours(2), WEEK)) {
      clock.advance(later);
      for (TestInstance each : List.of(cutOff, other)) {
        each.rotator.refreshKeys();
        each.rotator.takePostponedSteps();
        assertThat(each.status().dataProblems())
            .singleElement()
            .asString()
            .contains("1 rows are still encrypted with key " + used, undo.text());
      }
    }

    other.perform(undo, used);
    cutOff.rotator.refresh();

    assertThat(List.of(cutOff, other))
        .allMatch(each -> each.opens(row) && each.status().dataProblems().isEmpty());
  }

  @Test
  void waitsAgainBeforeItDestroysAKeyThatTheRestoredStoreHoldsAsActive() {
    Table table = new Table();
    TestInstance kept = shared(table);
    long scheduled = kept.activeKey();
    long backup = server.generation();
    rotate(kept).perform(KeyAction.SCHEDULE_DESTROY, scheduled);
    clock.advance(WEEK);
    server.goBackTo(backup);
    TestInstance restarted = shared(table);

    kept.perform(KeyAction.RESTORE, null);

    assertThatExceptionOfType(RotationRefusedException.class)
        .isThrownBy(() -> kept.perform(KeyAction.DESTROY, scheduled))
        .satisfies(ex -> assertThat(ex.allowedFrom()).isEqualTo(clock.instant().plus(WEEK)));
    byte[] row = table.save(restarted);
    restarted.rotator.refresh();
    assertThat(restarted.status().dataProblems())
        .singleElement()
        .asString()
        .contains("cancel-destroy");
    kept.perform(KeyAction.CANCEL_DESTROY, scheduled);
    assertThat(kept.opens(row)).isTrue();
  }

  @Test
  void leavesAKeptKeyToTheOperatorWhenNothingCountsItsData() {
    TestInstance kept = uncounted();
    long destroyed = kept.activeKey();
    long backup = server.generation();
    destroy(rotate(kept), destroyed);
    server.goBackTo(backup);
    TestInstance restarted = uncounted();
    kept.perform(KeyAction.RESTORE, null);
    byte[] made = restarted.encrypt();

    clock.advance(WEEK);
    for (TestInstance each : List.of(kept, restarted)) {
      each.rotator.refresh();
      assertThat(each.status().dataProblems())
          .singleElement()
          .asString()
          .contains("key " + destroyed, "\"destroy\"");
    }
    assertThat(uncounted().opens(made)).isTrue();

    kept.perform(KeyAction.DESTROY, destroyed);

    for (TestInstance each : List.of(kept, restarted)) {
      each.rotator.refresh();
      assertThat(each.status().metadata().isErased(destroyed)).isTrue();
      assertThat(each.status().dataProblems()).isEmpty();
      assertThat(each.status().problem()).isNull();
    }
  }

  @Test
  void keepsAKeyWithoutACountWhenTheRestoredStoreHasUsedAndReplacedItLongAgo() {
    TestInstance kept = uncounted();
    long destroyed = kept.activeKey();
    long backup = server.generation();
    destroy(rotate(kept), destroyed);
    server.goBackTo(backup);
    TestInstance restarted = uncounted();
    byte[] made = restarted.encrypt();
    rotate(restarted);
    clock.advance(WEEK);

    kept.perform(KeyAction.RESTORE, null);
    kept.rotator.refresh();

    assertThat(uncounted().opens(made)).isTrue();
  }

  @Test
  void writesBackADestroyedKeyWithWhichACutOffInstanceEncryptedUncountedData() {
    TestInstance cutOff = uncounted();
    TestInstance idle = uncounted();
    long used = cutOff.activeKey();
    idle.encrypt();
    idle.rotator.refresh();
    destroy(rotate(uncounted()), used);
    byte[] made = cutOff.encrypt();

    List.of(cutOff, idle).forEach(each -> each.rotator.refresh());

    assertThat(idle.status().problem()).isNull();
    assertThat(cutOff.status().problem())
        .contains("key " + used, "DO NOT RESTART", "{\"action\": \"restore\"}");
    cutOff.perform(KeyAction.RESTORE, null);
    assertThat(cutOff.status().problem()).isNull();
    assertThat(uncounted().opens(made)).isTrue();
  }

  @Test
  void namesTheActionWhenACutOffInstanceEncryptedUncountedDataWithAScheduledKey() {
    TestInstance cutOff = uncounted();
    long used = cutOff.activeKey();
    TestInstance other = rotate(uncounted());
    clock.advance(DAY);
    other.perform(KeyAction.SCHEDULE_DESTROY, used);
    byte[] made = cutOff.encrypt();

    cutOff.rotator.refresh();

    assertThat(cutOff.status().dataProblems())
        .singleElement()
        .asString()
        .contains("key " + used, "cancel-destroy");
    cutOff.perform(KeyAction.CANCEL_DESTROY, used);
    assertThat(cutOff.opens(made)).isTrue();
    assertThat(cutOff.status().dataProblems()).isEmpty();
  }

  private TestInstance uncounted() {
    return new TestInstance(repository, DAILY, clock, STALENESS);
  }

  private TestInstance shared(Table table) {
    TestInstance instance = uncounted();
    instance.rotator.data().add(TestKeysets.counted(table));
    return instance;
  }

  private static final class Table implements KeyReferences {

    private final List<byte[]> rows = new ArrayList<>();

    byte[] save(TestInstance instance) {
      byte[] row = instance.encrypt();
      rows.add(row);
      return row;
    }

    @Override
    public long count(KeysetId keyset, long keyId) {
      return rows.stream().filter(row -> KeyIds.ofPrefix(row) == keyId).count();
    }

    @Override
    public String what() {
      return "rows";
    }
  }

  private void destroy(TestInstance instance, long key) {
    instance.perform(KeyAction.SCHEDULE_DESTROY, key);
    clock.advance(WEEK);
    instance.perform(KeyAction.DESTROY, key);
  }

  @Test
  void countsNoReferencesWhenAKeyIsAlreadyDestroyed() {
    TestInstance instance = instance();
    long destroyed = instance.activeKey();
    rotate(instance);
    instance.perform(KeyAction.SCHEDULE_DESTROY, destroyed);
    long backup = server.generation();
    clock.advance(WEEK);
    instance.perform(KeyAction.DESTROY, destroyed);
    server.goBackTo(backup);
    instance.perform(KeyAction.RESTORE, null);
    assertThat(instance.key(destroyed).destruction().receipt()).isNull();
    instance.rotator.data().add(TestKeysets.counted(new Rows()));

    instance.perform(KeyAction.DESTROY, destroyed);

    assertThat(instance.key(destroyed).destruction().receipt()).isNotNull();
  }

  @Test
  void activatesTheKeyThatAllKnowWhenTheOtherIsCompromised() {
    TestInstance kept = instance();
    long first = kept.activeKey();
    long spare = kept.keys().get(1).id();
    long backup = server.generation();
    kept.perform(KeyAction.COMPROMISE, spare);
    server.goBackTo(backup);
    clock.advance(DAY);
    TestInstance restarted = rotate(instance());
    byte[] byRestarted = restarted.encrypt();
    assertThat(restarted.activeKey()).isEqualTo(spare);

    kept.perform(KeyAction.RESTORE, null);
    restarted.rotator.refresh();

    for (TestInstance each : List.of(kept, restarted, instance())) {
      assertThat(each.status().frozen()).isFalse();
      assertThat(each.activeKey()).isEqualTo(first);
      assertThat(each.key(spare).state()).isEqualTo(COMPROMISED);
      assertThat(each.states()).containsOnlyOnce(PENDING);
      assertThat(each.opens(byRestarted)).isTrue();
    }
    rotate(restarted);
    kept.rotator.refresh();
    assertThat(kept.activeKey()).isEqualTo(restarted.activeKey()).isNotEqualTo(first);
  }

  @Test
  void promotesASpareImmediatelyWhenEveryKeyInUseIsCompromised() {
    TestInstance kept = instance();
    List<Long> known = kept.keys().stream().map(KeyMetadata::id).toList();
    long backup = server.generation();
    kept.perform(KeyAction.COMPROMISE, null);
    server.goBackTo(backup);
    clock.advance(DAY);
    TestInstance restarted = rotate(instance());
    long newest = restarted.keys().get(2).id();

    kept.perform(KeyAction.RESTORE, null);
    restarted.rotator.refresh();

    for (TestInstance each : List.of(kept, restarted, instance())) {
      assertThat(each.activeKey()).isEqualTo(newest);
      assertThat(known).allMatch(key -> each.key(key).state() == COMPROMISED);
      assertThat(each.states()).containsOnlyOnce(PENDING);
    }
  }

  @Test
  void keepsTheReceiptThatTheStoreStillHolds() {
    TestInstance instance = instance();
    long destroyed = instance.activeKey();
    rotate(instance);
    instance.perform(KeyAction.SCHEDULE_DESTROY, destroyed);
    clock.advance(WEEK);
    instance.perform(KeyAction.DESTROY, destroyed);
    long backup = server.generation();
    rotate(instance);
    server.goBackTo(backup);

    assertThat(instance.perform(KeyAction.RESTORE, null)).isEmpty();
    assertThat(instance().key(destroyed).destruction().receipt()).isNotNull();
  }

  @Test
  void unitesTwoBranches() {
    TestInstance kept = instance();
    long backup = server.generation();
    byte[] byKept = rotate(kept).encrypt();
    long keptActive = kept.activeKey();
    server.goBackTo(backup);
    clock.advance(Duration.ofMinutes(1));
    TestInstance restarted = instance();
    clock.advance(DAY);
    restarted.perform(KeyAction.ROTATE, null);
    rotate(restarted);
    byte[] byRestarted = restarted.encrypt();
    long first = restarted.keys().get(0).id();
    restarted.perform(KeyAction.COMPROMISE, first);

    kept.perform(KeyAction.RESTORE, null);
    restarted.rotator.refresh();

    TestInstance later = instance();
    for (TestInstance each : List.of(kept, restarted, later)) {
      assertThat(each.opens(byKept)).isTrue();
      assertThat(each.opens(byRestarted)).isTrue();
      assertThat(each.activeKey()).as("promoted last").isEqualTo(restarted.activeKey());
      assertThat(each.key(first).compromised()).isTrue();
      assertThat(each.key(keptActive).state()).isNotEqualTo(ACTIVE);
      assertThat(each.states()).containsOnlyOnce(PENDING);
    }
  }

  @Test
  void refusesWhenNothingInMemoryIsNewer() {
    TestInstance instance = instance();
    for (boolean force : new boolean[] {false, true}) {
      assertThatExceptionOfType(RotationRefusedException.class)
          .isThrownBy(() -> instance.rotator.perform(KeyAction.RESTORE, null, force, "unknown"))
          .withMessage(
              "Keyset orders: the store holds generation 1, and nothing in memory is newer");
    }
    rotate(instance());
    assertThatExceptionOfType(RotationRefusedException.class)
        .isThrownBy(() -> instance.perform(KeyAction.RESTORE, null));
  }

  @Test
  void writesOverWhatDoesNotOpenByForceOnly() {
    TestInstance instance = instance();
    byte[] made = rotate(instance).encrypt();
    server.loseKeyEncryptionKey();
    clock.advance(Duration.ofMinutes(1));
    server.touch();

    assertThatExceptionOfType(RotationRefusedException.class)
        .isThrownBy(() -> instance.perform(KeyAction.RESTORE, null))
        .withMessageContaining("does not open as generation")
        .satisfies(ex -> assertThat(ex.action()).contains("\"force\": true"));
    assertThat(instance.rotator.perform(KeyAction.RESTORE, null, true, "unknown"))
        .hasValueSatisfying(risk -> assertThat(risk).contains("does not open"));
    assertThat(instance().opens(made)).isTrue();
  }

  @Test
  void freezesAndRestoresWhenTheKeyOfAnOlderGenerationIsGone() {
    TestInstance instance = instance();
    long destroyed = instance.activeKey();
    long backup = server.generation();
    server.replaceKeyEncryptionKey();
    byte[] made = rotate(instance).encrypt();
    instance.perform(KeyAction.SCHEDULE_DESTROY, destroyed);
    clock.advance(WEEK);
    instance.perform(KeyAction.DESTROY, destroyed);
    server.goBackTo(backup);

    instance.rotator.refresh();
    assertThat(instance.status().frozen()).isTrue();
    assertThat(instance.status().problem()).contains("rolled back", "DO NOT RESTART");
    assertThat(server.unopened).as("attempts to open it").isZero();

    instance.perform(KeyAction.RESTORE, null);
    assertThat(instance.status().frozen()).isFalse();
    assertThat(instance().opens(made)).isTrue();
    assertThat(instance().snapshot().metadata().state(destroyed)).hasValue(DESTROYED);
  }

  @Test
  void needsForceWhenAnOlderGenerationThatDoesNotOpenHasOtherKeys() {
    TestInstance kept = instance();
    long backup = server.generation();
    rotate(rotate(kept));
    server.goBackTo(backup);
    rotate(instance());
    server.replaceKeyEncryptionKey();

    assertThatExceptionOfType(RotationRefusedException.class)
        .isThrownBy(() -> kept.perform(KeyAction.RESTORE, null))
        .withMessageContaining("may hold keys that are not in memory");
    assertThat(kept.rotator.perform(KeyAction.RESTORE, null, true, "unknown")).isPresent();
    assertThat(instance().activeKey()).isEqualTo(kept.activeKey());
  }

  @Test
  void writesTheFirstGenerationWhenTheStoreHoldsNothing() {
    TestInstance instance = instance();
    byte[] made = rotate(instance).encrypt();
    server.goBackTo(0);
    clock.advance(Duration.ofMinutes(1));
    instance.rotator.refresh();
    assertThat(instance.status().problem()).contains("is gone").contains("DO NOT RESTART");

    instance.perform(KeyAction.RESTORE, null);
    assertThat(instance.status().generation()).isEqualTo(1);
    assertThat(instance().opens(made)).isTrue();
  }

  @Test
  void countsARestoreByAnotherInstanceAsTheOneThatWasAskedFor() {
    TestInstance instance = instance();
    TestInstance other = instance();
    long backup = server.generation();
    rotate(instance);
    other.rotator.refresh();
    server.goBackTo(backup);
    server.beforeNextWrite = () -> other.perform(KeyAction.RESTORE, null);

    assertThat(instance.perform(KeyAction.RESTORE, null)).isEmpty();

    assertThat(server.generation()).isEqualTo(backup + 1);
    assertThat(instance.status().frozen()).isFalse();
  }

  @Test
  void restoresNothingWhenTheReadIsUnproved() {
    TestInstance instance = instance();
    long backup = server.generation();
    rotate(instance);
    server.goBackTo(backup);
    server.proves = false;
    assertThatExceptionOfType(StoreUnavailableException.class)
        .isThrownBy(() -> instance.perform(KeyAction.RESTORE, null));
    assertThat(server.generation()).isEqualTo(backup);
  }

  private TestInstance instance() {
    return new TestInstance(repository, DAILY, clock);
  }

  private TestInstance rotate(TestInstance instance) {
    KeyMetadata spare = instance.status().metadata().spare().orElseThrow();
    if (clock.instant().isBefore(spare.promotableFrom())) {
      clock.advance(Duration.between(clock.instant(), spare.promotableFrom()));
    }
    instance.perform(KeyAction.ROTATE, null);
    return instance;
  }

  /** Counts rows that it cannot read for every key. */
  private static final class Rows implements KeyReferences {

    @Override
    public long count(KeysetId keyset, long keyId) {
      return 12;
    }

    @Override
    public String what() {
      return "rows of orders.card";
    }
  }

  /** A store that can be restored from a backup. */
  private final class Server implements KeysetStore, KeyEncryptionKeys {

    private final List<StoredDocument> versions = new ArrayList<>();
    private MemoryKeyEncryptionKeys keys = new MemoryKeyEncryptionKeys();
    private boolean proves = true;
    private boolean replaced;
    private int unopened;
    private Runnable beforeNextWrite = () -> {};

    long generation() {
      return versions.size();
    }

    void goBackTo(long generation) {
      versions.subList((int) generation, versions.size()).clear();
    }

    /** Deletes the key, so that the KMS fails for what it wrapped, and creates another. */
    void replaceKeyEncryptionKey() {
      loseKeyEncryptionKey();
      replaced = true;
    }

    void loseKeyEncryptionKey() {
      keys = new MemoryKeyEncryptionKeys();
    }

    /** Makes the newest version look like another one, by its creation time. */
    void touch() {
      StoredDocument newest = versions.remove(versions.size() - 1);
      versions.add(
          new StoredDocument(
              newest.content(), newest.generation(), clock.instant(), clock.instant(), true));
    }

    @Override
    public Optional<StoredDocument> load(KeysetId keyset) {
      if (versions.isEmpty()) {
        return Optional.empty();
      }
      StoredDocument newest = versions.get(versions.size() - 1);
      return Optional.of(
          new StoredDocument(
              newest.content(), newest.generation(), newest.createdAt(), clock.instant(), proves));
    }

    @Override
    public StoredDocument save(KeysetId keyset, String content, long expectedGeneration) {
      Runnable before = beforeNextWrite;
      beforeNextWrite = () -> {};
      before.run();
      if (versions.size() != expectedGeneration) {
        throw new WriteConflictException(location(keyset), expectedGeneration);
      }
      Instant now = clock.instant();
      versions.add(new StoredDocument(content, expectedGeneration + 1, now, now, true));
      return versions.get(versions.size() - 1);
    }

    @Override
    public String location(KeysetId keyset) {
      return "secret/latchkey/shop/orders";
    }

    @Override
    public Aead forKeyset(KeysetId keyset) {
      Aead key = keys.forKeyset(keyset);
      return new Aead() {
        @Override
        public byte[] encrypt(byte[] plaintext, byte[] data) throws GeneralSecurityException {
          return key.encrypt(plaintext, data);
        }

        @Override
        public byte[] decrypt(byte[] ciphertext, byte[] data) throws GeneralSecurityException {
          try {
            return key.decrypt(ciphertext, data);
          } catch (GeneralSecurityException ex) {
            unopened++;
            if (replaced) {
              throw new StoreUnavailableException("The KMS has no such key", "Check it.");
            }
            throw ex;
          }
        }
      };
    }

    @Override
    public void createIfAbsent(KeysetId keyset) {
      keys.createIfAbsent(keyset);
    }
  }
}
