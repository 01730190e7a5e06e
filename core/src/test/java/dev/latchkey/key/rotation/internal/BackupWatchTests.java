package dev.latchkey.key.rotation.internal;

import static dev.latchkey.key.rotation.internal.TestInstance.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.document.internal.BackupRecord;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.TestKeysets;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BackupWatchTests {

  private static final Duration DAY = Duration.ofDays(1);
  private static final long RECIPIENT = 7;

  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final ScriptedBackend records = new ScriptedBackend(clock);
  private final ScriptedBackend store = new ScriptedBackend(clock);
  private final TestInstance instance =
      new TestInstance(
          new TestKeysets(store, store),
          RotationPolicy.of("rotation.", null, DAY, Duration.ZERO, false),
          clock);

  @BeforeEach
  void watch() {
    assertThat(findings()).isEmpty();
    instance.rotator.watchBackups(records, RECIPIENT, Remedy.act(Text.of("Back up.")));
  }

  @Test
  void warnsBeforeARotationCanUseAMissingKeyAndHoldsNoneBack() {
    assertThat(findings()).startsWith("CRITICAL key-not-backed-up");
    backUp(RECIPIENT);
    clock.advance(DAY);

    instance.perform(KeyAction.ROTATE, null);
    assertThat(findings()).isEmpty();
    clock.advance(DAY);
    assertThat(findings()).startsWith("WARNING backup-outdated");
    instance.perform(KeyAction.ROTATE, null);
    assertThat(findings()).startsWith("CRITICAL").endsWith("lacks key " + instance.activeKey());

    backUp(RECIPIENT);
    assertThat(findings()).isEmpty();
  }

  @Test
  void warnsAfterANewKeyPairACompromiseAndADestruction() {
    long key = instance.activeKey();
    instance.rotator.perform(KeyAction.ROTATE, null, true, "alice");
    backUp(RECIPIENT + 1);
    assertThat(findings()).contains("another key pair");

    backUp(RECIPIENT);
    instance.perform(KeyAction.COMPROMISE, key);
    assertThat(findings()).contains("precedes a compromise");

    backUp(RECIPIENT);
    instance.rotator.perform(KeyAction.SCHEDULE_DESTROY, key, true, "alice");
    clock.advance(DAY.multipliedBy(40));
    assertThat(findings()).isEmpty();
    instance.rotator.perform(KeyAction.DESTROY, key, true, "alice");
    assertThat(findings()).contains("contains a destroyed key");
  }

  @Test
  void readsNothingWhileTheBackupIsCurrent() {
    backUp(RECIPIENT);
    AtomicInteger reads = new AtomicInteger();
    records.beforeLoad = reads::incrementAndGet;

    instance.rotator.refresh();

    assertThat(reads).hasValue(0);
  }

  @Test
  void noticesALaterBackupOfTheSameKeys() {
    backUp(RECIPIENT);
    clock.advance(Duration.ofMinutes(15));

    backUp(RECIPIENT);

    assertThat(instance.rotator.lastBackup()).contains(clock.instant());
  }

  @Test
  void reportsARecordThatItCannotRead() {
    records.beforeLoad =
        () -> {
          throw new LatchkeyException("Permission denied", "Write the policy again.");
        };

    instance.rotator.refresh();

    assertThat(findings()).contains("unknown: Permission denied");
    assertThat(instance.status().problem()).isNull();
  }

  private void backUp(long recipient) {
    BackupRecord.of(instance.snapshot().metadata(), clock.instant(), recipient)
        .save(records, ORDERS);
    instance.rotator.refresh();
  }

  private String findings() {
    return instance.rotator.problems().stream()
        .filter(it -> it.kind().name().contains("back"))
        .map(it -> "%s %s: %s".formatted(it.severity().name(), it.kind().name(), it.finding()))
        .collect(Collectors.joining("\n"));
  }
}
