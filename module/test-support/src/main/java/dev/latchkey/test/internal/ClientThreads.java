package dev.latchkey.test.internal;

import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Finds the threads of the JDK's HTTP clients that were created after some point in a test. */
public final class ClientThreads {

  /** Short, since a client that is not shut down also ends once it has been garbage collected. */
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private final Set<Thread> before = Thread.getAllStackTraces().keySet();

  private ClientThreads() {}

  public static ClientThreads fromNowOn() {
    return new ClientThreads();
  }

  /** Returns one thread for each client that is still running. */
  public List<Thread> running() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(each -> each.getName().endsWith("-SelectorManager") && !before.contains(each))
        .toList();
  }

  /** Fails if a thread does not end. */
  public void awaitTheirEnd() {
    try {
      for (Thread thread : running()) {
        if (!thread.join(LIMIT)) {
          throw new AssertionError(thread.getName() + " is still running");
        }
      }
    } catch (InterruptedException ex) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted", ex);
    }
  }
}
