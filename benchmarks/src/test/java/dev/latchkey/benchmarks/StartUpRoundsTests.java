package dev.latchkey.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StartUpRoundsTests {

  /** The logarithms of the ratios are 0, 1 and 2 times that of 1.1; Student's t is 4.303. */
  @Test
  void givesTheGeometricMeanOfTheRatiosWithItsInterval() {
    assertThat(
            StartUpRounds.meanRatio(new long[] {1000, 2200, 3630}, new long[] {1000, 2000, 3000}))
        .isEqualTo("%.3f, %.3f to %.3f".formatted(1.1, 0.868, 1.394));
  }

  @Test
  void givesNoIntervalForASingleRound() {
    assertThat(StartUpRounds.meanRatio(new long[] {1100}, new long[] {1000}))
        .isEqualTo("too few rounds");
  }
}
