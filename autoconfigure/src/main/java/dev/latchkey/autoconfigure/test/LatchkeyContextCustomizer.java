package dev.latchkey.autoconfigure.test;

import dev.latchkey.autoconfigure.internal.StandaloneLookups;
import dev.latchkey.env.internal.PropertyLookups;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Gives a test slice, and each test with {@code @LatchkeyTest}, keys and secrets from memory
 * instead of the developer's store, and resolves references in the contexts of tests that no {@code
 * SpringApplication} prepares.
 */
record LatchkeyContextCustomizer(TestEnvironment test) implements ContextCustomizer {

  private static final String BEAN = "latchkeySlice";

  @Override
  public void customizeContext(
      ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
    test.applyTo(context.getEnvironment());
    MemoryOnly memoryOnly = test.memoryOnly();
    if (memoryOnly != null) {
      memoryOnly.customize(context);
    }
    // Code that is generated ahead of time registers the beans itself.
    if (!AotDetector.useGeneratedArtifacts()
        && (test.isSlice() || (memoryOnly != null && !inheritsLatchkey(context)))) {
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
}
