package dev.latchkey.vault.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A node that responds as the documentation of Vault Enterprise says, with its defaults. */
class VaultEnterpriseTests {

  private final AtomicInteger refusedHeaders = new AtomicInteger();
  private final AtomicInteger laggingResponses = new AtomicInteger();
  private final AtomicInteger writes = new AtomicInteger();
  private final HttpServer server;
  private final VaultConnection connection;
  private volatile String index = "first";
  private volatile String mode = "disabled";

  VaultEnterpriseTests() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::respond);
    server.start();
    URI uri = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    connection =
        VaultConnection.to(
            VaultTestConnection.settings(uri, Duration.ofMinutes(10)),
            VaultTestConnection.token("token"));
  }

  @AfterEach
  void stop() {
    connection.close();
    server.stop(0);
  }

  @Test
  void provesReadsWhenForwardingViaHeaderIsDisabled() {
    assertThat(connection.proofs().current().proves()).isTrue();

    assertThat(connection.get("secret/data/orders").body().path("index").asString())
        .isEqualTo("first");
    assertThat(connection.get("secret/data/orders").isSuccess()).isTrue();
    assertThat(refusedHeaders).hasValue(1);
  }

  @Test
  void repeatsAWriteUntilAStandbyHasCaughtUp() {
    connection.proofs().current();
    laggingResponses.set(3);

    assertThat(connection.post("secret/data/orders", Map.of()).isSuccess()).isTrue();
    assertThat(writes).hasValue(1);
  }

  @Test
  void provesAgainWhenNoNodeReachesTheIndex() {
    connection.proofs().current();
    index = "restored";

    assertThat(connection.get("secret/data/orders").isOutage()).isTrue();

    assertThat(connection.proofs().current().index()).isEqualTo("restored");
    assertThat(connection.get("secret/data/orders").isSuccess()).isTrue();
  }

  @Test
  void provesNothingWhileTheClusterIsAPerformanceSecondary() {
    assertThat(connection.proofs().prove().proves()).isTrue();

    mode = "secondary";
    assertThat(connection.proofs().prove().proves()).isFalse();
    assertThat(connection.get("secret/data/orders").isSuccess()).isTrue();

    mode = "primary";
    assertThat(connection.proofs().prove().proves()).isTrue();
  }

  private void respond(HttpExchange exchange) throws IOException {
    Headers headers = exchange.getRequestHeaders();
    String path = exchange.getRequestURI().getPath();
    String required = headers.getFirst(VaultAnswer.INDEX);
    if (headers.containsKey("X-Vault-Inconsistent")) {
      refusedHeaders.incrementAndGet();
      send(
          exchange,
          400,
          Map.of(
              "errors",
              List.of(
                  "forwarding via header X-Vault-Inconsistent=forward-active-node disabled in configuration")));
    } else if (required != null
        && (!required.equals(index) || laggingResponses.getAndDecrement() > 0)) {
      send(exchange, 412, Map.of("errors", List.of("required index state not present")));
    } else if (path.endsWith("/sys/health")) {
      send(
          exchange,
          200,
          Map.of("initialized", true, "enterprise", true, "replication_performance_mode", mode));
    } else {
      if (exchange.getRequestMethod().equals("POST")) {
        exchange.getResponseHeaders().set(VaultAnswer.INDEX, index);
        writes.addAndGet(path.contains("/secret/") ? 1 : 0);
      }
      send(exchange, 200, Map.of("index", String.valueOf(required)));
    }
  }

  private static void send(HttpExchange exchange, int status, Map<String, ?> body)
      throws IOException {
    try (exchange) {
      byte[] json = VaultAnswer.JSON.writeValueAsBytes(body);
      exchange.sendResponseHeaders(status, json.length);
      exchange.getResponseBody().write(json);
    }
  }
}
