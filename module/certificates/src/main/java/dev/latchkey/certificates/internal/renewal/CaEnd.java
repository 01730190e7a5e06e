package dev.latchkey.certificates.internal.renewal;

import dev.latchkey.certificates.internal.issuing.X509;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * The expiry of a CA on which a bundle depends.
 *
 * @param noticeFrom when it starts to require attention
 * @param consequence what fails then, and the fix
 */
record CaEnd(X509Certificate ca, Instant noticeFrom, String consequence) {

  static final ProblemKind KIND = ProblemKind.warning("certificate-authority");

  private static final Duration SHORTEST_NOTICE = Duration.ofDays(1);
  private static final Duration LONGEST_NOTICE = Duration.ofDays(30);

  /**
   * A CA in the chain of the bundle's certificate.
   *
   * @param lifetime that of the certificate: so long before its end, a CA signs no whole one
   */
  static CaEnd inChain(X509Certificate ca, Duration lifetime, String mount) {
    return new CaEnd(
        ca,
        noticeFrom(ca).minus(lifetime),
        ("Peers reject a chain with an expired CA. Give %s a CA whose chain lasts longer, make the"
                + " role use it, and rotate the certificate.")
            .formatted(mount));
  }

  /** The issuer of a trusted mount that lasts longest. */
  static CaEnd trusted(X509Certificate ca, String mount) {
    return new CaEnd(
        ca,
        noticeFrom(ca),
        "From then on, the bundle rejects all peers of %s. Add a CA that lasts longer to that mount."
            .formatted(mount));
  }

  private static Instant noticeFrom(X509Certificate ca) {
    Duration third = Duration.between(ca.getNotBefore().toInstant(), X509.end(ca)).dividedBy(3);
    Duration notice =
        Collections.max(List.of(SHORTEST_NOTICE, Collections.min(List.of(third, LONGEST_NOTICE))));
    return X509.end(ca).minus(notice);
  }

  Instant at() {
    return X509.end(ca);
  }

  boolean isNear(Instant now) {
    return !now.isBefore(noticeFrom);
  }

  Problem problem(Instant now) {
    return KIND.of(
            "CA %s %s at %s", X509.describe(ca), now.isAfter(at()) ? "expired" : "expires", at())
        .act("%s", consequence);
  }
}
