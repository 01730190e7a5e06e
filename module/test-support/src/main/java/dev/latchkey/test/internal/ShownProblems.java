package dev.latchkey.test.internal;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationContext;

/** Reads {@code attention}, and fails unless health and the gauge show the same problems. */
public record ShownProblems(
    Supplier<List<String>> endpoint, HealthIndicator health, MeterRegistry meters) {

  /** The application runs on, so a problem may change between two of the reads. */
  private static final int ATTEMPTS = 20;

  /** The views of an application that has the health indicator and a meter registry. */
  public static ShownProblems in(ApplicationContext context, Supplier<List<String>> endpoint) {
    return new ShownProblems(
        endpoint,
        context.getBean("latchkeyHealthIndicator", HealthIndicator.class),
        context.getBean(MeterRegistry.class));
  }

  /** A registry with the meters of one binder. */
  public static MeterRegistry registryOf(MeterBinder binder) {
    MeterRegistry registry = new SimpleMeterRegistry();
    binder.bindTo(registry);
    return registry;
  }

  /** The entries of {@code attention} at the time of the call. */
  public List<String> attention() {
    List<String> first = endpoint.get();
    List<String> attention = first;
    for (int attempt = 1; !isShown(attention); attempt++) {
      if (attempt == ATTEMPTS) {
        throw new AssertionError(
            "attention has %s, but health has %s, and the gauge %s"
                .formatted(attention, inHealth(), inGauge()));
      }
      attention = endpoint.get();
    }
    return first;
  }

  private boolean isShown(List<String> attention) {
    List<Map<?, ?>> details = inHealth();
    Map<String, Long> counts =
        details.stream()
            .collect(groupingBy(each -> each.get("severity") + " " + each.get("kind"), counting()));
    return details.stream().map(each -> String.valueOf(each.get("text"))).toList().equals(attention)
        && counts.equals(inGauge());
  }

  private List<Map<?, ?>> inHealth() {
    Object problems =
        requireNonNull(health.health()).getDetails().getOrDefault("requiresAttention", List.of());
    return ((List<?>) problems).stream().<Map<?, ?>>map(each -> (Map<?, ?>) each).toList();
  }

  /** The series above 0, by severity and kind, such as {@code warning refresh-failed}. */
  public Map<String, Long> inGauge() {
    Map<String, Long> counts = new HashMap<>();
    for (Gauge each : meters.get("latchkey.attention").gauges()) {
      counts.put(
          each.getId().getTag("severity") + " " + each.getId().getTag("kind"), (long) each.value());
    }
    counts.values().removeIf(count -> count == 0);
    return counts;
  }
}
