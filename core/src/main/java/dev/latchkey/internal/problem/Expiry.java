package dev.latchkey.internal.problem;

import java.time.Instant;

/**
 * The end of a lease or a certificate whose renewal has failed.
 *
 * @param what begins a sentence, such as "The lease of secret db"
 * @param hasPassed whether it has expired, by the clock of its owner
 */
public record Expiry(String what, Instant at, boolean hasPassed) {

  Text sentence() {
    return hasPassed
        ? Text.of("%s expired at %s.", what, at)
        : Text.of("%s expires at %s, unless the outage ends before then.", what, at);
  }
}
