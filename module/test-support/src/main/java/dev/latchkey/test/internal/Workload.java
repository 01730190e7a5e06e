package dev.latchkey.test.internal;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import org.junit.jupiter.api.function.Executable;

/** Four threads that repeat an operation, and record its failures. */
public final class Workload implements AutoCloseable {

  public static final int THREADS = 4;

  private final AtomicLongArray finished = new AtomicLongArray(THREADS);
  private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
  private final List<Thread> threads;
  private volatile boolean stopped;

  private Workload(Executable operation) {
    threads =
        IntStream.range(0, THREADS)
            .mapToObj(index -> new Thread(() -> repeat(operation, index), "workload-" + index))
            .toList();
  }

  public static Workload start(Executable operation) {
    Workload load = new Workload(operation);
    load.threads.forEach(Thread::start);
    return load;
  }

  private void repeat(Executable operation, int index) {
    while (!stopped) {
      try {
        operation.execute();
      } catch (Throwable ex) {
        failures.add(ex);
      }
      finished.incrementAndGet(index);
    }
  }

  /** Waits until each thread has finished the operation in flight, and one that began later. */
  public void awaitNewOperations() {
    long[] before = IntStream.range(0, THREADS).mapToLong(finished::get).toArray();
    await()
        .atMost(Duration.ofSeconds(60))
        .pollInterval(Duration.ofMillis(2))
        .until(() -> IntStream.range(0, THREADS).allMatch(i -> finished.get(i) >= before[i] + 2));
  }

  public long operations() {
    return IntStream.range(0, THREADS).mapToLong(finished::get).sum();
  }

  public List<Throwable> failures() {
    return List.copyOf(failures);
  }

  @Override
  public void close() {
    stopped = true;
    await()
        .atMost(Duration.ofSeconds(60))
        .pollInterval(Duration.ofMillis(2))
        .until(() -> threads.stream().noneMatch(Thread::isAlive));
  }
}
