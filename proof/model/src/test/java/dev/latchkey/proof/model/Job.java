package dev.latchkey.proof.model;

import static org.awaitility.Awaitility.await;

import dev.latchkey.follow.internal.Followed;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.data.DataReencryption;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.test.util.ReflectionTestUtils;

/**
 * The re-encryption of one keyset on one instance. Its timer takes a step every ten seconds, which
 * a sequence does not wait for: it takes the steps itself.
 */
record Job(Followed job, Wire wire) {

  private static final int MOST_RUNS = 20;

  /** Empty if the instance has no data of that keyset. */
  static Optional<Job> of(KeysetOwner keyset, Wire wire) {
    return Optional.ofNullable(ReflectionTestUtils.getField(keyset.data(), "reencryption"))
        .filter(job -> !job.equals(DataReencryption.NONE))
        .map(job -> new Job((Followed) job, wire));
  }

  /** Keeps other threads from waking it. */
  void ignoreWakeups() {
    ReflectionTestUtils.setField(job, "following", null);
  }

  /** Lets it work until it has nothing to do, or is held. */
  void settle() {
    for (int run = 0; run < MOST_RUNS; run++) {
      Thread before = worker();
      if (before != null) {
        await()
            .pollInSameThread()
            .pollDelay(Duration.ZERO)
            .pollInterval(Duration.ofMillis(1))
            .atMost(Duration.ofMinutes(2))
            .until(() -> !before.isAlive() || isHeld(before));
      }
      if (step(before)) {
        return;
      }
    }
    throw new AssertionError(job.description() + " starts again and again");
  }

  /** Returns whether it is at rest. */
  private boolean step(@Nullable Thread before) {
    job.step();
    return before == null ? worker() == null : isHeld(before);
  }

  private boolean isHeld(Thread worker) {
    Wire.Held held = wire.held();
    return held != null && held.worker().equals(worker);
  }

  private @Nullable Thread worker() {
    synchronized (job) {
      return (Thread) ReflectionTestUtils.getField(job, "worker");
    }
  }
}
