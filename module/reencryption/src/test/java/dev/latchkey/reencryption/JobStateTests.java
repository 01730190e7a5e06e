package dev.latchkey.reencryption;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobStateTests {

  @ParameterizedTest
  @CsvSource({"PT30S, false", "PT31S, true", "-PT1M, false", "-P1D, true"})
  void isClaimableWhenItsHeartbeatIsOldOrFarInTheFuture(Duration age, boolean claimable) {
    JobState job =
        JobState.requested("alice", Instant.EPOCH).claimedBy("other", Duration.ofSeconds(10));

    assertThat(job.isClaimable(age)).isEqualTo(claimable);
  }
}
