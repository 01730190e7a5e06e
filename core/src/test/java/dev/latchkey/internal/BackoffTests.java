package dev.latchkey.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackoffTests {

  @ParameterizedTest
  @CsvSource({
    "0,500",
    "1,1000",
    "6,32000",
    "7,60000",
    "54,60000",
    "55,60000",
    "64,60000",
    "9999999999,60000"
  })
  void doublesUpToTheLimit(long times, long millis) {
    assertThat(Backoff.doubled(Duration.ofMillis(500), times, Duration.ofMinutes(1)))
        .hasMillis(millis);
  }
}
