package dev.latchkey.vault.internal.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.client.ClientHttpResponse;

/**
 * A response whose body may not be longer than any that Vault sends, so that an endless one does
 * not use up the application's memory. By default, the largest value that Vault stores has 1 MiB.
 */
final class BoundedResponse implements ClientHttpResponse {

  static final int MAX_BYTES = 8 * 1024 * 1024;

  private final ClientHttpResponse response;
  private byte @Nullable [] body;

  BoundedResponse(ClientHttpResponse response) {
    this.response = response;
  }

  /** Reads the whole body. */
  static byte[] read(ClientHttpResponse response) throws IOException {
    byte[] body = response.getBody().readNBytes(MAX_BYTES + 1);
    if (body.length > MAX_BYTES) {
      throw new TooLongException();
    }
    return body;
  }

  @Override
  public InputStream getBody() throws IOException {
    if (body == null) {
      body = read(response);
    }
    return new ByteArrayInputStream(body);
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

    TooLongException() {
      super("response longer than %s bytes".formatted(MAX_BYTES));
    }
  }
}
