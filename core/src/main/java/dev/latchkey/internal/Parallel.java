package dev.latchkey.internal;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Sends the requests of startup in parallel: those for keysets, secrets and lookups. */
public final class Parallel {

  /** More concurrent connections save no time. */
  private static final int CONNECTIONS = 16;

  private Parallel() {}

  /** Provides threads for the duration of some work, and interrupts what still runs after it. */
  public static void withThreads(Consumer<Executor> work) {
    ExecutorService executor =
        Executors.newFixedThreadPool(CONNECTIONS, DaemonThreads.named("latchkey-open"));
    try {
      work.accept(executor);
    } finally {
      executor.shutdownNow();
    }
  }

  /**
   * Starts a task for each item.
   *
   * @return the failures in the order of the items; the stream waits for each task in turn
   */
  public static <T> Stream<RuntimeException> failuresOf(
      Collection<T> items, Consumer<? super T> task, Executor executor) {
    List<CompletableFuture<Void>> running =
        items.stream()
            .map(item -> CompletableFuture.runAsync(() -> task.accept(item), executor))
            .toList();
    return running.stream().flatMap(Parallel::await);
  }

  private static Stream<RuntimeException> await(CompletableFuture<Void> task) {
    try {
      task.join();
      return Stream.empty();
    } catch (CompletionException ex) {
      return Stream.of(ex.getCause() instanceof RuntimeException cause ? cause : ex);
    }
  }
}
