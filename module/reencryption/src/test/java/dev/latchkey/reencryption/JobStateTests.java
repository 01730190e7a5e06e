package dev.latchkey.reencryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.core.JacksonException;

class JobStateTests {

  @ParameterizedTest
  @CsvSource({"PT30S, false", "PT31S, true", "-PT1M, false", "-P1D, true"})
  void isClaimableWhenItsHeartbeatIsOldOrFarInTheFuture(Duration age, boolean claimable) {
    JobState job =
        JobState.requested("alice", Instant.EPOCH).claimedBy("other", Duration.ofSeconds(10));

    assertThat(job.isClaimable(age)).isEqualTo(claimable);
  }

  @Test
  void refusesDocumentWithoutItsParts() {
    String valid = JobState.requested("alice", Instant.EPOCH).write();

    for (String each :
        List.of(
            "null",
            valid.replace("\"progress\"", "\"other\""),
            valid.replace("\"heartbeat\"", "\"other\""),
            valid.replace(
                "\"position\":null",
                "\"position\":{\"data\":\"rows\",\"type\":\"LONG\",\"text\":\"x\"}"))) {
      assertThatThrownBy(() -> JobState.read(each)).isInstanceOf(JacksonException.class);
    }
  }

  /** Released versions refuse a format above 1, and resume any other unfinished job. */
  @Test
  void hasANewerFormatOnlyWhileItDecrypts() {
    JobState running = JobState.requested("alice", Instant.EPOCH).decrypting(List.of("rows"), null);
    JobState done = running.with(JobProgress.NONE.completed());

    assertThat(running.write()).contains("\"format\":2");
    assertThat(JobState.isNewer(running.write())).isFalse();
    assertThat(JobState.read(running.write())).isEqualTo(running);
    assertThat(done.write()).contains("\"format\":1", "\"key\":0");
  }
}
