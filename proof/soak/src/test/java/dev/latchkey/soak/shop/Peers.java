package dev.latchkey.soak.shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Calls other instances with mutual TLS, and answers them. Both sides check that the other's
 * certificate has not expired, since a resumed handshake does not.
 */
@RestController
class Peers {

  private static final int TIMEOUT_MILLIS = 15_000;

  private final SSLSocketFactory sockets;

  Peers(SslBundles bundles) {
    this.sockets = bundles.getBundle("web").createSslContext().getSocketFactory();
  }

  @GetMapping("/")
  String caller(HttpServletRequest request) throws CertificateException {
    X509Certificate[] chain =
        (X509Certificate[]) request.getAttribute("jakarta.servlet.request.X509Certificate");
    chain[0].checkValidity();
    return chain[0].getSubjectX500Principal().getName();
  }

  /** Returns the name by which the other instance knows this one. */
  String call(long port) throws IOException, CertificateException {
    HttpsURLConnection connection =
        (HttpsURLConnection)
            URI.create("https://127.0.0.1:" + port).toURL().openConnection(Proxy.NO_PROXY);
    connection.setSSLSocketFactory(sockets);
    connection.setConnectTimeout(TIMEOUT_MILLIS);
    connection.setReadTimeout(TIMEOUT_MILLIS);
    try {
      connection.connect();
      ((X509Certificate) connection.getServerCertificates()[0]).checkValidity();
      try (InputStream body = connection.getInputStream()) {
        return new String(body.readAllBytes(), UTF_8);
      }
    } finally {
      connection.disconnect();
    }
  }
}
