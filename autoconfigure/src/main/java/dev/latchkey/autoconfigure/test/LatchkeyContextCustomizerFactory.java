package dev.latchkey.autoconfigure.test;

import java.util.List;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;

/** Prepares the contexts of tests. Spring loads it only if the class path contains its tests. */
final class LatchkeyContextCustomizerFactory implements ContextCustomizerFactory {

  @Override
  public ContextCustomizer createContextCustomizer(
      Class<?> testClass, List<ContextConfigurationAttributes> configAttributes) {
    return new LatchkeyContextCustomizer(TestEnvironment.of(testClass));
  }
}
