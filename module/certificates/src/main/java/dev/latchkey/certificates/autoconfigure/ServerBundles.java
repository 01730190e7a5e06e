package dev.latchkey.certificates.autoconfigure;

import dev.latchkey.LatchkeyException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.core.env.Environment;

/** Refuses a bundle with which a web server would fail every handshake. */
final class ServerBundles {

  /** The extended key usages {@code serverAuth} and {@code anyExtendedKeyUsage} of RFC 5280. */
  private static final Set<String> FOR_SERVERS = Set.of("1.3.6.1.5.5.7.3.1", "2.5.29.37.0");

  private ServerBundles() {}

  static void check(Map<String, ? extends SslBundle> own, Environment environment) {
    for (String group : List.of("server.ssl", "management.server.ssl")) {
      String name = environment.getProperty(group + ".bundle", "");
      SslBundle bundle = own.get(name);
      if (bundle != null && environment.getProperty(group + ".enabled", Boolean.class, true)) {
        check(group, name, bundle);
      }
    }
  }

  private static void check(String group, String name, SslBundle bundle) {
    KeyStore keys = bundle.getStores().getKeyStore();
    if (keys == null) {
      throw new LatchkeyException(
          "%s.bundle names the bundle '%s', which only trusts issuers and has no key"
              .formatted(group, name),
          "Set latchkey.certificates.%1$s.role and latchkey.certificates.%1$s.common-name, or name another bundle."
              .formatted(name));
    }
    if (!isForServers(keys)) {
      throw new LatchkeyException(
          "%s.bundle names the bundle '%s', whose certificate is not valid for servers"
              .formatted(group, name),
          "Set latchkey.certificates.%s.role to a role with server_flag=true, or name another bundle."
              .formatted(name));
    }
  }

  private static boolean isForServers(KeyStore keys) {
    try {
      X509Certificate certificate =
          (X509Certificate) keys.getCertificate(keys.aliases().nextElement());
      List<String> usages = certificate.getExtendedKeyUsage();
      return usages == null || usages.stream().anyMatch(FOR_SERVERS::contains);
    } catch (GeneralSecurityException ex) {
      throw new IllegalStateException("Cannot read the usages of a certificate", ex);
    }
  }
}
