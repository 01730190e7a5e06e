package dev.latchkey.actuate.internal;

import dev.latchkey.secret.rotating.internal.Holder;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The meter {@code latchkey.lookup.outdated}, by reference and holder: 1 while the holder has an
 * earlier value. Its tag {@code certain} is false if the holder may not have kept it.
 *
 * @param holders passes the holders to a listener, each at least once
 */
public record LookupMetrics(Consumer<Consumer<Holder>> holders, Predicate<Holder> isOutdated)
    implements MeterBinder {

  @Override
  public void bindTo(MeterRegistry registry) {
    Set<Holder> known = ConcurrentHashMap.newKeySet();
    holders.accept(
        holder -> {
          if (known.add(holder)) {
            Gauge.builder("latchkey.lookup.outdated", () -> isOutdated.test(holder) ? 1 : 0)
                .description("1 if a bean or other code got an earlier value of a followed lookup")
                .tag("reference", holder.reference().toString())
                .tag("holder", holder.name())
                .tag("certain", String.valueOf(holder.certain()))
                .register(registry);
          }
        });
  }
}
