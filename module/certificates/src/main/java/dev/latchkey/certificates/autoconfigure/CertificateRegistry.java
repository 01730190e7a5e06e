package dev.latchkey.certificates.autoconfigure;

import dev.latchkey.LatchkeyException;
import dev.latchkey.certificates.internal.bundle.LiveBundle;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.ssl.SslBundleRegistrar;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;

/**
 * Spring Boot's registry of SSL bundles, with Latchkey's added. Those call their update handlers
 * themselves: in the registry, one handler that throws would keep the later ones from running.
 */
final class CertificateRegistry extends DefaultSslBundleRegistry {

  private final Map<String, LiveBundle> own;

  private CertificateRegistry(Map<String, LiveBundle> own) {
    this.own = own;
  }

  static CertificateRegistry of(
      Map<String, LiveBundle> own, Stream<SslBundleRegistrar> registrars) {
    CertificateRegistry registry = new CertificateRegistry(own);
    own.forEach(registry::registerBundle);
    registrars.forEach(each -> each.registerBundles(registry));
    return registry;
  }

  @Override
  public void registerBundle(String name, SslBundle bundle) {
    refuseAnother(name, bundle);
    super.registerBundle(name, bundle);
  }

  @Override
  public void updateBundle(String name, SslBundle bundle) {
    refuseAnother(name, bundle);
    super.updateBundle(name, bundle);
  }

  private void refuseAnother(String name, SslBundle bundle) {
    if (own.containsKey(name) && !bundle.equals(own.get(name))) {
      throw new LatchkeyException(
          "latchkey.certificates.%s has the same name as another SSL bundle".formatted(name),
          ("Rename one of the bundles, or remove the other bundle. It is defined by"
                  + " spring.ssl.bundle.pem.%1$s, by spring.ssl.bundle.jks.%1$s, or by an"
                  + " SslBundleRegistrar bean.")
              .formatted(name));
    }
  }

  @Override
  public void addBundleUpdateHandler(String name, Consumer<SslBundle> handler) {
    LiveBundle bundle = own.get(name);
    if (bundle != null) {
      bundle.onUpdate(handler);
    } else {
      super.addBundleUpdateHandler(name, handler);
    }
  }
}
