package dev.latchkey.certificates.internal.issuing;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The certificate that an SSL bundle needs.
 *
 * @param name name of the bundle
 * @param role role of the PKI engine; the development CA needs none
 * @param ttl null for that of the role
 * @param keyType null for that of the role
 */
public record CertificateRequest(
    String name,
    String mount,
    @Nullable String role,
    Names names,
    @Nullable Duration ttl,
    @Nullable KeyType keyType) {

  /** The full name of one of the bundle's properties. */
  public String property(String last) {
    return "latchkey.certificates.%s.%s".formatted(name, last);
  }

  /**
   * The names in a certificate.
   *
   * @param altNames DNS names and email addresses
   */
  public record Names(
      @Nullable String commonName,
      List<String> altNames,
      List<String> ipAddresses,
      List<String> uris) {}
}
