package dev.latchkey.awssecretsmanager;

import dev.latchkey.StoreUnavailableException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the first request of a client run alone, and all others in parallel after it. If several
 * threads run the SDK's code for the first time together, the JVM generates the classes of its
 * lambdas once for each thread, which takes longer than a request.
 */
final class FirstRequest {

  private final AtomicBoolean begun = new AtomicBoolean();
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile @Nullable StoreUnavailableException outage;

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
    if (ended.getCount() > 0) {
      awaitFirst();
    }
    return request.get();
  }

  private void awaitFirst() {
    try {
      ended.await();
    } catch (InterruptedException ex) {
      Thread.currentThread().interrupt(); // the SDK aborts the request
    }
    StoreUnavailableException found = outage;
    if (found != null) {
      throw found;
    }
  }

  private <T> T sendFirst(Supplier<T> request) {
    try {
      return request.get();
    } catch (StoreUnavailableException ex) {
      outage = ex;
      throw ex;
    } finally {
      ended.countDown();
    }
  }
}
