package dev.latchkey.certificates.internal.issuing;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds one path from a certificate toward a root. A CA that is cross-signed, or was signed again,
 * has several certificates, and Vault's {@code ca_chain} lists them all.
 */
final class CertificatePath {

  private static final String AUTHORITY_KEY_IDENTIFIER = "2.5.29.35";

  private CertificatePath() {}

  /**
   * Returns the certificate, followed by its chain of issuers. The first certificate of an issuer
   * determines its parent, since peers may trust only that root. Among the certificates from that
   * parent, the path has the one that is valid for longest.
   */
  static List<X509Certificate> of(X509Certificate leaf, List<X509Certificate> cas) {
    Comparator<List<X509Certificate>> lasting =
        Comparator.comparing(CertificatePath::end).thenComparing(path -> X509.end(path.get(0)));
    List<X509Certificate> others = cas.stream().filter(each -> !isSameCa(each, leaf)).toList();
    List<X509Certificate> issuers =
        X509.isSignedBy(leaf, leaf)
            ? List.of()
            : others.stream().filter(each -> X509.isSignedBy(leaf, each)).toList();
    List<X509Certificate> above =
        issuers.stream()
            .filter(each -> hasSameParent(each, issuers.get(0)))
            .map(issuer -> of(issuer, others))
            .max(lasting)
            .orElse(List.of());
    return Stream.concat(Stream.of(leaf), above.stream()).toList();
  }

  /** A new root often has the name of the old one, but never its key. */
  private static boolean hasSameParent(X509Certificate one, X509Certificate other) {
    byte[] key = one.getExtensionValue(AUTHORITY_KEY_IDENTIFIER);
    byte[] otherKey = other.getExtensionValue(AUTHORITY_KEY_IDENTIFIER);
    return one.getIssuerX500Principal().equals(other.getIssuerX500Principal())
        && (key == null || otherKey == null || Arrays.equals(key, otherKey));
  }

  /** Two CAs may have signed each other. */
  private static boolean isSameCa(X509Certificate one, X509Certificate other) {
    return one.getPublicKey().equals(other.getPublicKey())
        && one.getSubjectX500Principal().equals(other.getSubjectX500Principal());
  }

  private static Instant end(List<X509Certificate> path) {
    return path.stream().map(X509::end).min(Comparator.naturalOrder()).orElseThrow();
  }
}
