package dev.latchkey.certificates.internal.bundle;

import dev.latchkey.certificates.internal.issuing.DevelopmentCa;
import dev.latchkey.certificates.internal.issuing.Identity;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleKey;
import org.springframework.boot.ssl.SslManagerBundle;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStore;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;

/**
 * One key and one set of trusted issuers, as an ordinary PEM bundle. It has an {@link SSLContext}
 * of its own, so that no session of an earlier generation is resumed.
 */
@AccessesKeyMaterial
record Generation(
    long number,
    SslStoreBundle stores,
    X509ExtendedKeyManager keys,
    X509ExtendedTrustManager trust,
    SSLContext context) {

  /**
   * @param alias the alias of the key in the key store
   * @param identity null for a bundle without a key
   */
  static Generation of(
      long number, String alias, @Nullable Identity identity, List<X509Certificate> trusted) {
    SslStoreBundle stores =
        new PemSslStoreBundle(
            identity == null
                ? null
                : PemSslStore.of(identity.chain(), identity.key()).withAlias(alias),
            PemSslStore.of(trusted.isEmpty() ? nothing() : trusted, null));
    SslManagerBundle configured = SslManagerBundle.from(stores, SslBundleKey.NONE);
    SslManagerBundle managers =
        SslManagerBundle.of(configured.getKeyManagerFactory(), configured.getTrustManagerFactory());
    return new Generation(
        number,
        stores,
        (X509ExtendedKeyManager) managers.getKeyManagers()[0],
        (X509ExtendedTrustManager) managers.getTrustManagers()[0],
        managers.createSslContext(SslBundle.DEFAULT_PROTOCOL));
  }

  /**
   * A CA that has signed nothing, and whose key is discarded. Tomcat would refuse an empty trust
   * store and keep the previous one, and without a store the JVM's own would apply.
   */
  private static List<X509Certificate> nothing() {
    return List.of(DevelopmentCa.create("No trusted issuer").certificate());
  }
}
