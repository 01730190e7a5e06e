package dev.latchkey.certificates.internal.bundle;

import io.netty.handler.ssl.ResumableX509ExtendedTrustManager;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertStore;
import java.security.cert.CertificateException;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * A trust manager for Netty that also checks the peers of resumed sessions. A server that took the
 * managers once keeps its sessions in the tickets of its clients, out of reach of an update.
 */
final class NettyTrustManager extends LiveTrustManager
    implements ResumableX509ExtendedTrustManager {

  private final ForeignSessions sessions;

  private NettyTrustManager(Supplier<X509ExtendedTrustManager> current, ForeignSessions sessions) {
    super(current, sessions);
    this.sessions = sessions;
  }

  /** Returns the supertype, so that a caller is verified without Netty. */
  static LiveTrustManager of(Supplier<X509ExtendedTrustManager> current, ForeignSessions sessions) {
    return new NettyTrustManager(current, sessions);
  }

  @Override
  public void resumeClientTrusted(X509Certificate[] chain, SSLEngine engine)
      throws CertificateException {
    requireTrustedIssuer(chain, engine);
  }

  @Override
  public void resumeServerTrusted(X509Certificate[] chain, SSLEngine engine)
      throws CertificateException {
    sessions.established(engine.getSession());
    requireTrustedIssuer(chain, engine);
  }

  /**
   * Checks the issuer of a resumed session, when it is too late for a full handshake. So a session
   * is not refused only because it has outlasted its certificate: the peer may have a new one.
   */
  @SuppressWarnings("JavaUtilDate") // of the JDK's interface
  private void requireTrustedIssuer(X509Certificate[] chain, SSLEngine engine)
      throws CertificateException {
    if (!sessions.hasLostIssuer()) {
      return;
    }
    X509CertSelector peer = new X509CertSelector();
    peer.setCertificate(chain[0]);
    try {
      PKIXBuilderParameters path =
          new PKIXBuilderParameters(
              Stream.of(getAcceptedIssuers())
                  .map(issuer -> new TrustAnchor(issuer, null))
                  .collect(Collectors.toSet()),
              peer);
      path.setRevocationEnabled(false);
      path.setDate(
          Date.from(Collections.min(List.of(Instant.now(), chain[0].getNotAfter().toInstant()))));
      path.addCertStore(
          CertStore.getInstance("Collection", new CollectionCertStoreParameters(List.of(chain))));
      CertPathBuilder.getInstance("PKIX").build(path);
    } catch (GeneralSecurityException ex) {
      engine.getSession().invalidate();
      throw new CertificateException(
          "PKIX path of a resumed session leads to no issuer that is still trusted", ex);
    }
  }
}
