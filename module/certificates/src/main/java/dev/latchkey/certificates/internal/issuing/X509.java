package dev.latchkey.certificates.internal.issuing;

import dev.latchkey.internal.Printable;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/** Reads, writes and describes certificates. */
public final class X509 {

  private X509() {}

  /** Reads the certificates in a PEM text, or the one in a DER encoding. */
  static List<X509Certificate> parse(byte[] encoded) throws CertificateException {
    return CertificateFactory.getInstance("X.509")
        .generateCertificates(new ByteArrayInputStream(encoded))
        .stream()
        .map(X509Certificate.class::cast)
        .toList();
  }

  static String pem(String label, byte[] der) {
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
        .formatted(label, Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der), label);
  }

  /** The serial number as Vault writes it, such as {@code 1f:a0:33}. */
  public static String serial(X509Certificate certificate) {
    byte[] bytes = certificate.getSerialNumber().toByteArray();
    int sign = bytes.length > 1 && bytes[0] == 0 ? 1 : 0;
    return HexFormat.ofDelimiter(":").formatHex(bytes, sign, bytes.length);
  }

  public static String subject(X509Certificate certificate) {
    return Printable.name(certificate.getSubjectX500Principal().getName());
  }

  /** Subject and serial number: the subject often stays the same when a CA is replaced. */
  public static String describe(X509Certificate certificate) {
    return "%s (%s)".formatted(subject(certificate), serial(certificate));
  }

  public static Instant end(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }

  public static boolean isSignedBy(X509Certificate certificate, X509Certificate issuer) {
    if (!certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())) {
      return false;
    }
    try {
      certificate.verify(issuer.getPublicKey());
      return true;
    } catch (GeneralSecurityException ex) {
      return false;
    }
  }
}
