package dev.latchkey.store.internal;

import dev.latchkey.internal.DurationText;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * The calls to stores, KMSs and sources that have not returned yet. An application's own
 * implementation may have no timeout, and a call that hangs would otherwise never fail.
 */
public final class PendingCalls {

  private static final Duration OVERDUE = Duration.ofMinutes(1);

  private final Set<Call> calls = ConcurrentHashMap.newKeySet();
  private final LongSupplier nanoTime;

  public PendingCalls(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** A call of the current thread. */
  public record Call(String type, String operation, Thread thread, long since) {}

  public Call begin(String type, String operation) {
    Call call = new Call(type, operation, Thread.currentThread(), nanoTime.getAsLong());
    calls.add(call);
    return call;
  }

  public void end(Call call) {
    calls.remove(call);
  }

  /** The oldest call that is overdue, with the fix. */
  public Optional<String> problem() {
    long now = nanoTime.getAsLong();
    return calls.stream()
        .max(Comparator.comparingLong(call -> now - call.since()))
        .filter(call -> now - call.since() > OVERDUE.toNanos())
        .map(
            call ->
                ("The call '%s' to '%s' has not returned for %s, and holds up refreshes.\n"
                        + "Give that client a timeout, and restart this instance. A thread dump shows where %s waits.")
                    .formatted(
                        call.operation(),
                        call.type(),
                        DurationText.of(
                            Duration.ofMinutes(Duration.ofNanos(now - call.since()).toMinutes())),
                        call.thread().getName()));
  }
}
