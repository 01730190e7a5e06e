package dev.latchkey.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.latchkey.internal.DaemonThreads;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * Makes Moto cost a client what AWS does: it uses TLS, keeps connections open, and delays each
 * response. It asks Moto only once for each request, since AWS takes no processor from an
 * application.
 */
final class DistantAws implements AutoCloseable {

  private static final String ALIAS = "aws";
  private static final String PASSWORD = "throwaway";
  private static final List<String> HEADERS =
      List.of("Authorization", "Content-Type", "X-Amz-Target");

  private final ExecutorService threads =
      Executors.newCachedThreadPool(DaemonThreads.named("distant-aws"));
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Map<String, HttpResponse<byte[]>> responses = new ConcurrentHashMap<>();
  private final HttpsServer server;
  private final Path trustStore;
  private final Duration latency;

  private DistantAws(HttpsServer server, Path trustStore, Duration latency) {
    this.latency = latency;
    this.server = server;
    this.trustStore = trustStore;
  }

  static DistantAws before(URI moto, Duration latency)
      throws IOException, InterruptedException, GeneralSecurityException {
    System.setProperty("sun.net.httpserver.nodelay", "true"); // or each response takes 40 ms more
    Path directory = Files.createTempDirectory("latchkey-tls");
    KeyStore keys = generateKey(directory.resolve("keys.p12"));
    KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
    managers.init(keys, PASSWORD.toCharArray());
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(managers.getKeyManagers(), null, null);

    HttpsServer server = HttpsServer.create(new InetSocketAddress("localhost", 0), 0);
    DistantAws distant =
        new DistantAws(
            server, trust(keys.getCertificate(ALIAS), directory.resolve("trust.jks")), latency);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.setExecutor(distant.threads);
    server.createContext("/", exchange -> distant.answer(exchange, moto));
    server.start();
    return distant;
  }

  private static KeyStore generateKey(Path file)
      throws IOException, InterruptedException, GeneralSecurityException {
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    Process process =
        new ProcessBuilder(
                keytool,
                "-genkeypair",
                "-alias",
                ALIAS,
                "-keyalg",
                "RSA",
                "-keysize",
                "2048",
                "-dname",
                "CN=localhost",
                "-keystore",
                file.toString(),
                "-storepass",
                PASSWORD)
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException("keytool failed to generate a certificate: " + output);
    }
    return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
  }

  /** Keeps the certificates of the JVM, which an application has to load for AWS too. */
  private static Path trust(Certificate certificate, Path file)
      throws IOException, GeneralSecurityException {
    TrustManagerFactory usual = TrustManagerFactory.getInstance("PKIX");
    usual.init((KeyStore) null);
    KeyStore trusted = KeyStore.getInstance("JKS");
    trusted.load(null);
    for (Certificate each : ((X509TrustManager) usual.getTrustManagers()[0]).getAcceptedIssuers()) {
      trusted.setCertificateEntry("usual" + trusted.size(), each);
    }
    trusted.setCertificateEntry(ALIAS, certificate);
    try (OutputStream output = Files.newOutputStream(file)) {
      trusted.store(output, PASSWORD.toCharArray());
    }
    return file;
  }

  URI uri() {
    return URI.create("https://localhost:" + server.getAddress().getPort());
  }

  Duration latency() {
    return latency;
  }

  /** The option that lets a JVM trust this server. */
  String trustOption() {
    return "-Djavax.net.ssl.trustStore=" + trustStore;
  }

  private void answer(HttpExchange exchange, URI moto) throws IOException {
    try (exchange) {
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      HttpResponse<byte[]> response =
          responses.computeIfAbsent(
              exchange.getRequestHeaders().getFirst("X-Amz-Target") + body,
              unknown -> ask(moto, exchange, body));
      Thread.sleep(latency.toMillis());
      exchange.sendResponseHeaders(response.statusCode(), response.body().length);
      exchange.getResponseBody().write(response.body());
    } catch (InterruptedException ex) {
      Thread.currentThread().interrupt();
    }
  }

  private HttpResponse<byte[]> ask(URI moto, HttpExchange exchange, String body) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(moto).POST(HttpRequest.BodyPublishers.ofString(body));
    HEADERS.forEach(name -> request.header(name, exchange.getRequestHeaders().getFirst(name)));
    return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray()).join();
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
