package dev.latchkey.autoconfigure.test;

import static dev.latchkey.property.internal.StoreChoice.KMS;
import static dev.latchkey.property.internal.StoreChoice.MEMORY;
import static dev.latchkey.property.internal.StoreChoice.STORE;
import static dev.latchkey.property.internal.StoreChoice.VAULT;

import dev.latchkey.LatchkeyException;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.store.StoreContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * Gives a test with {@code @LatchkeyTest} its store in memory, its secrets, and the bean that
 * rotates them.
 *
 * @param secrets references with their values
 */
record MemoryOnly(List<String> secrets) {

  private static final String ENABLED = "latchkey.enabled";

  private static final List<ConfigurationPropertyName> SERVERS =
      Stream.of(STORE, KMS, VAULT).map(ConfigurationPropertyName::of).toList();

  private static final String TESTER = "dev.latchkey.test.LatchkeyTester";

  void addTo(ConfigurableEnvironment environment) {
    Map<String, Object> properties =
        new LinkedHashMap<>(Map.of(ENABLED, true, STORE, MEMORY, KMS, MEMORY));
    secrets.forEach(secret -> add(secret, properties));
    environment.getPropertySources().addFirst(new MapPropertySource(StoreContext.TEST, properties));
  }

  void customize(ConfigurableApplicationContext context) {
    BeanDefinitionRegistryPostProcessor check = registry -> refuseServer(context.getEnvironment());
    context.addBeanFactoryPostProcessor(check); // all properties of the test are known then
    if (AotDetector.useGeneratedArtifacts()) {
      return; // the generated code registers the tester
    }
    RootBeanDefinition tester = new RootBeanDefinition();
    tester.setBeanClassName(TESTER);
    tester.setAutowireMode(AbstractBeanDefinition.AUTOWIRE_CONSTRUCTOR);
    tester.setLazyInit(true);
    ((BeanDefinitionRegistry) context).registerBeanDefinition("latchkeyTester", tester);
  }

  private static void add(String secret, Map<String, Object> properties) {
    String[] parts = secret.split("=", 2);
    SecretReference reference = SecretReference.parse(parts[0]);
    if (parts.length == 1) {
      throw new LatchkeyException(
          "@LatchkeyTest: the secret %s has no value".formatted(reference),
          "Write the value after the reference: secrets = \"%s=test\".".formatted(reference));
    }
    properties.put(reference.toString(), parts[1]);
  }

  /** The application's own configuration may name a server: it is overridden. */
  private static void refuseServer(ConfigurableEnvironment environment) {
    for (PropertySource<?> source : environment.getPropertySources()) {
      if (source.getName().equals(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME)) {
        return;
      }
      if (!source.getName().equals(StoreContext.TEST)
          && !ConfigurationPropertySources.isAttachedConfigurationPropertySource(source)) {
        SERVERS.forEach(name -> refuseServer(name, ConfigurationPropertySource.from(source)));
      }
    }
  }

  private static void refuseServer(
      ConfigurationPropertyName name, @Nullable ConfigurationPropertySource source) {
    ConfigurationProperty found = source == null ? null : source.getConfigurationProperty(name);
    if (found != null && !MEMORY.equalsIgnoreCase(String.valueOf(found.getValue()))) {
      throw new LatchkeyException(
          EffectiveProperty.withOrigin(
              "@LatchkeyTest keeps keys and secrets in memory, but the test sets " + name,
              found.getOrigin()),
          "Remove the property. To test with a server, remove @LatchkeyTest instead.");
    }
  }
}
