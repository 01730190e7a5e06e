package dev.latchkey.key.rotation.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class PollsTests {

  private static final Duration INTERVAL = Duration.ofSeconds(60);
  private static final Duration HOUR = Duration.ofHours(1);

  private final Random random = new Random(1);

  @Test
  void spreadsPollsWhenTenThousandInstancesStartTogether() {
    int[] polls = pollsBySecond(false);

    assertThat(Arrays.stream(polls).average().orElseThrow()).isBetween(166.0, 167.0);
    assertThat(Arrays.stream(polls, 30, 60)).allMatch(count -> count <= 400);
    assertThat(Arrays.stream(polls, 60, polls.length)).allMatch(count -> count <= 220);
  }

  @Test
  void doesNotPollWithinHalfAnIntervalOfStartup() {
    assertThat(Arrays.stream(pollsBySecond(false), 0, 30)).containsOnly(0);
  }

  @Test
  void postponesNothingWhenAStepIsDue() {
    assertThat(Arrays.stream(pollsBySecond(true))).allMatch(count -> count > 0 && count <= 220);
  }

  @Test
  void neverWaitsLongerThanTheInterval() {
    for (int instance = 0; instance < 100; instance++) {
      Duration previous = Duration.ZERO;
      for (Duration at : pollsOfAnInstance(false)) {
        assertThat(at.minus(previous)).isLessThanOrEqualTo(INTERVAL);
        previous = at;
      }
    }
  }

  private int[] pollsBySecond(boolean stepIsDue) {
    int[] polls = new int[(int) HOUR.toSeconds()];
    for (int instance = 0; instance < 10_000; instance++) {
      pollsOfAnInstance(stepIsDue).forEach(at -> polls[(int) at.toSeconds()]++);
    }
    return polls;
  }

  private List<Duration> pollsOfAnInstance(boolean stepIsDue) {
    List<Duration> times = new ArrayList<>();
    AtomicBoolean polled = new AtomicBoolean();
    Polls polls = new Polls(INTERVAL, random, () -> stepIsDue, () -> polled.set(true));
    Duration at = polls.first();
    while (at.compareTo(HOUR) < 0) {
      Duration delay = polls.next();
      if (polled.getAndSet(false)) {
        times.add(at);
      }
      at = at.plus(delay);
    }
    return times;
  }
}
