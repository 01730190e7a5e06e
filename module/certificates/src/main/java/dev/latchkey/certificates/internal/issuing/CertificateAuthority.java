package dev.latchkey.certificates.internal.issuing;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Signs certificates, and lists the issuers to trust. It never sees a private key. */
public interface CertificateAuthority {

  /** Returns the type of key to create for a request without a key type. */
  KeyType keyType(CertificateRequest request);

  /**
   * Signs a certificate.
   *
   * @param csr the certificate signing request (PKCS #10), DER-encoded
   * @throws LatchkeyException if the authority refuses, or is unavailable
   */
  Signed sign(CertificateRequest request, byte[] csr);

  /**
   * All issuers of a mount; empty only if the authority says that there are none.
   *
   * @param property the property that names the mount, for messages
   */
  List<Issuer> issuers(String mount, String property);

  /** Who signs the certificate of a request, such as {@code pki/sign/shop}. */
  String describe(CertificateRequest request);

  /**
   * A signed certificate.
   *
   * @param chain the certificate, followed by that of the issuer that signed, and those of other
   *     CAs
   * @param at when it was signed, by the authority's clock, to the second; null if unknown
   * @param warning why it may not last as long as it says, and on a second line the fix; or null
   */
  record Signed(List<X509Certificate> chain, @Nullable Instant at, @Nullable String warning) {

    public Signed(List<X509Certificate> chain, @Nullable Instant at) {
      this(chain, at, null);
    }
  }

  /**
   * The certificate of a CA in a mount.
   *
   * @param hasKey whether the mount can sign with it
   * @param deletion the command that deletes it; empty if there is none
   */
  record Issuer(X509Certificate certificate, boolean hasKey, boolean revoked, String deletion) {

    public Issuer(X509Certificate certificate, boolean hasKey, boolean revoked) {
      this(certificate, hasKey, revoked, "");
    }
  }
}
