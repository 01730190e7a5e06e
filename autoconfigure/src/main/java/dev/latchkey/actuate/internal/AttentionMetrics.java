package dev.latchkey.actuate.internal;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.internal.problem.Severity;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The meter {@code latchkey.attention}: the number of problems, by severity and kind.
 *
 * <p>A kind gets its series when it first occurs. The kind {@code other} always has a series for
 * each severity, and counts a problem that a scrape is the first to see: a series that is
 * registered during a scrape may miss that scrape.
 */
public record AttentionMetrics(ProblemList problems) implements MeterBinder {

  @Override
  public void bindTo(MeterRegistry registry) {
    Series series = new Series(registry, problems, ConcurrentHashMap.newKeySet());
    for (Severity each : Severity.values()) {
      series.register(new ProblemKind("other", each), () -> series.countAndAddNew(each));
    }
    problems.onRead(series::add);
  }

  private record Series(MeterRegistry registry, ProblemList problems, Set<ProblemKind> kinds) {

    int countAndAddNew(Severity severity) {
      List<Problem> unseen =
          problems.peek().stream()
              .filter(each -> each.severity() == severity && !kinds.contains(each.kind()))
              .toList();
      add(unseen);
      return unseen.size();
    }

    void add(List<Problem> found) {
      for (Problem each : found) {
        ProblemKind kind = each.kind();
        if (kinds.add(kind)) {
          register(
              kind, () -> problems.peek().stream().map(Problem::kind).filter(kind::equals).count());
        }
      }
    }

    void register(ProblemKind kind, Supplier<Number> count) {
      Gauge.builder("latchkey.attention", count)
          .description("Problems that require a person")
          .tags("severity", kind.severity().text(), "kind", kind.name())
          .register(registry);
    }
  }
}
