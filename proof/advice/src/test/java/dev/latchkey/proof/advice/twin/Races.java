package dev.latchkey.proof.advice.twin;

import dev.latchkey.proof.advice.twin.Shop.Request;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;

/**
 * Concurrent writes. One transaction stays open until the other has ended, or the server reports
 * that it waits. So the outcome does not depend on timing.
 */
record Races(Comparison comparison) {

  /** If a save waits for a purchase, two requests that each do both deadlock. */
  void purchaseAndSave(long purchase, Customer customer) {
    compare(
        "saving a customer during a purchase",
        (shop, session) ->
            session
                .createNativeMutationQuery(
                    "insert into purchase values (%s, %s)".formatted(purchase, customer.id()))
                .executeUpdate(),
        (shop, session) -> shop.change(session, customer, "city", "Kiel"));
  }

  void registerTwice(Customer customer) {
    compare(
        "registering twice at once",
        (shop, session) -> shop.register(session, customer),
        (shop, session) -> shop.register(session, customer.with("id", 0L)));
  }

  private void compare(String subject, Request first, Request second) {
    comparison.expect(
        subject,
        race(comparison.twin(), first, comparison.twin(), second),
        race(comparison.oldest(), first, comparison.newest(), second),
        null);
  }

  /** Only the first request is committed. */
  private static String race(Shop one, Request first, Shop other, Request second) {
    CompletableFuture<String> later = new CompletableFuture<>();
    CompletableFuture<String> order = new CompletableFuture<>();
    String earlier =
        one.commit(
            (shop, session) -> {
              Object result = first.run(shop, session);
              CompletableFuture<String> running = later.completeAsync(() -> other.attempt(second));
              Awaitility.await()
                  .pollInSameThread()
                  .pollInterval(Duration.ofMillis(5))
                  .atMost(Duration.ofMinutes(1))
                  .until(() -> running.isDone() || isWaiting(shop));
              order.complete(running.isDone() ? ", and meanwhile " : ", and after waiting ");
              return result;
            });
    return order.isDone() ? earlier + order.join() + later.join() : earlier;
  }

  private static boolean isWaiting(Shop shop) {
    return shop.database()
            .number(
                shop.blueprint()
                    .engine()
                    .either(
                        "select count(*) from pg_locks where not granted and locktype = 'transactionid'",
                        "select count(*) from performance_schema.data_lock_waits"))
        > 0;
  }
}
