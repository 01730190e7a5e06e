package dev.latchkey.vault.internal.client;

import dev.latchkey.internal.DaemonThreads;
import java.io.Closeable;
import java.io.IOException;
import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.PushPromiseHandler;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/**
 * The JDK's HTTP client, isolated from the common fork-join pool. Spring sends every request with
 * {@link HttpClient#sendAsync}, which delivers responses in that pool whatever the client's
 * executor: while parallel streams of the application occupy it, all requests would time out, and
 * leases would expire. {@link HttpClient#send} does not use it.
 */
public final class IsolatedHttpClient extends HttpClient {

  private static final ThreadFactory THREADS = DaemonThreads.named("latchkey-http-request");

  private final HttpClient client;

  public IsolatedHttpClient(HttpClient client) {
    this.client = client;
  }

  /** Canceling the result, as Spring does after its read timeout, aborts the request. */
  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> body) {
    CompletableFuture<HttpResponse<T>> result = new CompletableFuture<>();
    Thread sender = THREADS.newThread(() -> complete(result, request, body));
    sender.start();
    result.whenComplete(
        (response, failure) -> {
          if (result.isCancelled()) {
            sender.interrupt();
          }
        });
    return result;
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> body, PushPromiseHandler<T> pushes) {
    throw new UnsupportedOperationException("Server push is not supported");
  }

  private <T> void complete(
      CompletableFuture<HttpResponse<T>> result, HttpRequest request, BodyHandler<T> body) {
    try {
      HttpResponse<T> response = send(request, body);
      if (!result.complete(response) && response.body() instanceof Closeable unread) {
        unread.close();
      }
    } catch (IOException ex) {
      // send wraps what sendAsync would report
      result.completeExceptionally(ex.getCause() instanceof IOException original ? original : ex);
    } catch (InterruptedException | RuntimeException ex) {
      result.completeExceptionally(ex);
    }
  }

  @Override
  public <T> HttpResponse<T> send(HttpRequest request, BodyHandler<T> body)
      throws IOException, InterruptedException {
    return client.send(request, body);
  }

  @Override
  public Optional<CookieHandler> cookieHandler() {
    return client.cookieHandler();
  }

  @Override
  public Optional<Duration> connectTimeout() {
    return client.connectTimeout();
  }

  @Override
  public Redirect followRedirects() {
    return client.followRedirects();
  }

  @Override
  public Optional<ProxySelector> proxy() {
    return client.proxy();
  }

  @Override
  public SSLContext sslContext() {
    return client.sslContext();
  }

  @Override
  public SSLParameters sslParameters() {
    return client.sslParameters();
  }

  @Override
  public Optional<Authenticator> authenticator() {
    return client.authenticator();
  }

  @Override
  public Version version() {
    return client.version();
  }

  @Override
  public Optional<Executor> executor() {
    return client.executor();
  }
}
