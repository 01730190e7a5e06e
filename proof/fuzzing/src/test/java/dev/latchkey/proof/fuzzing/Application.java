package dev.latchkey.proof.fuzzing;

import dev.latchkey.LatchkeyException;
import dev.latchkey.env.internal.LookupsPostProcessor;
import dev.latchkey.env.internal.PropertyLookups;
import dev.latchkey.property.internal.Placeholders;
import dev.latchkey.secret.SecretSource;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.PlaceholderResolutionException;

/** Resolves properties as an application does at startup, with all sources in memory. */
final class Application {

  private Application() {}

  /**
   * The value of each property. Placeholders that are not set remain, and no expression is
   * evaluated.
   *
   * @throws LatchkeyException if Latchkey fails startup
   * @throws PlaceholderResolutionException if Spring does
   */
  static Map<String, String> resolve(Map<String, Object> properties, SecretSource secrets) {
    ConfigurableEnvironment environment = new AbstractEnvironment() {};
    environment.getPropertySources().addFirst(new MapPropertySource("fuzzed", properties));
    environment.setIgnoreUnresolvableNestedPlaceholders(true);
    GenericApplicationContext context = new GenericApplicationContext();
    context.setEnvironment(environment);
    PropertyLookups lookups = new PropertyLookups(environment, prefix -> secrets);
    lookups.answerIn(environment);
    LookupsPostProcessor.join(
            context,
            lookups,
            () -> false,
            prefix -> false,
            () -> {
              throw new AssertionError("Nothing is polled");
            })
        .postProcessBeanFactory(context.getBeanFactory());
    Map<String, String> values = new TreeMap<>();
    if (properties.values().stream().map(Object::toString).anyMatch(Placeholders::isTooDeep)) {
      return values; // startup skips a name that does not bind, and Spring's own parser overflows
    }
    properties.forEach(
        (name, value) -> values.put(name, environment.resolvePlaceholders(value.toString())));
    return values;
  }
}
