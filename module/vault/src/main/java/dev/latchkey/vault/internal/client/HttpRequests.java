package dev.latchkey.vault.internal.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Arrays;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.client.AbstractBufferingClientHttpRequest;
import org.springframework.http.client.ClientHttpRequest;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.ClientHttpResponse;

/**
 * Sends requests with the JDK's client, on the caller's thread. Spring's own factory uses {@link
 * HttpClient#sendAsync}, which delivers responses in the common fork-join pool: while parallel
 * streams of the application occupy it, all requests would time out, and leases would expire.
 */
public final class HttpRequests implements ClientHttpRequestFactory, AutoCloseable {

  private static final int ATTEMPTS = 3;

  private final HttpClient client;
  private final Duration timeout;
  private volatile boolean isFirstRequest = true;
  private volatile boolean isStarting = true;

  /** Takes over the client. The timeout limits a whole response. */
  public HttpRequests(HttpClient client, Duration timeout) {
    this.client = client;
    this.timeout = timeout;
  }

  /** Creates a request whose response holds no stored data, such as a login. */
  @Override
  public ClientHttpRequest createRequest(URI uri, HttpMethod method) {
    return new AbstractBufferingClientHttpRequest() {

      @Override
      public HttpMethod getMethod() {
        return method;
      }

      @Override
      public URI getURI() {
        return uri;
      }

      @Override
      protected ClientHttpResponse executeInternal(HttpHeaders headers, byte[] body)
          throws IOException {
        return send(method, uri, headers, body, ResponseLimit.STATUS);
      }
    };
  }

  /** Ends the client's thread, and aborts the requests that are in progress. */
  @Override
  public void close() {
    client.shutdownNow();
  }

  void startupIsOver() {
    isStarting = false;
  }

  /**
   * A JVM that starts with little processor time can spend seconds on a connection. So the first
   * request and those of startup are repeated if they have not connected, until one has used all
   * its attempts. The first TLS handshake also gets more time for its response.
   */
  Response send(HttpMethod method, URI uri, HttpHeaders headers, byte[] body, ResponseLimit limit)
      throws IOException {
    boolean isFirstHandshake = isFirstRequest && "https".equalsIgnoreCase(uri.getScheme());
    Duration allowed = limit.timeout(timeout).multipliedBy(isFirstHandshake ? ATTEMPTS : 1);
    int attempts = isFirstRequest || isStarting ? ATTEMPTS : 1;
    try {
      for (int attempt = 1; ; attempt++) {
        try {
          return sendOnce(method, uri, headers, body, limit, allowed);
        } catch (HttpConnectTimeoutException ex) {
          if (attempt == attempts) {
            isStarting = false;
            throw ex;
          }
        }
      }
    } finally {
      isFirstRequest = false;
    }
  }

  private Response sendOnce(
      HttpMethod method,
      URI uri,
      HttpHeaders headers,
      byte[] body,
      ResponseLimit limit,
      Duration allowed)
      throws IOException {
    HttpRequest.Builder request = HttpRequest.newBuilder(uri).timeout(allowed);
    if (!method.equals(HttpMethod.GET)) {
      request.method(method.name(), BodyPublishers.ofByteArray(body));
    }
    headers.forEach(
        (name, values) -> {
          if (!name.equalsIgnoreCase(HttpHeaders.CONTENT_LENGTH)) { // the client sets it
            values.forEach(value -> request.header(name, value));
          }
        });
    long start = System.nanoTime();
    try {
      HttpResponse<BoundedBody> response =
          client.send(request.build(), info -> new BoundedBody(uri, limit));
      HttpHeaders received = new HttpHeaders();
      response.headers().map().forEach(received::addAll);
      BoundedBody rest = response.body(); // null if a proxy refuses a tunnel
      Duration left = allowed.minusNanos(System.nanoTime() - start);
      return new Response(
          response.statusCode(), received, rest != null ? rest.await(left) : new byte[0]);
    } catch (InterruptedException ex) {
      Thread.currentThread().interrupt();
      throw new IOException("The request was interrupted", ex);
    }
  }

  /** A whole response. Closing it wipes the body, which may contain keys or secrets. */
  static final class Response implements ClientHttpResponse {

    private final int status;

    private final HttpHeaders headers;

    private final byte[] body;

    private Response(int status, HttpHeaders headers, byte[] body) {
      this.status = status;
      this.headers = headers;
      this.body = body;
    }

    VaultAnswer answer() {
      return VaultAnswer.of(status, headers, body);
    }

    @Override
    public HttpStatusCode getStatusCode() {
      return HttpStatusCode.valueOf(status);
    }

    @Override
    public String getStatusText() {
      return getStatusCode() instanceof HttpStatus known ? known.getReasonPhrase() : "";
    }

    @Override
    public HttpHeaders getHeaders() {
      return headers;
    }

    @Override
    public InputStream getBody() {
      return new ByteArrayInputStream(body);
    }

    @Override
    public void close() {
      Arrays.fill(body, (byte) 0);
    }
  }
}
