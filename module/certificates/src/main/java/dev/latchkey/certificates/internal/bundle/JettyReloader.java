package dev.latchkey.certificates.internal.bundle;

import java.security.KeyStore;
import java.util.Collection;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.springframework.boot.jetty.JettyWebServer;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ApplicationListener;

/**
 * Reloads Jetty's connectors when their bundle is updated. Spring Boot does that for Tomcat and
 * Netty only. The event of the management server arrives here too.
 */
public final class JettyReloader implements ApplicationListener<WebServerInitializedEvent> {

  private final Collection<LiveBundle> bundles;

  public JettyReloader(Collection<LiveBundle> bundles) {
    this.bundles = bundles;
  }

  @Override
  public void onApplicationEvent(WebServerInitializedEvent event) {
    if (event.getWebServer() instanceof JettyWebServer jetty) {
      for (Connector connector : jetty.getServer().getConnectors()) {
        SslConnectionFactory tls = connector.getConnectionFactory(SslConnectionFactory.class);
        if (tls != null) {
          follow(tls.getSslContextFactory());
        }
      }
    }
  }

  private void follow(SslContextFactory factory) {
    KeyStore keys = factory.getKeyStore();
    for (LiveBundle bundle : bundles) {
      if (keys != null && bundle.owns(keys)) {
        bundle.onUpdate(updated -> reload(factory, updated));
        if (!keys.equals(bundle.getStores().getKeyStore())) { // updated during startup
          reload(factory, bundle);
        }
      }
    }
  }

  private static void reload(SslContextFactory factory, SslBundle bundle) {
    try {
      factory.reload(
          stopped -> {
            SslStoreBundle stores = bundle.getStores();
            stopped.setKeyStore(stores.getKeyStore());
            stopped.setTrustStore(stores.getTrustStore());
          });
    } catch (Exception ex) {
      throw new IllegalStateException("Cannot reload Jetty's certificate", ex);
    }
  }
}
