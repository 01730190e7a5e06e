package dev.latchkey.r2dbc;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import reactor.blockhound.BlockHound;
import reactor.blockhound.BlockingMethod;

/**
 * Records blocking calls that Latchkey makes on a non-blocking thread. Those of the drivers, such
 * as reading random bytes, are not Latchkey's.
 */
final class BlockingCalls {

  private static final Queue<Throwable> CALLS = new ConcurrentLinkedQueue<>();

  static {
    BlockHound.builder().loadIntegrations().blockingMethodCallback(BlockingCalls::record).install();
  }

  private BlockingCalls() {}

  private static void record(BlockingMethod method) {
    Throwable call = new IllegalStateException("Blocking call of " + method);
    if (Stream.of(call.getStackTrace())
        .map(StackTraceElement::getClassName)
        .filter(type -> type.startsWith("dev.latchkey."))
        .anyMatch(type -> !type.matches(".*(BlockingCalls|RecordingDriver).*"))) {
      CALLS.add(call);
    }
  }

  /** Those since the last call. */
  static List<Throwable> take() {
    return Stream.generate(CALLS::poll).takeWhile(call -> call != null).toList();
  }
}
