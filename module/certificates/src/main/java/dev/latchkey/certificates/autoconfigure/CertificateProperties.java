package dev.latchkey.certificates.autoconfigure;

import dev.latchkey.certificates.internal.issuing.KeyType;
import dev.latchkey.certificates.internal.renewal.CertificateDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;

/**
 * Certificates.
 *
 * @param certificates SSL bundles whose certificates renew themselves, by name. Names follow the
 *     rules of keyset names, and no keyset, secret or other SSL bundle may have the same name.
 */
@ConfigurationProperties("latchkey")
record CertificateProperties(@DefaultValue Map<String, Entry> certificates) {

  static final String GROUP = "latchkey.certificates";

  /** Reads the definitions of the bundles, for the policy and the checks. It requires no beans. */
  static List<CertificateDefinition> needsIn(Environment environment) {
    return Binder.get(environment)
        .bindOrCreate("latchkey", CertificateProperties.class)
        .definitions(environment, EntryReader::readWithoutNames);
  }

  List<CertificateDefinition> definitions(
      Environment environment, Function<EntryReader, CertificateDefinition> reading) {
    return certificates.entrySet().stream()
        .map(each -> new EntryReader(each.getKey(), each.getValue(), environment))
        .map(each -> reading.apply(each.withNameAmong(certificates.keySet())))
        .toList();
  }

  /**
   * One SSL bundle.
   *
   * @param role Role of the PKI engine that signs the certificate. Required with Vault.
   * @param commonName Common name of the certificate, such as shop.example.org.
   * @param altNames Further DNS names and email addresses of the certificate.
   * @param ipAddresses IP addresses of the certificate.
   * @param uris URIs of the certificate, such as a SPIFFE ID.
   * @param ttl Lifetime of each certificate. Defaults to the TTL of the role.
   * @param mount Mount of the PKI engine that signs the certificate. Defaults to 'pki'.
   * @param trustMounts Mounts of the PKI engines whose issuers the bundle trusts. Defaults to the
   *     mount that signs. If this is the bundle's only property, the bundle trusts issuers, but has
   *     no certificate of its own.
   * @param keyType Type of the private key. Defaults to the smallest key that the role allows.
   * @param enabledProtocols TLS protocols to enable, such as TLSv1.3. If not set, the defaults of
   *     the server or client apply.
   * @param ciphers Cipher suites to enable. If not set, the defaults of the server or client apply.
   */
  record Entry(
      @Nullable String role,
      @Nullable String commonName,
      @DefaultValue List<String> altNames,
      @DefaultValue List<String> ipAddresses,
      @DefaultValue List<String> uris,
      @Nullable Duration ttl,
      @Nullable String mount,
      @DefaultValue List<String> trustMounts,
      @Nullable KeyType keyType,
      @Nullable Set<String> enabledProtocols,
      @Nullable Set<String> ciphers) {}
}
