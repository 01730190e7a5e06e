package dev.latchkey.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.test.MutableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WakingTimerTests {

  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final ScheduledThreadPoolExecutor executor = DaemonThreads.executor("waking", 1);
  private final WakingTimer timer = new WakingTimer(executor, clock, Duration.ofMillis(1));
  private final AtomicInteger runs = new AtomicInteger();

  WakingTimerTests() {
    executor.setRemoveOnCancelPolicy(true);
  }

  @AfterEach
  void stop() {
    executor.shutdownNow();
  }

  @Test
  void runsATaskOnceWhenTheMachineHasSleptPastItsTime() {
    var _ = timer.schedule(runs::incrementAndGet, Duration.ofHours(6));
    clock.advance(Duration.ofHours(5));
    long looks = executor.getCompletedTaskCount();
    await().until(() -> executor.getCompletedTaskCount() > looks + 3);
    assertThat(runs).hasValue(0);

    clock.advance(Duration.ofHours(1));

    awaitRest();
    assertThat(runs).hasValue(1);
  }

  @Test
  void runsATaskAfterItsDelayWhenTheClockWasSetBack() {
    var _ = timer.schedule(runs::incrementAndGet, Duration.ofMillis(20));

    clock.advance(Duration.ofHours(-1));

    awaitRest();
    assertThat(runs).hasValue(1);
  }

  @Test
  void neitherRunsNorWatchesACanceledTask() {
    timer.schedule(runs::incrementAndGet, Duration.ofHours(6)).cancel(false);

    clock.advance(Duration.ofHours(7));

    awaitRest();
    assertThat(runs).hasValue(0);
  }

  private void awaitRest() {
    await().until(() -> executor.getQueue().isEmpty() && executor.getActiveCount() == 0);
  }
}
