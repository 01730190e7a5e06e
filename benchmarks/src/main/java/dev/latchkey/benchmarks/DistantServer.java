package dev.latchkey.benchmarks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.latchkey.internal.DaemonThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/**
 * Makes a local server seem to be on a network: delays each request, and records it.
 *
 * <p>A network takes no processor from an application, so this only ends TLS and copies bytes. An
 * HTTP proxy in a JVM would take one for a tenth of a second in each startup.
 */
final class DistantServer implements AutoCloseable {

  private static final Pattern REQUEST = Pattern.compile("([A-Z]+ /v1/\\S*) HTTP/");

  /** Runs in the background, before or after the application is ready. */
  private static final String TOKEN_LOOKUP = "GET /v1/auth/token/lookup-self";

  private final ExecutorService threads =
      Executors.newCachedThreadPool(DaemonThreads.named("distant-server"));

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final ServerSocket entrance;
  private final Duration latency;

  private DistantServer(ServerSocket entrance, Duration latency) {
    this.latency = latency;
    this.entrance = entrance;
  }

  static DistantServer before(URI server, Duration latency, SSLContext tls) throws IOException {
    DistantServer distant =
        new DistantServer(
            tls.getServerSocketFactory()
                .createServerSocket(0, 0, InetAddress.getByName("localhost")),
            latency);
    distant.threads.execute(() -> distant.accept(server));
    return distant;
  }

  URI uri() {
    return URI.create("https://localhost:" + entrance.getLocalPort());
  }

  /** The requests so far, such as {@code GET /v1/secret/data/orders}, without token lookups. */
  List<String> requests() {
    return requests.stream().filter(each -> !each.equals(TOKEN_LOOKUP)).toList();
  }

  private void accept(URI target) {
    try (entrance) {
      while (true) {
        Socket client = entrance.accept();
        Socket server = new Socket(target.getHost(), target.getPort());
        threads.execute(() -> copy(client, server));
        threads.execute(() -> copy(server, client));
      }
    } catch (IOException ex) {
      // closed; or the server is gone, which the next application reports
    }
  }

  /** A client sends a request only after the last response, so each one begins a read. */
  private void copy(Socket from, Socket to) {
    try (from;
        to) {
      to.setTcpNoDelay(true);
      byte[] buffer = new byte[16 * 1024];
      for (int length; (length = from.getInputStream().read(buffer)) > 0; ) {
        Matcher request = REQUEST.matcher(new String(buffer, 0, length, ISO_8859_1));
        if (request.lookingAt()) {
          requests.add(request.group(1));
          Thread.sleep(latency.toMillis());
        }
        to.getOutputStream().write(buffer, 0, length);
      }
    } catch (IOException | InterruptedException ex) {
      // the other side has closed the connection
    }
  }

  @Override
  public void close() throws IOException {
    entrance.close();
    threads.shutdownNow();
  }
}
