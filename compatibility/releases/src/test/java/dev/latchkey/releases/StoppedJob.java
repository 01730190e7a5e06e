package dev.latchkey.releases;

import java.util.concurrent.Semaphore;
import java.util.function.LongConsumer;
import org.springframework.boot.SpringApplication;

/** Holds a re-encryption until the application has closed, so that its job is unfinished. */
public final class StoppedJob {

  private final Semaphore stopped = new Semaphore(0);

  private StoppedJob() {}

  /** Stops at a row, in an application that reports each ID to a {@link LongConsumer} bean. */
  public static StoppedJob at(long row, SpringApplication application) {
    StoppedJob job = new StoppedJob();
    LongConsumer observer =
        id -> {
          if (id == row) {
            job.stopped.release();
            new Semaphore(0).acquireUninterruptibly();
          }
        };
    application.addInitializers(
        context -> context.getBeanFactory().registerSingleton("observer", observer));
    return job;
  }

  /** Waits until one more re-encryption has reached the row. */
  public void await() throws InterruptedException {
    stopped.acquire();
  }
}
