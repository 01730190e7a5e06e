package dev.latchkey.releases.keysets;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.regex.Pattern;

/**
 * A proxy that lets Vault appear to have the clock of this process, which is set back. The server
 * is written in Go, where libfaketime has no effect.
 */
public final class ShiftedVault implements AutoCloseable {

  /** How far the clock is set back. */
  public static final Duration SHIFT = Duration.ofDays(30);

  private static final String URI_ARGUMENT = "--latchkey.vault.uri=";

  private static final Pattern TIME = Pattern.compile("(?<=_time\":\")\\d{4}-[^\"]+");

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final HttpServer server;

  ShiftedVault() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.start();
  }

  /** Replaces the address of Vault among the arguments, if there is one. */
  String[] inFrontOf(String[] arguments) {
    String[] replaced = arguments.clone();
    for (int index = 0; index < arguments.length; index++) {
      if (arguments[index].startsWith(URI_ARGUMENT)) {
        URI vault = URI.create(arguments[index].substring(URI_ARGUMENT.length()));
        server.createContext("/", exchange -> forward(exchange, vault));
        replaced[index] = URI_ARGUMENT + "http://127.0.0.1:" + server.getAddress().getPort();
      }
    }
    return replaced;
  }

  private void forward(HttpExchange exchange, URI vault) throws IOException {
    try (exchange) {
      HttpRequest.Builder request =
          HttpRequest.newBuilder(vault.resolve(exchange.getRequestURI()))
              .method(
                  exchange.getRequestMethod(),
                  HttpRequest.BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()));
      exchange
          .getRequestHeaders()
          .forEach(
              (name, values) -> {
                if (name.startsWith("X-")) {
                  request.header(name, values.get(0));
                }
              });
      HttpResponse<String> response =
          client.send(request.build(), HttpResponse.BodyHandlers.ofString());
      byte[] body =
          TIME.matcher(response.body())
              .replaceAll(
                  time -> OffsetDateTime.parse(time.group()).toInstant().minus(SHIFT).toString())
              .getBytes(UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(response.statusCode(), body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    } catch (InterruptedException ex) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
