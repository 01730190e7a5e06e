package dev.latchkey.vault.internal.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.client.ClientHttpResponse;

/** A response whose body may not be longer than the limit for its kind. */
final class BoundedResponse implements ClientHttpResponse {

  private final ClientHttpResponse response;
  private final URI uri;
  private final ResponseLimit limit;
  private byte @Nullable [] body;

  BoundedResponse(ClientHttpResponse response, URI uri, ResponseLimit limit) {
    this.response = response;
    this.uri = uri;
    this.limit = limit;
  }

  /** The whole body; not a copy, so that the caller can wipe it. */
  byte[] bytes() throws IOException {
    if (body == null) {
      body = response.getBody().readNBytes(limit.bytes() + 1);
    }
    if (body.length > limit.bytes()) {
      throw new TooLongException(uri, limit);
    }
    return body;
  }

  @Override
  public InputStream getBody() throws IOException {
    return new ByteArrayInputStream(bytes());
  }

  @Override
  public HttpStatusCode getStatusCode() throws IOException {
    return response.getStatusCode();
  }

  @Override
  public String getStatusText() throws IOException {
    return response.getStatusText();
  }

  @Override
  public HttpHeaders getHeaders() {
    return response.getHeaders();
  }

  @Override
  public void close() {
    response.close();
  }

  static final class TooLongException extends IOException {

    private final ResponseLimit limit;

    TooLongException(URI uri, ResponseLimit limit) {
      super("more than %s (%s)".formatted(limit.description(), uri.getRawPath()));
      this.limit = limit;
    }

    ResponseLimit limit() {
      return limit;
    }
  }
}
