package dev.latchkey.key.rotation.internal.simulation;

import dev.latchkey.key.rotation.internal.PropagationRule;
import java.time.Duration;

/** A rule that a simulation omits, to prove that the {@link Invariants} detect its absence. */
enum DisabledRule {
  NONE("", 0),
  /** Promotes a spare after half of the required propagation. */
  PROMOTION_AGE("lacks", 9),
  /** Omits F from the sum that determines the propagation. */
  MAX_STALENESS("lacks", 12),
  /** Omits E from that sum. */
  DRAIN("lacks", 8),
  /** Omits S from that sum. */
  CLOCK_SKEW("lacks", 23),
  /** Omits B from that sum. */
  BACKUP_INTERVAL("lacks", 51),
  /** Promotes the next key immediately after a compromise. */
  EMERGENCY_PROPAGATION("lacks", 9),
  /** Counts the uses of a key per instance instead of across all of them. */
  SHARED_USAGE("exceeds the usage limit", 2),
  /** Uses the clocks of the instances instead of the store's. */
  STORE_CLOCK("lacks", 7),
  /** Treats an error of the store as proof that the keyset does not exist. */
  NO_CREATION_ON_ERROR("lacks", 1),
  /** Replaces the keys in memory with whatever the store returns. */
  SUCCESSOR_RULE("reverted", 6),
  /** Treats the response of an isolated standby as current. */
  PROVED_READS("has proved nothing", 11),
  /** Accepts writes without check-and-set. */
  CHECK_AND_SET("lacks", 1),
  /** Promotes the next key after a compromise as if no change mark could be lost. */
  CHANGE_MARKS("lacks", 9),
  /** Takes an unchanged change mark as proof that the keyset is unchanged. */
  READS_AT_INTERVALS("has proved nothing", 0);

  private final String consequence;
  private final int seed;

  DisabledRule(String consequence, int seed) {
    this.consequence = consequence;
    this.seed = seed;
  }

  /** A seed that shows the consequence early, for the test to start with. */
  int seed() {
    return seed;
  }

  /** Part of the failure that an invariant then reports. */
  String consequence() {
    return consequence;
  }

  boolean promotesTooEarly() {
    return compareTo(PROMOTION_AGE) >= 0 && compareTo(BACKUP_INTERVAL) <= 0;
  }

  /** The propagation that results without this rule. */
  Duration least(PropagationRule rule) {
    if (this == PROMOTION_AGE) {
      return rule.least().dividedBy(2);
    }
    return new PropagationRule(
            unless(MAX_STALENESS, rule.maxStaleness()),
            unless(DRAIN, rule.drain()),
            unless(CLOCK_SKEW, rule.clockSkew()),
            unless(BACKUP_INTERVAL, rule.backupInterval()))
        .least();
  }

  private Duration unless(DisabledRule broken, Duration term) {
    return this == broken ? Duration.ZERO : term;
  }
}
