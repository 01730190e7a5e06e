package dev.latchkey.reencryption;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ThrottleTests {
  private final AtomicLong now = new AtomicLong();
  private final Throttle throttle = new Throttle(now::get);

  @Test
  void waitsForTheTimeThatABatchHasNotTaken() {
    assertThat(throttle.nanosLeft(500)).as("without a rate").isZero();
    throttle.limit(250);
    now.addAndGet(Duration.ofMillis(300).toNanos());

    assertThat(Duration.ofNanos(throttle.nanosLeft(500))).hasMillis(1700);
  }

  @Test
  void doesNotHurryAfterASlowBatch() {
    throttle.limit(250);
    now.addAndGet(Duration.ofMinutes(5).toNanos());
    throttle.await(500);

    assertThat(Duration.ofNanos(throttle.nanosLeft(500))).hasSeconds(2);
  }

  @Test
  void countsARowAboutOnceHoweverManyColumnsItHas() {
    assertThat(Throttle.rows(500, 500, 5, false) + 4 * Throttle.rows(500, 0, 5, true))
        .isBetween(500.0, 550.0);
    assertThat(5 * Throttle.rows(500, 0, 5, false)).as("if nothing changes").isEqualTo(500);
  }
}
