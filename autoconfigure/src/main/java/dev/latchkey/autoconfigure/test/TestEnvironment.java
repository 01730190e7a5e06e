package dev.latchkey.autoconfigure.test;

import dev.latchkey.property.internal.InMemory;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.store.internal.disk.ProcessKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.util.ClassUtils;

/**
 * The property sources that a test's annotations ask for.
 *
 * @param memoryOnly what {@code @LatchkeyTest} requests; null without it
 */
record TestEnvironment(boolean isSlice, @Nullable MemoryOnly memoryOnly) {

  /** Every test slice of Spring Boot has it, such as {@code @DataJpaTest}. */
  private static final String OVERRIDE =
      "org.springframework.boot.test.autoconfigure.OverrideAutoConfiguration";

  private static final String LATCHKEY_TEST = "dev.latchkey.test.LatchkeyTest";

  static TestEnvironment of(Class<?> testClass) {
    MergedAnnotations annotations =
        MergedAnnotations.search(SearchStrategy.TYPE_HIERARCHY)
            .withEnclosingClasses(ClassUtils::isInnerClass)
            .from(testClass);
    MergedAnnotation<?> override = annotations.get(OVERRIDE);
    MergedAnnotation<?> test = annotations.get(LATCHKEY_TEST);
    return new TestEnvironment(
        override.isPresent() && !override.getBoolean("enabled"),
        test.isPresent() ? new MemoryOnly(List.of(test.getStringArray("secrets"))) : null);
  }

  /** Adds the property sources, or replaces them. */
  void applyTo(ConfigurableEnvironment environment) {
    environment
        .getPropertySources()
        .addLast(new TestSecrets(environment, isSlice || memoryOnly != null));
    if (memoryOnly != null) {
      memoryOnly.addTo(environment);
    }
    if (isSlice) {
      preferMemory(environment);
    }
  }

  /** Overrides everything but the properties of the test itself. */
  private static void preferMemory(ConfigurableEnvironment environment) {
    MutablePropertySources sources = environment.getPropertySources();
    Map<String, Object> properties = new HashMap<>(Map.of(StoreChoice.STORE, StoreChoice.MEMORY));
    MapPropertySource memory = new MapPropertySource(InMemory.SLICE_SOURCE, properties);
    if (sources.contains(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME)) {
      sources.addBefore(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME, memory);
    } else {
      sources.addLast(memory);
    }
    if (StoreChoice.isInMemory(environment)) {
      properties.put(StoreChoice.KMS, StoreChoice.MEMORY);
    }
  }

  /**
   * Prepares a test before its first lookup. Logging, for example, reads properties long before
   * Spring customizes the context.
   */
  static final class Listener
      implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {

    /** Spring Boot gives each test this property source, and makes the test the main class. */
    private static final String OF_TESTS = "Inlined Test Properties";

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
      ConfigurableEnvironment environment = event.getEnvironment();
      Class<?> test = event.getSpringApplication().getMainApplicationClass();
      if (test != null
          && environment.getPropertySources().contains(OF_TESTS)
          && !ProcessKind.isSpringTest(environment)) {
        of(test).applyTo(environment);
      }
    }

    /** Directly after the listener that adds the properties of the test. */
    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE + 1;
    }
  }
}
