package dev.latchkey.autoconfigure.test;

import dev.latchkey.autoconfigure.internal.StandaloneLookups;
import dev.latchkey.env.internal.PropertyLookups;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Gives a test slice, and each test with {@code @LatchkeyTest}, keys and secrets from memory
 * instead of the developer's store, and resolves references in the contexts of tests that no {@code
 * SpringApplication} prepares.
 *
 * @param memoryOnly what {@code @LatchkeyTest} requests; null without it
 */
record LatchkeyContextCustomizer(boolean isSlice, @Nullable MemoryOnly memoryOnly)
    implements ContextCustomizer {

  private static final String BEAN = "latchkeySlice";

  @Override
  public void customizeContext(
      ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
    if (isSlice || memoryOnly != null) {
      ConfigurableEnvironment environment = context.getEnvironment();
      environment.getPropertySources().addLast(new TestSecrets(environment, isSlice));
    }
    if (memoryOnly != null) {
      memoryOnly.customize(context);
    }
    if (isSlice) {
      preferMemory(context.getEnvironment());
    }
    if (isSlice || (memoryOnly != null && !inheritsLatchkey(context))) {
      ((BeanDefinitionRegistry) context)
          .registerBeanDefinition(BEAN, new RootBeanDefinition(LatchkeySlice.class));
    }
    if (PropertyLookups.in(context.getEnvironment()).isEmpty()) {
      if (memoryOnly != null) {
        DeclaredKeysets.addTo(context);
      }
      context.addBeanFactoryPostProcessor(StandaloneLookups.in(context));
    }
  }

  /** In a context hierarchy, all levels use the keys of the first. */
  private static boolean inheritsLatchkey(ConfigurableApplicationContext context) {
    return context.getParent() != null && context.getParent().containsBean(BEAN);
  }

  /** Overrides everything but the properties of the test itself. */
  private static void preferMemory(ConfigurableEnvironment environment) {
    MutablePropertySources sources = environment.getPropertySources();
    Map<String, Object> properties = new HashMap<>(Map.of(MemoryOnly.STORE, MemoryOnly.MEMORY));
    MapPropertySource memory = new MapPropertySource("latchkeyTestSlice", properties);
    if (sources.contains(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME)) {
      sources.addBefore(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME, memory);
    } else {
      sources.addLast(memory);
    }
    if (MemoryOnly.MEMORY.equalsIgnoreCase(environment.getProperty(MemoryOnly.STORE))) {
      properties.put(MemoryOnly.KMS, MemoryOnly.MEMORY);
    }
  }
}
