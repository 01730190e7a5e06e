package dev.latchkey.soak;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** Keeps each instance that is ready busy with several users, until it is closed. */
final class Load implements AutoCloseable {

  /** Leaves processors for the servers, and for an instance that starts. */
  private static final int PAUSE_MILLIS = 60;

  private final ScheduledExecutorService threads;

  private Load(ScheduledExecutorService threads) {
    this.threads = threads;
  }

  static Load start(Fleet fleet, List<BiConsumer<Instance, Jvm>> users, Report report) {
    ScheduledExecutorService threads =
        Executors.newScheduledThreadPool(fleet.all().size() * users.size());
    for (Instance instance : fleet.all()) {
      for (BiConsumer<Instance, Jvm> user : users) {
        Runnable once =
            () -> {
              Jvm jvm = instance.jvm();
              if (jvm.isReady()) {
                report.attempt("use an instance", () -> user.accept(instance, jvm));
              }
            };
        Future<?> ignored =
            threads.scheduleWithFixedDelay(once, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
      }
    }
    return new Load(threads);
  }

  @Override
  public void close() {
    threads.shutdown();
    if (!Waiting.until(Duration.ofSeconds(30), threads::isTerminated)) {
      throw new IllegalStateException("The load does not end");
    }
  }
}
