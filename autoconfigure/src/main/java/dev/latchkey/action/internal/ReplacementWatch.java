package dev.latchkey.action.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.TimeText;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus.NextStep;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * Promotes the replacement of a compromised key, if the instances would do so later. In a store
 * with change marks, such as HashiCorp Vault, only the writer knows that polls show its change.
 */
record ReplacementWatch(KeysetOwner keyset, KeysetStore store, Clock clock) {

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** A promotion within this time is worth waiting for in any store. */
  private static final Duration SOON = Duration.ofSeconds(5);

  /** How long a promotion may be overdue, until it is left to the instances. */
  private static final Duration GRACE = Duration.ofMinutes(1);

  private enum Promotion {
    DONE,
    /** The step was due by an estimate of the store's time, but not yet by the store's clock. */
    TOO_EARLY,
    FAILED
  }

  /** Waits for the promotion, and tries it. Returns false if it is left to the instances. */
  boolean attempt(String by) throws InterruptedException {
    NextStep next = keyset.status().next();
    Instant due = next.at();
    if (!isCompromised()
        || next.action() != NextStep.Action.PROMOTE
        || due == null
        || keyset.data().rotatesInSteps()) {
      return false;
    }
    if (keyset.isStepDue() && tryToPromote(by) != Promotion.TOO_EARLY) {
      return true; // on the embedded store, no instance runs now
    }
    if (instancesKnowAsMuch() && due.isAfter(clock.instant().plus(SOON))) {
      return false;
    }
    System.err.printf(
        "The compromise is stored. Waiting until %s, to activate key %s. If you stop this process, the instances do that later.%n",
        TimeText.of(due, clock.instant()), next.key());
    while (isCompromised() && clock.instant().isBefore(due.plus(GRACE))) {
      Thread.sleep(INTERVAL.toMillis());
      if (keyset.isStepDue() && tryToPromote(by) == Promotion.DONE) {
        break;
      }
    }
    return true;
  }

  /** Asks about a generation that this process has not written. */
  private boolean instancesKnowAsMuch() {
    return store
        .noticeableSince(keyset.definition().id(), Long.MAX_VALUE, clock.instant())
        .isPresent();
  }

  private Promotion tryToPromote(String by) {
    keyset.refreshKeys();
    try {
      if (isCompromised()) {
        Optional<String> ignored = keyset.perform(KeyAction.ROTATE, null, false, by);
      }
      return Promotion.DONE;
    } catch (LatchkeyException ex) {
      LoggerFactory.getLogger(ReplacementWatch.class)
          .warn("The new key is not active yet: {}", ex.getMessage());
      // the compromise itself has succeeded, and the status shows what is open
      return ex instanceof RotationRefusedException refusal && refusal.allowedFrom() != null
          ? Promotion.TOO_EARLY
          : Promotion.FAILED;
    }
  }

  private boolean isCompromised() {
    return keyset.data().metadata().active().compromised();
  }
}
