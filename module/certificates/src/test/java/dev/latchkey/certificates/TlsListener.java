package dev.latchkey.certificates;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.latchkey.certificates.internal.issuing.X509;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import org.springframework.util.StringUtils;

/**
 * A server that requires a client certificate, records each handshake, and resumes every session.
 * It responds to a request of HTTP, and closes any other connection.
 */
final class TlsListener implements AutoCloseable {

  private final SSLServerSocket socket;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Handshake> handshakes = new CopyOnWriteArrayList<>();

  TlsListener(SSLContext context, String protocol) throws IOException {
    socket =
        (SSLServerSocket)
            context
                .getServerSocketFactory()
                .createServerSocket(0, 50, InetAddress.getByName("localhost"));
    socket.setNeedClientAuth(true);
    socket.setEnabledProtocols(new String[] {protocol});
    threads.execute(this::acceptAll);
  }

  int port() {
    return socket.getLocalPort();
  }

  List<Handshake> handshakes() {
    return handshakes;
  }

  Handshake last() {
    return handshakes.get(handshakes.size() - 1);
  }

  private void acceptAll() {
    try {
      while (true) {
        SSLSocket accepted = (SSLSocket) socket.accept();
        threads.execute(() -> respond(accepted));
      }
    } catch (IOException ex) {
      // the listener is closed
    }
  }

  private void respond(SSLSocket connection) {
    long began = System.currentTimeMillis();
    try (connection) {
      connection.setTcpNoDelay(true);
      connection.startHandshake();
      SSLSession session = connection.getSession();
      handshakes.add(
          new Handshake(
              X509.serial((X509Certificate) session.getPeerCertificates()[0]),
              session.getCreationTime() < began));
      BufferedReader request =
          new BufferedReader(new InputStreamReader(connection.getInputStream(), US_ASCII));
      if (request.read() == 'G') {
        while (StringUtils.hasLength(request.readLine())) {
          // skips the headers
        }
        connection
            .getOutputStream()
            .write(
                "HTTP/1.1 200 OK\r\nContent-Length: 2\r\nConnection: close\r\n\r\nok"
                    .getBytes(US_ASCII));
      }
    } catch (IOException ex) {
      // the client reports it
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
    threads.shutdownNow();
  }

  /**
   * @param client the serial number of the client's certificate
   */
  record Handshake(String client, boolean resumed) {}
}
