package dev.latchkey.certificates;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.Collections;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocket;
import org.springframework.boot.ssl.SslBundle;

/**
 * One request on a new connection.
 *
 * @param server the certificate that the server presented
 * @param resumed whether the handshake resumed an earlier session
 */
record Exchange(X509Certificate server, boolean resumed, String response) {

  /**
   * @param full whether to prevent resumption
   */
  static Exchange over(SSLContext context, int port, String protocol, boolean full)
      throws IOException {
    SSLSessionContext sessions = context.getClientSessionContext();
    if (full) {
      Collections.list(sessions.getIds()).stream()
          .map(sessions::getSession)
          .filter(each -> each != null && each.getPeerPort() == port)
          .forEach(SSLSession::invalidate);
    }
    long began = System.currentTimeMillis();
    try (SSLSocket socket =
        (SSLSocket) context.getSocketFactory().createSocket("localhost", port)) {
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setProtocols(new String[] {protocol});
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      socket.setSSLParameters(parameters);
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(30_000);
      socket
          .getOutputStream()
          .write(
              "GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n".getBytes(US_ASCII));
      SSLSession session = socket.getSession();
      X509Certificate server = (X509Certificate) session.getPeerCertificates()[0];
      String response = new String(socket.getInputStream().readAllBytes(), US_ASCII);
      if (!response.startsWith("HTTP/")) {
        throw new IOException("The server closed the connection");
      }
      return new Exchange(server, session.getCreationTime() < began, response);
    }
  }

  /** A context with what a bundle has now. It never forgets a session. */
  static SSLContext frozen(SslBundle bundle) {
    return SslBundle.of(bundle.getStores()).createSslContext();
  }
}
