package dev.latchkey.key.live.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.UnsignableMessageException;
import dev.latchkey.key.internal.RemoteKey;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Signs for one keyset with keys that are in a KMS, on the caller's thread and without a lock. It
 * remembers the last failure for the status. No other key signs instead.
 *
 * <p>Once a request has timed out, one caller at a time tries again and the others fail
 * immediately, so that a KMS that hangs does not occupy all threads of the application. A caller
 * that is interrupted says nothing about the KMS, and affects neither other callers nor the status.
 */
public final class RemoteSigner {

  /** A request that fails after this time counts as timed out. */
  public static final Duration SLOW = Duration.ofSeconds(1);

  private final Runnable refreshSoon;
  private final LongSupplier nanoTime;
  private final LongAdder signatures = new LongAdder();
  private final LongAdder failures = new LongAdder();
  private final AtomicReference<@Nullable LatchkeyException> failure = new AtomicReference<>();
  private final AtomicBoolean tryingAgain = new AtomicBoolean();

  private volatile BiFunction<RemoteKey, byte[], byte[]> kms = RemoteSigner::notTheOwner;
  private volatile @Nullable StoreUnavailableException timeout;

  /**
   * @param refreshSoon asks for a refresh on another thread, which may replace the key
   */
  RemoteSigner(Runnable refreshSoon, LongSupplier nanoTime) {
    this.refreshSoon = refreshSoon;
    this.nanoTime = nanoTime;
  }

  /** Called by the owner of the keyset. */
  public void signWith(BiFunction<RemoteKey, byte[], byte[]> kms) {
    this.kms = kms;
  }

  byte[] sign(RemoteKey key, byte[] message) throws GeneralSecurityException {
    StoreUnavailableException earlier = timeout;
    if (earlier != null && !tryingAgain.compareAndSet(false, true)) {
      throw failed(key, earlier);
    }
    long start = nanoTime.getAsLong();
    try {
      byte[] signature = kms.apply(key, message);
      if (earlier != null) {
        timeout = null;
      }
      signatures.increment();
      return signature;
    } catch (UnsignableMessageException ex) {
      failures.increment();
      throw new GeneralSecurityException(ex.getMessage() + ". " + ex.action(), ex);
    } catch (RuntimeException ex) {
      if (Thread.currentThread().isInterrupted()) {
        throw new GeneralSecurityException("Signing was interrupted", new InterruptedException());
      }
      boolean slow = nanoTime.getAsLong() - start >= SLOW.toNanos();
      timeout = (slow && ex instanceof StoreUnavailableException outage) ? outage : null;
      throw failed(key, ex);
    } finally {
      if (earlier != null) {
        tryingAgain.set(false);
      }
    }
  }

  private GeneralSecurityException failed(RemoteKey key, RuntimeException cause) {
    LatchkeyException ex = failedToSign(key, cause);
    failures.increment();
    refreshSoon.run();
    return new GeneralSecurityException(ex.getMessage() + ". " + ex.action(), ex.getCause());
  }

  /** Records a failure, which remains until a later check has {@linkplain #recovered passed}. */
  public LatchkeyException failedToSign(RemoteKey key, RuntimeException cause) {
    LatchkeyException ex =
        cause instanceof LatchkeyException known
            ? new LatchkeyException("Signing failed: " + known.getMessage(), known.action(), cause)
            : new LatchkeyException(
                "Signing with %s failed: unexpected %s"
                    .formatted(key.inKms(), cause.getClass().getName()),
                "See the cause of this exception, and the log of the KMS.",
                cause);
    failure.set(ex);
    return ex;
  }

  /** The last failure, or null if a check has passed since. */
  public @Nullable LatchkeyException failure() {
    return failure.get();
  }

  /**
   * Forgets a failure, unless another one followed it.
   *
   * @param before the last failure when the check began
   */
  public void recovered(@Nullable LatchkeyException before) {
    if (failure.compareAndSet(before, null)) {
      timeout = null;
    }
  }

  public long signatures() {
    return signatures.sum();
  }

  public long failures() {
    return failures.sum();
  }

  private static byte[] notTheOwner(RemoteKey key, byte[] unusedMessage) {
    throw new LatchkeyException(
        "the active key is in a KMS, at %s, and only the owner of the keyset signs with it"
            .formatted(key.inKms()),
        "Sign in the application that owns the keyset, or with a keyset of this application. To"
            + " only verify, set the keyset's access to 'public'.");
  }
}
