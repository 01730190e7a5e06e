package dev.latchkey.awssecretsmanager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class FirstRequestTests {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final FirstRequest requests = new FirstRequest();
  private final CompletableFuture<Supplier<String>> firstResponse = new CompletableFuture<>();

  @Test
  void sendsOthersInParallelWhenTheFirstHasEnded() {
    CompletableFuture<String> never = new CompletableFuture<>();
    Future<String> first = waiting(() -> firstResponse.join().get());
    Future<String> slow = waiting(never::join);
    Future<String> fast = waiting(() -> "fast");

    firstResponse.complete(() -> "first");

    assertThat(first).succeedsWithin(TIMEOUT).isEqualTo("first");
    assertThat(fast).succeedsWithin(TIMEOUT).isEqualTo("fast");
    never.complete("slow");
    assertThat(slow).succeedsWithin(TIMEOUT).isEqualTo("slow");
  }

  @Test
  void failsOnlyThoseThatWaitedWhenTheFirstFindsAnOutage() {
    StoreUnavailableException outage = new StoreUnavailableException("Timed out", "Wait.");
    Future<String> first = waiting(() -> firstResponse.join().get());
    Future<String> second = waiting(() -> "second");

    firstResponse.complete(failing(outage));

    assertThatThrownBy(first::get).hasCause(outage);
    assertThatThrownBy(second::get).hasCause(outage);
    assertThat(requests.send(() -> "later")).isEqualTo("later");
  }

  @Test
  void sendsOthersWhenTheFirstIsDenied() {
    LatchkeyException denied = new LatchkeyException("Denied", "Allow it.");
    Future<String> first = waiting(() -> firstResponse.join().get());
    Future<String> second = waiting(() -> "second");

    firstResponse.complete(failing(denied));

    assertThatThrownBy(first::get).hasCause(denied);
    assertThat(second).succeedsWithin(TIMEOUT).isEqualTo("second");
  }

  @Test
  void stopsWaitingWhenInterrupted() {
    Future<String> first = waiting(() -> firstResponse.join().get());
    CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
    Future<String> second =
        waiting(() -> String.valueOf(interrupted.complete(Thread.interrupted())));

    second.cancel(true);

    assertThat(interrupted).succeedsWithin(TIMEOUT).isEqualTo(true);
    firstResponse.complete(() -> "first");
    assertThat(first).succeedsWithin(TIMEOUT);
  }

  /** Sends a request on a thread of its own, and returns when that thread waits. */
  private Future<String> waiting(Supplier<String> request) {
    FutureTask<String> task = new FutureTask<>(() -> requests.send(request));
    Thread thread = new Thread(task);
    thread.start();
    await().until(() -> thread.getState() == Thread.State.WAITING);
    return task;
  }

  private static Supplier<String> failing(RuntimeException failure) {
    return () -> {
      throw failure;
    };
  }
}
