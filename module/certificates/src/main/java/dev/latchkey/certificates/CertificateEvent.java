package dev.latchkey.certificates;

import java.time.Instant;
import java.util.List;

/**
 * An event in the life of a certificate, as this instance saw it. It holds no private key.
 *
 * @since 0.1
 */
public sealed interface CertificateEvent {

  /** Returns the name of the SSL bundle. */
  String certificate();

  /**
   * A new certificate with a new key is in use.
   *
   * @param serial its serial number, in Vault's format
   * @param previousSerial the serial number of the certificate that it replaces
   */
  record CertificateRenewed(
      String certificate, String serial, String previousSerial, Instant expires)
      implements CertificateEvent {}

  /**
   * A renewal failed; the current certificate stays in use. Published once for each new reason.
   *
   * @param problem what failed, and how to fix it
   */
  record CertificateRenewalFailed(String certificate, String problem) implements CertificateEvent {}

  /** The certificate expired before Latchkey could renew it. Peers reject it. */
  record CertificateExpired(String certificate, String serial) implements CertificateEvent {}

  /**
   * The set of issuers that the bundle trusts has changed.
   *
   * @param added the subject and serial number of each newly trusted issuer
   * @param removed the subject and serial number of each issuer that is no longer trusted
   */
  record TrustChanged(String certificate, List<String> added, List<String> removed)
      implements CertificateEvent {}

  /**
   * Latchkey could not read the issuers of a PKI engine, so the bundle keeps trusting the issuers
   * that were read last. Published once for each new reason.
   *
   * @param problem what failed, and how to fix it
   */
  record TrustRefreshFailed(String certificate, String problem) implements CertificateEvent {}
}
