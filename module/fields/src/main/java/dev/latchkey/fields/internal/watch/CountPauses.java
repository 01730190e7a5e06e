package dev.latchkey.fields.internal.watch;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Limits the load that counts and probes put on a database. */
final class CountPauses {

  /** A connection is in use for one twentieth of the time. */
  private static final int PAUSE_PER_WORK = 19;

  /**
   * The maximum pause between two statements. A statement that has waited for a lock or a
   * connection must not end the counting.
   */
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

  private CountPauses() {}

  static Duration after(Duration work) {
    return Collections.min(List.of(work.multipliedBy(PAUSE_PER_WORK), LONGEST_PAUSE));
  }
}
