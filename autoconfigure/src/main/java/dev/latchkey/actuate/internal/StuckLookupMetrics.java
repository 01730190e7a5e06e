package dev.latchkey.actuate.internal;

import dev.latchkey.secret.SecretReference;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The meter {@code latchkey.lookup.stuck}, by path: 1 while a followed path keeps its last value.
 *
 * @param paths passes the paths to a listener, each at least once
 */
public record StuckLookupMetrics(
    Consumer<Consumer<SecretReference>> paths, Predicate<SecretReference> isStuck)
    implements MeterBinder {

  @Override
  public void bindTo(MeterRegistry registry) {
    Set<SecretReference> known = ConcurrentHashMap.newKeySet();
    paths.accept(
        path -> {
          if (known.add(path)) {
            Gauge.builder("latchkey.lookup.stuck", () -> isStuck.test(path) ? 1 : 0)
                .description("1 if the newest version of a followed path cannot be read or used")
                .tag("reference", path.toString())
                .register(registry);
          }
        });
  }
}
