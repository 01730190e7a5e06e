package dev.latchkey.vault.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpMethod;

@Tag("slow")
class FirstHandshakeTests {

  private final AtomicInteger attempts = new AtomicInteger();

  @Test
  void repeatsOnlyTheFirstHandshakeWhenItTimesOut() throws IOException {
    HttpClient client =
        HttpClient.newBuilder().connectTimeout(Duration.ofMillis(50)).proxy(new Counting()).build();
    HttpRequests requests = new HttpRequests(client, Duration.ofMinutes(1));
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      URI uri = URI.create("https://127.0.0.1:" + silent.getLocalPort());

      for (int expected : List.of(3, 1)) {
        assertThatThrownBy(() -> requests.createRequest(uri, HttpMethod.POST).execute())
            .isInstanceOf(HttpConnectTimeoutException.class);
        assertThat(attempts.getAndSet(0)).isEqualTo(expected);
      }
    }
  }

  @Test
  void allowsMoreTimeOnlyForTheFirstResponse() throws Exception {
    List<Duration> timeouts = new ArrayList<>();
    HttpClient client = mock(HttpClient.class);
    when(client.send(any(), any()))
        .thenAnswer(
            call -> {
              timeouts.add(call.getArgument(0, HttpRequest.class).timeout().orElseThrow());
              throw new HttpTimeoutException("no response");
            });
    HttpRequests requests = new HttpRequests(client, Duration.ofSeconds(5));

    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(
              () ->
                  requests
                      .createRequest(URI.create("https://vault.invalid"), HttpMethod.POST)
                      .execute())
          .isInstanceOf(HttpTimeoutException.class);
    }

    assertThat(timeouts).containsExactly(Duration.ofSeconds(15), Duration.ofSeconds(5));
  }

  @Test
  void repeatsEveryConnectionThatTimesOutUntilStartupIsOver() throws Exception {
    HttpResponse<Object> response = mock();
    when(response.statusCode()).thenReturn(204);
    when(response.headers()).thenReturn(HttpHeaders.of(Map.of(), (name, value) -> true));
    HttpClient client = mock(HttpClient.class);
    when(client.send(any(), any()))
        .thenAnswer(
            call -> {
              if (attempts.incrementAndGet() % 3 != 0) {
                throw new HttpConnectTimeoutException("busy");
              }
              return response;
            });
    HttpRequests requests = new HttpRequests(client, Duration.ofSeconds(5));
    URI uri = URI.create("http://vault.invalid");

    for (int i = 0; i < 2; i++) {
      assertThat(requests.createRequest(uri, HttpMethod.POST).execute().getStatusCode().value())
          .isEqualTo(204);
    }
    requests.startupIsOver();

    assertThatThrownBy(() -> requests.createRequest(uri, HttpMethod.POST).execute())
        .isInstanceOf(HttpConnectTimeoutException.class);
    assertThat(attempts).hasValue(7);
  }

  /** The client asks for a proxy once for each attempt. */
  private final class Counting extends ProxySelector {

    @Override
    public List<Proxy> select(URI uri) {
      attempts.incrementAndGet();
      return List.of(Proxy.NO_PROXY);
    }

    @Override
    public void connectFailed(URI uri, SocketAddress address, IOException failure) {}
  }
}
