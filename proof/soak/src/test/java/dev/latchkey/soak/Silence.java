package dev.latchkey.soak;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds each process to the rule: if Latchkey can see that operations fail, it repairs that or
 * shows it in {@code attention}. No excuse of the {@link Promises} allows failing in silence.
 */
final class Silence {

  /** One refresh, and the time that a request waits for a connection. */
  private static final Duration LIMIT = Duration.ofSeconds(1 + 5);

  private final Report report;
  private final Map<List<Object>, Instant> failingSince = new ConcurrentHashMap<>();

  Silence(Report report) {
    this.report = report;
  }

  /**
   * @param isVisible whether Latchkey can see the cause of a failure
   */
  void accept(Outcome outcome, boolean isVisible) {
    List<Object> operation = List.of(outcome.processes().get(0), outcome.command());
    if (outcome.succeeded() || outcome.answer().attention() || !isVisible) {
      failingSince.remove(operation);
      return;
    }
    Instant since = failingSince.computeIfAbsent(operation, _ -> Instant.now());
    if (outcome.sentAt().isAfter(since.plus(LIMIT))) {
      report.violation(
          "%s keeps failing while the status is ok".formatted(outcome.command()),
          "%s, since %s: %s".formatted(outcome.instance(), since, outcome.text()),
          outcome.instance().log()::tail);
    }
  }
}
