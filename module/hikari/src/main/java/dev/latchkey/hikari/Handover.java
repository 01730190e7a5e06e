package dev.latchkey.hikari;

import dev.latchkey.client.RotatingCredentials;
import dev.latchkey.client.UsernamePassword;
import dev.latchkey.internal.DaemonThreads;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Retires a pool's connections once the database accepts the new credentials, or the overlap of the
 * old ones ends. Until then, a replica that lags could not replace them.
 */
final class Handover {

  private final RotatingCredentials credentials;
  private final BooleanSupplier isRejected;
  private final Executor later;
  private final Runnable evict;
  private final AtomicBoolean probing = new AtomicBoolean();
  private final AtomicReference<@Nullable UsernamePassword> kept = new AtomicReference<>();

  /**
   * Creates the handover of one pool.
   *
   * @param isRejected tries a login with the current credentials
   * @param later runs a task after a pause
   */
  Handover(
      RotatingCredentials credentials, BooleanSupplier isRejected, Executor later, Runnable evict) {
    this.credentials = credentials;
    this.isRejected = isRejected;
    this.later = later;
    this.evict = evict;
  }

  void begin() {
    UsernamePassword old = credentials.fallback().orElse(null);
    if (old == null) {
      evict.run();
    } else if (kept.compareAndSet(null, old)) {
      check(old);
    }
  }

  private void check(UsernamePassword old) {
    if (!old.equals(kept.get())) {
      return;
    }
    if (credentials.fallback().filter(old::equals).isEmpty()) {
      finish();
      return;
    }
    if (probing.compareAndSet(false, true)) { // on a thread of its own, since a login may hang
      DaemonThreads.named("latchkey-probe").newThread(this::probe).start();
    }
    later.execute(() -> check(old));
  }

  private void probe() {
    try {
      if (!isRejected.getAsBoolean()) {
        finish();
      }
    } finally {
      probing.set(false);
    }
  }

  private void finish() {
    if (kept.getAndSet(null) != null) {
      evict.run();
    }
  }
}
