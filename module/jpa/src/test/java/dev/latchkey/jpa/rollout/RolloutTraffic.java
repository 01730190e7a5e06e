package dev.latchkey.jpa.rollout;

import static dev.latchkey.jpa.rollout.RolloutInstance.DONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.jpa.Database.Schema;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;

/**
 * Sends requests to the instances that are running, also during runs, and compares each response
 * with that of a plain twin.
 */
final class RolloutTraffic implements AutoCloseable {

  /** How many requests each combination of versions serves at least. */
  private static final int REQUESTS = Integer.getInteger("rollout.requests", 120);

  /** The users that requests change. Few enough that addresses are often taken, and freed. */
  private static final int ACTIVE = 15;

  /** Users that only a run rewrites. */
  private static final int IDLE = 60;

  private record Instance(UnaryOperator<String> server, String version) {}

  private final UnaryOperator<String> twin;
  private final Random random = new Random(Long.getLong("latchkey.test.seed", 1));
  private final Lock lock = new ReentrantLock(true);
  private final List<Instance> instances = new ArrayList<>();
  private final AtomicInteger served = new AtomicInteger();
  private int duplicates;
  private volatile boolean isOver;
  private CompletableFuture<Void> sending = CompletableFuture.completedFuture(null);

  RolloutTraffic(UnaryOperator<String> twin) {
    this.twin = twin;
  }

  /** Starts the first instance, and the requests. */
  void deploy(UnaryOperator<String> server, String version) {
    assertThat(server.apply("start " + version)).isEqualTo(DONE);
    instances.add(new Instance(server, version));
    for (int id = ACTIVE; id < ACTIVE + IDLE; id++) {
      send("save %d idle%<d@example.org".formatted(id));
    }
    sending = CompletableFuture.runAsync(this::sendAll, task -> new Thread(task, "users").start());
    awaitRequests();
  }

  /** A rolling deployment: both versions serve, and then the earlier one stops. */
  void replace(UnaryOperator<String> earlier, UnaryOperator<String> server, String version) {
    lock.lock(); // requests would only take the processor from the instance that starts
    try {
      assertThat(server.apply("start " + version)).isEqualTo(DONE);
      instances.add(new Instance(server, version));
    } finally {
      lock.unlock();
    }
    awaitRequests();
    lock.lock();
    try {
      instances.remove(0);
      assertThat(earlier.apply("stop")).isEqualTo(DONE);
    } finally {
      lock.unlock();
    }
  }

  /** Between two requests: on MySQL, any change of a table can abort an open transaction. */
  void migrate(Schema schema, String... statements) {
    lock.lock();
    try {
      schema.execute(statements);
    } finally {
      lock.unlock();
    }
  }

  private void awaitRequests() {
    int goal = served.get() + REQUESTS;
    await()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(20))
        .atMost(Duration.ofSeconds(60))
        .until(() -> served.get() >= goal || sending.isDone());
    sending.getNow(null);
  }

  private void sendAll() {
    while (!isOver) {
      lock.lock();
      try {
        send(request());
      } finally {
        lock.unlock();
      }
    }
  }

  private String request() {
    int id = random.nextInt(ACTIVE);
    String address =
        random.nextInt(4) == 0
            ? "Idle%d@Example.org".formatted(ACTIVE + random.nextInt(IDLE))
            : "User%d@Example.org".formatted(random.nextInt(ACTIVE + 5));
    return switch (random.nextInt(10)) {
      case 0 -> (random.nextBoolean() ? "remove " : "clear ") + id;
      case 1, 2 -> "move %d city%d".formatted(id, random.nextInt(100));
      case 3, 4, 5 -> "find " + address;
      default -> "save %d %s".formatted(id, address);
    };
  }

  private void send(String request) {
    Instance instance = instances.get(random.nextInt(instances.size()));
    String expected = twin.apply(request);
    assertThat(expected).doesNotStartWith("failed");
    assertThat(instance.server.apply(request))
        .as(
            "%s, sent to %s of %s",
            request, instance.version, instances.stream().map(Instance::version).toList())
        .isEqualTo(expected);
    duplicates += expected.equals(RolloutInstance.DUPLICATE) ? 1 : 0;
    served.incrementAndGet();
  }

  /** Fails if a response has differed. */
  void finish() {
    awaitRequests();
    close();
    sending.join();
    assertThat(duplicates).as("duplicates that were tried").isGreaterThan(served.get() / 20);
  }

  @Override
  public void close() {
    isOver = true;
    sending.exceptionally(failure -> null).join();
  }
}
