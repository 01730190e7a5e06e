package dev.latchkey.key.rotation.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.internal.data.Inquiry;
import dev.latchkey.key.rotation.internal.data.StrandedData;
import dev.latchkey.key.rotation.internal.data.UncountedWrites;
import dev.latchkey.key.rotation.internal.data.Verdict;
import dev.latchkey.key.rotation.internal.plan.Step.Block;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.TestKeysets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When an instance counts a key whose use another instance has ended. */
class StrandedDataTests {

  private static final Duration DRAIN = Duration.ofMinutes(1);
  private static final Duration INTERVAL = Duration.ofMinutes(10);

  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final TestInstance other =
      new TestInstance(
          new TestKeysets(new MemoryKeysetStore(clock), new MemoryKeyEncryptionKeys()),
          RotationPolicy.NEVER,
          clock);
  private final KeysetSnapshot before = other.snapshot();
  private final long used = other.activeKey();
  private final StrandedData stranded =
      new StrandedData(DRAIN, new UncountedWrites(key -> 0, null, clock), clock);
  private final Table table = new Table();

  @Test
  void findsARowThatARequestSavesAfterItsInstanceHasFollowed() {
    destroy();
    stranded.followed(before, metadata());
    followAfter(Duration.ZERO);
    table.hasRows = true;

    followAfter(DRAIN.minusSeconds(1));
    assertThat(stranded.problems(metadata())).isEmpty();
    assertThat(stranded.onlyInMemory(metadata())).containsOnlyKeys(used);

    followAfter(Duration.ofSeconds(1));
    assertThat(stranded.problems(metadata())).singleElement().asString().contains("DO NOT RESTART");
    assertThat(table.counts).isEqualTo(2);
  }

  @Test
  void dropsTheBytesOfAKeyWithoutRowsOnceAllRequestsHaveEnded() {
    destroy();
    stranded.followed(before, metadata());

    followAfter(DRAIN);
    followAfter(INTERVAL.plusSeconds(1));

    assertThat(stranded.onlyInMemory(metadata())).isEmpty();
    assertThat(table.counts).isOne();
  }

  @Test
  void countsAtIntervalsForAsLongAsItFindsRows() {
    end(KeyAction.DISABLE);
    table.hasRows = true;
    stranded.follow(metadata(), Set.of(used), table);

    followAfter(INTERVAL.minusSeconds(1));
    assertThat(table.counts).isOne();
    table.hasRows = false;
    followAfter(Duration.ofSeconds(2));
    followAfter(INTERVAL.plusSeconds(1));

    assertThat(table.counts).isEqualTo(2);
  }

  @Test
  void stopsCountingAKeyThatDecryptsAgain() {
    end(KeyAction.DISABLE);
    stranded.followed(before, metadata());
    table.hasRows = true;
    followAfter(DRAIN);
    assertThat(stranded.problems(metadata())).isEmpty();
    assertThat(stranded.countAgainIfDestroyed(metadata())).isFalse();

    other.perform(KeyAction.ENABLE, used);
    followAfter(INTERVAL.plusSeconds(1));

    assertThat(table.counts).isOne();
  }

  private void destroy() {
    end(KeyAction.SCHEDULE_DESTROY);
    clock.advance(Duration.ofDays(7));
    other.perform(KeyAction.DESTROY, used);
  }

  private void end(KeyAction action) {
    other.perform(KeyAction.ROTATE, null);
    other.perform(action, used);
  }

  private void followAfter(Duration time) {
    clock.advance(time);
    stranded.follow(metadata(), Set.of(), table);
  }

  private KeysetMetadata metadata() {
    return other.snapshot().metadata();
  }

  private static final class Table implements Inquiry {

    private boolean hasRows;
    private int counts;

    @Override
    public Verdict isUnreferenced(long key) {
      counts++;
      return hasRows
          ? new Verdict(Optional.of(new Block("rows remain", "Re-encrypt them.")), false)
          : Verdict.YES;
    }

    @Override
    public Verdict mayEnd(long key) {
      return isUnreferenced(key);
    }

    @Override
    public Verdict mayRotate() {
      return Verdict.YES;
    }

    @Override
    public void follow() {}
  }
}
