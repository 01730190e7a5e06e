package dev.latchkey.vault.internal.client;

import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.problem.Outage;
import java.net.Authenticator;
import java.net.PasswordAuthentication;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;

/**
 * Logs in to the proxy that the JVM's system properties select. The JDK's client takes the proxy
 * from them, but neither a username nor a password.
 */
final class ProxyLogin extends Authenticator {

  static final int REQUIRED = 407;

  private final PasswordAuthentication login;

  private ProxyLogin(PasswordAuthentication login) {
    this.login = login;
  }

  /** The login for a scheme, http or https; empty if no username is set. */
  static Optional<Authenticator> of(String scheme) {
    String username = System.getProperty(scheme + ".proxyUser");
    String password = System.getProperty(scheme + ".proxyPassword", "");
    return username == null
        ? Optional.empty()
        : Optional.of(new ProxyLogin(new PasswordAuthentication(username, password.toCharArray())));
  }

  @Override
  protected @Nullable PasswordAuthentication getPasswordAuthentication() {
    return getRequestorType() == RequestorType.PROXY ? login : null;
  }

  /**
   * @param response the headers of the proxy's response; null if they are unknown
   */
  static StoreUnavailableException rejected(
      VaultAddress address, @Nullable HttpHeaders response, @Nullable Throwable cause) {
    List<String> accepted =
        response == null ? List.of() : response.getOrEmpty(HttpHeaders.PROXY_AUTHENTICATE);
    if (!accepted.isEmpty() && accepted.stream().noneMatch(ProxyLogin::isBasic)) {
      return new StoreUnavailableException(
          Outage.unreachable(
                  address, "the proxy in front of it does not accept Basic authentication")
              .text(),
          "Java's HTTP client supports no other kind. Configure the proxy to accept it, or exclude"
              + " the server from the proxy with -Dhttp.nonProxyHosts=…",
          cause);
    }
    String scheme = address.endpoint().getScheme();
    return new StoreUnavailableException(
        Outage.unreachable(
                address, "the proxy in front of it requires a valid username and password")
            .text(),
        "Start the JVM with -D%1$s.proxyUser=… and -D%1$s.proxyPassword=…%2$s, or exclude the server from the proxy with -Dhttp.nonProxyHosts=…"
            .formatted(
                scheme,
                address.isTls()
                    ? ", and with -Djdk.http.auth.tunneling.disabledSchemes= (empty), since the JDK"
                        + " sends no password to a proxy for https by default"
                    : ""),
        cause);
  }

  private static boolean isBasic(String challenge) {
    return challenge.toLowerCase(Locale.ROOT).startsWith("basic");
  }
}
