package dev.latchkey.internal.problem;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The end of a lease or a certificate whose renewal has failed.
 *
 * @param what begins a sentence, such as "The lease of secret db"
 * @param hasPassed whether it has expired, by the clock of its owner
 */
public record Expiry(String what, Instant at, boolean hasPassed) {

  /** Returns the remedy for credentials that are rejected because they have expired. */
  public static Remedy remedy(@Nullable Problem failedRenewal) {
    Outage outage = failedRenewal == null ? null : failedRenewal.outage();
    return Remedy.act(
        outage == null
            ? Text.of("Remove the cause of its failed renewal. Latchkey keeps retrying.")
            : Text.of(
                "Resolve the outage that prevents its renewal: %s. Latchkey then replaces it without a restart.",
                outage.text()));
  }

  Text sentence() {
    return hasPassed
        ? Text.of("%s expired at %s.", what, at)
        : Text.of("%s expires at %s, unless the outage ends before then.", what, at);
  }
}
