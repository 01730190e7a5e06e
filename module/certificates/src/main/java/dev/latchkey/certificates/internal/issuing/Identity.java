package dev.latchkey.certificates.internal.issuing;

import dev.latchkey.certificates.internal.issuing.CertificateAuthority.Signed;
import dev.latchkey.internal.Durations;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A private key with its certificate. Not a record, whose text would show the key. */
@AccessesKeyMaterial
public final class Identity {

  /** Up to this difference, this instance's clock is more precise than the authority's time. */
  private static final Duration CLOCKS_AGREE = Duration.ofSeconds(2);

  private final PrivateKey key;
  private final KeyType type;
  private final List<X509Certificate> chain;
  private final @Nullable String warning;
  private final Instant receivedAt;
  private final Duration lifetime;

  /**
   * @param receivedAt by this instance's clock
   */
  Identity(PrivateKey key, KeyType type, Signed signed, Instant receivedAt) {
    this.key = key;
    this.type = type;
    this.chain = CertificatePath.of(signed.chain().get(0), signed.chain());
    this.warning = signed.warning();
    this.receivedAt = receivedAt;
    Instant signedAt = signed.at();
    this.lifetime =
        Duration.between(
            signedAt == null || Durations.isWithin(CLOCKS_AGREE, signedAt, receivedAt)
                ? receivedAt
                : signedAt,
            notAfter());
  }

  public PrivateKey key() {
    return key;
  }

  public KeyType type() {
    return type;
  }

  public X509Certificate certificate() {
    return chain.get(0);
  }

  /** The certificate and its intermediate CAs. A peer has to have the root itself. */
  public List<X509Certificate> chain() {
    return chain.stream()
        .filter(each -> each.equals(certificate()) || !X509.isSignedBy(each, each))
        .toList();
  }

  /** Returns the certificate's chain of issuers, as far as the authority knows them. */
  public List<X509Certificate> cas() {
    return chain.subList(1, chain.size());
  }

  /**
   * Returns the certificate's {@link #cas() CAs}, followed by the known CAs that complete the chain
   * to its root.
   */
  public List<X509Certificate> cas(List<X509Certificate> known) {
    List<X509Certificate> above =
        CertificatePath.of(
            chain.getLast(),
            known.stream().sorted(Comparator.comparing(X509::end).reversed()).toList());
    return Stream.concat(cas().stream(), above.stream().skip(1)).toList();
  }

  /** Why the certificate may not last as long as it says, with the fix; or null. */
  public @Nullable String warning() {
    return warning;
  }

  /** When the certificate or its issuer expires, whichever is first. */
  public Instant notAfter() {
    return chain.stream().limit(2).map(X509::end).min(Comparator.naturalOrder()).orElseThrow();
  }

  /** When the certificate arrived, by this instance's clock. */
  public Instant receivedAt() {
    return receivedAt;
  }

  /**
   * The time that the certificate had left when it arrived. Neither the requested TTL nor its
   * validity shows that: a role cuts the one and backdates the other.
   */
  public Duration lifetime() {
    return lifetime;
  }

  /** When the certificate expires, by this instance's clock. */
  public Instant expiresAt() {
    return receivedAt.plus(lifetime);
  }

  /** When the last tenth of the lifetime begins, by this instance's clock. */
  public Instant lastTenth() {
    return expiresAt().minus(lifetime.dividedBy(10));
  }
}
