package dev.latchkey.reencryption;

import dev.latchkey.internal.TimeText;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.UnguardedRows;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.rotation.internal.data.DataReencryption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Holds back the end of a run on a unique index. An instance that has not followed the rotation
 * still writes indexes of the old key, which the constraint does not compare with the new ones. So
 * only a pass that begins after all instances have followed completes the run.
 */
final class LateWriters {

  /** Ends the digest of a pass that began too early to complete the run. */
  private static final String EARLY = " early";

  /** Where a run is between its passes. No version finds this data, so each starts over. */
  private static final Position BETWEEN_PASSES = Position.of("rows of other instances", null);

  private final DataReencryption.Keyset keyset;

  private final Duration twoRefreshes;

  private volatile boolean isUnique;

  LateWriters(DataReencryption.Keyset keyset, Duration refreshInterval) {
    this.twoRefreshes = refreshInterval.multipliedBy(2);
    this.keyset = keyset;
  }

  /** The digest of the scope of a pass that begins now. */
  String marked(String digest) {
    return keyset.olderOutputsUntil(twoRefreshes).isPresent() ? digest + EARLY : digest;
  }

  /** Whether a run is in the middle of a pass, early or not, through the data with this digest. */
  static boolean continues(JobState job, String digest) {
    return job.scope() != null
        && List.of(digest, digest + EARLY).contains(job.scope().data())
        && !isBetweenPasses(job);
  }

  static boolean isBetweenPasses(JobState job) {
    return BETWEEN_PASSES.equals(job.progress().position());
  }

  private static boolean isEarly(JobState job) {
    return job.scope() != null && job.scope().data().endsWith(EARLY);
  }

  /** Asks the databases before a pass, since a constraint may be new. Unknown counts as unique. */
  void examine(JobState job, List<Reencryption<?>> data) {
    try {
      isUnique = isEarly(job) && data.stream().anyMatch(Reencryption::hasUniqueConstraint);
    } catch (Exception ex) {
      isUnique = true;
    }
  }

  /** The progress to store instead of a complete one, if another pass must follow. */
  Optional<JobProgress> heldBack(JobState job, JobProgress complete) {
    return isUnique && isEarly(job) ? Optional.of(complete.at(BETWEEN_PASSES)) : Optional.empty();
  }

  /** Why the next pass cannot begin yet. */
  Optional<String> reasonToWait(JobState job) {
    if (!isBetweenPasses(job) || job.isPaused()) {
      return Optional.empty();
    }
    if (job.scope() != null
        && keyset.metadata().state(job.scope().key()).orElse(KeyState.PENDING)
            == KeyState.PENDING) {
      return Optional.of("this instance has not followed the rotation yet");
    }
    return keyset
        .olderOutputsUntil(twoRefreshes)
        .map(
            until ->
                ("another instance may use the old key until %s (rotation.emergency-propagation),"
                        + " and the run then checks all rows again")
                    .formatted(TimeText.of(until)));
  }

  /** Returns when the next pass can begin; empty if the run waits for no particular time. */
  Optional<Instant> endOfWait(JobState job) {
    return isBetweenPasses(job) ? keyset.olderOutputsUntil(twoRefreshes) : Optional.empty();
  }

  Optional<Problem> attention(JobState job) {
    return reasonToWait(job)
        .filter(reason -> !keyset.rejectsDuplicates())
        .map(
            reason ->
                UnguardedRows.WRITES_PAUSED
                    .of("%s", reason)
                    .act(
                        "Keep writes to the unique index paused until the re-encryption is complete, or it can accept duplicates."));
  }
}
