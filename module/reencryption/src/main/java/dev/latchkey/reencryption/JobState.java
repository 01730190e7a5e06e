package dev.latchkey.reencryption;

import dev.latchkey.key.rotation.KeysetStatus;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * A requested re-encryption, as stored next to the keyset. The time of each write is its heartbeat.
 *
 * @param by who requested it
 * @param instance the instance that has claimed it; null if any may
 * @param heartbeat how often that instance writes
 */
record JobState(
    int format,
    String by,
    Instant startedAt,
    @Nullable String instance,
    Duration heartbeat,
    JobProgress progress) {

  private static final JsonMapper JSON = new JsonMapper();

  private static final int FORMAT = 1;

  /** How many heartbeats may be missed until another instance takes over. */
  private static final int MISSED = 3;

  /** A heartbeat further in the future was written before the store's clock was set back. */
  private static final Duration MAX_AHEAD = Duration.ofMinutes(10);

  static JobState requested(String by, Instant now) {
    return new JobState(FORMAT, by, now, null, Duration.ZERO, JobProgress.NONE);
  }

  JobState claimedBy(@Nullable String claimant, Duration interval) {
    return new JobState(format, by, startedAt, claimant, interval, progress);
  }

  JobState with(JobProgress reached) {
    return new JobState(format, by, startedAt, instance, heartbeat, reached);
  }

  /**
   * Whether any instance may claim it.
   *
   * @param age time since the last heartbeat
   */
  boolean isClaimable(Duration age) {
    return !progress.complete()
        && (instance == null
            || age.compareTo(heartbeat.multipliedBy(MISSED)) > 0
            || age.plus(MAX_AHEAD).isNegative());
  }

  KeysetStatus.Reencryption status() {
    Position position = progress.position();
    Long total = progress.total();
    return new KeysetStatus.Reencryption(
        by,
        startedAt,
        instance,
        position == null ? null : position.data(),
        progress.complete(),
        progress.read(),
        progress.reencrypted(),
        progress.failed(),
        total == null ? null : Math.max(0, total - progress.read()),
        progress.perSecond(),
        progress.problem());
  }

  String write() {
    return JSON.writeValueAsString(this);
  }

  /**
   * Reads what {@link #write} wrote.
   *
   * @throws tools.jackson.core.JacksonException if it is something else
   */
  static JobState read(String content) {
    return JSON.readValue(content, JobState.class);
  }
}
