package dev.latchkey.proof.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.springframework.web.client.RestClient;

/**
 * Steady traffic through a load balancer. Each customer registers at one instance, and every
 * instance then verifies the token, finds the row and decrypts it. No request is repeated.
 */
final class Customers implements AutoCloseable {

  private final Map<Machine, RestClient> instances = new LinkedHashMap<>();
  private final List<String> tokens = new ArrayList<>();
  private final Random random = new Random(1);
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final Future<?> traffic =
      thread.scheduleWithFixedDelay(this::visit, 0, 250, TimeUnit.MILLISECONDS);

  synchronized void add(Machine server, RestClient instance) {
    instances.put(server, instance);
  }

  /** Returns once the server has answered its last request. */
  synchronized void drain(Machine server) {
    instances.remove(server);
  }

  private synchronized void visit() {
    if (instances.isEmpty()) {
      return;
    }
    int id = tokens.size();
    RestClient chosen = List.copyOf(instances.values()).get(id % instances.size());
    tokens.add(chosen.post().uri("/register?email={e}", email(id)).retrieve().body(String.class));
    logIn(id);
    logIn(random.nextInt(id + 1));
  }

  private void logIn(int id) {
    for (RestClient each : instances.values()) {
      assertThat(each.get().uri("/me?token={t}", tokens.get(id)).retrieve().body(String.class))
          .isEqualTo(email(id));
    }
  }

  private static String email(int id) {
    return "user%s@example.org".formatted(id);
  }

  private synchronized int count() {
    return tokens.size();
  }

  /** Waits until each instance has had a new customer, and fails if any request has failed. */
  void assertServed() throws Exception {
    int before = count();
    await().atMost(Duration.ofMinutes(1)).until(() -> traffic.isDone() || count() > before + 1);
    if (traffic.isDone()) {
      traffic.get();
    }
  }

  synchronized void assertAllCanLogIn() {
    assertThat(instances).hasSize(2);
    for (int id = 0; id < tokens.size(); id++) {
      logIn(id);
    }
  }

  /** The number of keys that have signed tokens, each of which has its own header. */
  synchronized long signingKeys() {
    return tokens.stream().map(each -> each.substring(0, each.indexOf('.'))).distinct().count();
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
