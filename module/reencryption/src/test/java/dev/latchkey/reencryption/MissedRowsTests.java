package dev.latchkey.reencryption;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

import dev.latchkey.reencryption.internal.jdbc.ColumnCounter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MissedRowsTests {

  private final MissedRows missed =
      new MissedRows("index", List.of(missingARow()), new OpenFailures(List.of()), ofMinutes(1));

  private Instant now = Instant.EPOCH;

  @Test
  void doublesThePauseWhileRowsKeepAppearing() {
    for (long minutes : List.of(1L, 2L, 4L, 8L, 16L, 32L, 64L, 128L, 256L, 360L, 360L)) {
      assertPause(ofMinutes(minutes), automaticRun(1));
    }
  }

  @Test
  void beginsWithTheShortestPauseAfterACalm() {
    assertPause(ofMinutes(1), automaticRun(1));
    assertPause(ofMinutes(2), automaticRun(1));

    now = now.plus(ofHours(1));

    assertPause(ofMinutes(1), automaticRun(1));
  }

  @Test
  void restsForAnHourAfterARunThatChangedNothing() {
    assertPause(ofHours(1), automaticRun(0));
  }

  @Test
  void doesNotWaitAfterTheRunOfAnOperator() {
    assertThat(missed.due(run("alice", 0), Duration.ZERO)).isPresent();
  }

  private void assertPause(Duration pause, JobState last) {
    assertThat(missed.due(last, pause.minusSeconds(1))).isEmpty();
    assertThat(missed.due(last, pause)).isPresent();
    now = now.plus(pause);
  }

  private JobState automaticRun(long changed) {
    return run(missed.due(null, Duration.ZERO).orElseThrow(), changed);
  }

  private JobState run(String by, long changed) {
    JobState run =
        JobState.requested(by, now).with(new JobProgress(null, true, 9, changed, 0, 9L, 0, null));
    missed.completed(run, now);
    return run;
  }

  private static ColumnCounter missingARow() {
    ColumnCounter counter = mock();
    given(counter.missedRows("index")).willReturn(Map.of("rows of customer.email_index", 1L));
    return counter;
  }
}
