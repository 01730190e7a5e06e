package dev.latchkey.certificates.internal.renewal;

import dev.latchkey.certificates.internal.issuing.CertificateAuthority.Issuer;
import dev.latchkey.certificates.internal.issuing.X509;
import dev.latchkey.internal.problem.Problem;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which issuers of a mount are trusted. A parent that was imported with an intermediate CA
 * is not: that would accept all its other intermediate CAs, and also one that was removed.
 *
 * <p>Such a parent stays when its intermediate CA is deleted, and then looks like a root that was
 * imported to be trusted. So if a mount has keys, only the issuers of those keys are trusted. That
 * needs no memory, and an instance that starts later comes to the same result.
 */
final class TrustRule {

  private static final Logger logger = LoggerFactory.getLogger(TrustRule.class);

  private final String mount;
  private final Set<X509Certificate> excluded = new HashSet<>();

  /**
   * The certificates of a mount that are trusted, and the mount's problems.
   *
   * @param problems each with its fix
   */
  record Verdict(List<X509Certificate> trusted, List<Problem> problems) {}

  TrustRule(String mount) {
    this.mount = mount;
  }

  Verdict apply(List<Issuer> issuers, Instant now) {
    boolean hasKeys = issuers.stream().anyMatch(Issuer::hasKey);
    List<X509Certificate> trusted = new ArrayList<>();
    List<Problem> problems = new ArrayList<>();
    for (Issuer each : issuers) {
      X509Certificate certificate = each.certificate();
      if (each.revoked() || !X509.end(certificate).isAfter(now)) {
        continue;
      }
      if (each.hasKey()) {
        trusted.add(certificate);
      } else if (isParent(certificate, issuers)) {
        excluded.add(certificate);
      } else if (hasKeys) {
        exclude(certificate);
      } else if (excluded.contains(certificate)) {
        problems.add(leftOver(each));
      } else {
        trusted.add(certificate);
      }
    }
    return new Verdict(trusted, problems);
  }

  private static boolean isParent(X509Certificate parent, List<Issuer> all) {
    return all.stream()
        .map(Issuer::certificate)
        .filter(each -> !each.getPublicKey().equals(parent.getPublicKey()))
        .anyMatch(each -> X509.isSignedBy(each, parent));
  }

  private void exclude(X509Certificate certificate) {
    if (excluded.add(certificate)) {
      logger.warn(
          "Issuers of {}: {} is not trusted, because the mount has other keys, but not"
              + " its key. If the issuer is left over, delete it. To trust it, import it into a"
              + " mount without keys, and add that mount to trust-mounts",
          mount,
          X509.describe(certificate));
    }
  }

  private Problem leftOver(Issuer issuer) {
    return CaEnd.KIND
        .of(
            "%s is left over in %s from a deleted issuer, and an instance that starts now trusts everything that it has signed",
            X509.describe(issuer.certificate()), mount)
        .act("Delete it.")
        .run(List.of(issuer.deletion()))
        .risking("Peers with a certificate of that issuer are rejected.");
  }
}
