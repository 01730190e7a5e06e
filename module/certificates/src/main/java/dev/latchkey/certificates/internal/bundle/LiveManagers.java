package dev.latchkey.certificates.internal.bundle;

import java.security.KeyStore;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.KeyManagerFactorySpi;
import javax.net.ssl.ManagerFactoryParameters;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.TrustManagerFactorySpi;
import org.springframework.boot.ssl.SslManagerBundle;

/** The managers of a {@link LiveBundle}, also as factories: Netty and Lettuce accept only those. */
record LiveManagers(KeyManager keys, TrustManager trust, Supplier<SSLContext> context)
    implements SslManagerBundle {

  @Override
  public SSLContext createSslContext(String protocol) {
    return new LiveSslContext(context, protocol);
  }

  @Override
  public KeyManagerFactory getKeyManagerFactory() {
    KeyManagerFactorySpi fixed =
        new KeyManagerFactorySpi() {
          @Override
          protected KeyManager[] engineGetKeyManagers() {
            return new KeyManager[] {keys};
          }

          @Override
          protected void engineInit(KeyStore store, char[] password) {
            throw initialized();
          }

          @Override
          protected void engineInit(ManagerFactoryParameters parameters) {
            throw initialized();
          }
        };
    return new KeyManagerFactory(
        fixed, context.get().getProvider(), KeyManagerFactory.getDefaultAlgorithm()) {};
  }

  @Override
  public TrustManagerFactory getTrustManagerFactory() {
    TrustManagerFactorySpi fixed =
        new TrustManagerFactorySpi() {
          @Override
          protected TrustManager[] engineGetTrustManagers() {
            return new TrustManager[] {trust};
          }

          @Override
          protected void engineInit(KeyStore store) {
            throw initialized();
          }

          @Override
          protected void engineInit(ManagerFactoryParameters parameters) {
            throw initialized();
          }
        };
    return new TrustManagerFactory(
        fixed, context.get().getProvider(), TrustManagerFactory.getDefaultAlgorithm()) {};
  }

  private static IllegalStateException initialized() {
    return new IllegalStateException("The managers of this SSL bundle are already initialized");
  }
}
