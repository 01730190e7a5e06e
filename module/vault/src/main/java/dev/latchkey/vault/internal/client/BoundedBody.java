package dev.latchkey.vault.internal.client;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Collects the body of a response, which may not be longer than the limit for its kind. */
final class BoundedBody implements BodySubscriber<BoundedBody> {

  private final URI uri;

  private final ResponseLimit limit;

  private final ByteArrayOutputStream received = new ByteArrayOutputStream();

  private final CompletableFuture<byte[]> bytes = new CompletableFuture<>();

  BoundedBody(URI uri, ResponseLimit limit) {
    this.uri = uri;
    this.limit = limit;
  }

  /** Lets the client return with the headers: its timeout does not cover the body. */
  @Override
  public CompletionStage<BoundedBody> getBody() {
    return CompletableFuture.completedFuture(this);
  }

  /** Waits for the whole body, and aborts the request if it does not arrive in time. */
  byte[] await(Duration timeout) throws IOException, InterruptedException {
    try {
      return bytes.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException ex) {
      throw new HttpTimeoutException("response timed out");
    } catch (ExecutionException ex) {
      throw ex.getCause() instanceof IOException cause ? cause : new IOException(ex.getCause());
    } finally {
      bytes.cancel(false);
    }
  }

  @Override
  public void onSubscribe(Flow.Subscription subscription) {
    CompletableFuture<byte[]> ignored =
        bytes.whenComplete(
            (body, failure) -> {
              if (failure != null) {
                subscription.cancel();
              }
            });
    subscription.request(Long.MAX_VALUE);
  }

  @Override
  public void onNext(List<ByteBuffer> buffers) {
    for (ByteBuffer buffer : buffers) {
      if (received.size() + buffer.remaining() > limit.bytes()) {
        onError(new TooLongException(uri, limit));
        return;
      }
      byte[] part = new byte[buffer.remaining()];
      buffer.get(part);
      received.writeBytes(part);
    }
  }

  @Override
  public void onError(Throwable failure) {
    bytes.completeExceptionally(failure);
  }

  @Override
  public void onComplete() {
    bytes.complete(received.toByteArray());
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
