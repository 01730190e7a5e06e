package dev.latchkey.fields.internal.write;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * How an application checks its writes to encrypted columns.
 *
 * @param readsBack whether rows are read back if the database may have changed them
 * @param background reads the catalog outside of the application's transactions
 */
public record WriteChecks(boolean readsBack, LongSupplier nanoTime, Executor background) {

  /**
   * Creates the checks with one thread, which exists only while it has work, so they never hold
   * more than one connection.
   */
  public static WriteChecks of(boolean readsBack) {
    CustomizableThreadFactory threads = new CustomizableThreadFactory("latchkey-columns-");
    threads.setDaemon(true);
    return new WriteChecks(
        readsBack,
        System::nanoTime,
        new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads));
  }
}
