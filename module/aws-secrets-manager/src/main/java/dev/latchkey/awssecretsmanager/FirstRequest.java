package dev.latchkey.awssecretsmanager;

import dev.latchkey.StoreUnavailableException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Lets the first request of a client run alone, and all others in parallel after it. If several
 * threads run the SDK's code for the first time together, the JVM generates the classes of its
 * lambdas once for each thread, which takes longer than a request.
 */
final class FirstRequest {

  private final AtomicBoolean begun = new AtomicBoolean();
  private final CompletableFuture<Optional<StoreUnavailableException>> outage =
      new CompletableFuture<>();

  /**
   * Sends a request, after the first one has ended.
   *
   * @throws StoreUnavailableException that of the first request, if this one waited for it, so that
   *     nothing waits for two timeouts
   */
  <T> T send(Supplier<T> request) {
    if (begun.compareAndSet(false, true)) {
      return sendFirst(request);
    }
    if (!outage.isDone() && outage.join().isPresent()) {
      throw outage.join().orElseThrow();
    }
    return request.get();
  }

  private <T> T sendFirst(Supplier<T> request) {
    try {
      return request.get();
    } catch (StoreUnavailableException ex) {
      outage.complete(Optional.of(ex));
      throw ex;
    } finally {
      outage.complete(Optional.empty());
    }
  }
}
