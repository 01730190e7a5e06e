package dev.latchkey.autoconfigure.test;

import dev.latchkey.env.internal.raw.RawProperties;
import dev.latchkey.property.internal.EffectiveProperty;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * Gives a test without Spring Boot, which reads no configuration files, the keysets and rotating
 * secrets that those files declare. The test gets none of their other properties.
 */
final class DeclaredKeysets {

  private static final Logger logger = LoggerFactory.getLogger(DeclaredKeysets.class);

  private static final List<String> GROUPS =
      List.of(
          "latchkey.keysets",
          "latchkey.secrets",
          "latchkey.security",
          "latchkey.fields",
          "latchkey.reencryption",
          "latchkey.store.memory");

  private DeclaredKeysets() {}

  /** Adds the declarations to a context, unless the test declares keysets of its own. */
  static void addTo(ConfigurableApplicationContext context) {
    ConfigurableEnvironment ofTest = context.getEnvironment();
    ConfigurableEnvironment ofApplication = new StandardEnvironment();
    new RawProperties(ofTest).forEach(ofApplication.getPropertySources()::addLast);
    ConfigurationPropertySources.attach(ofApplication);
    if (EffectiveProperty.existsBelow("latchkey.keysets", ofApplication)) {
      return;
    }
    try {
      ConfigDataEnvironmentPostProcessor.applyTo(
          ofApplication, context, null, ofTest.getActiveProfiles());
    } catch (RuntimeException ex) {
      logger.warn(
          "@LatchkeyTest cannot read the application's configuration ({}). Declare the keysets"
              + " with @TestPropertySource",
          ex.getClass().getName());
      return;
    }
    ofTest
        .getPropertySources()
        .addLast(new MapPropertySource("latchkeyDeclaredKeysets", declaredIn(ofApplication)));
  }

  private static Map<String, Object> declaredIn(ConfigurableEnvironment environment) {
    RawProperties properties = new RawProperties(environment);
    Map<String, Object> declared = new LinkedHashMap<>();
    for (PropertySource<?> source : properties) {
      if (source instanceof EnumerablePropertySource<?> names) {
        Stream.of(names.getPropertyNames())
            .filter(DeclaredKeysets::isNeeded)
            .forEach(
                name ->
                    declared.putIfAbsent(
                        name, properties.resolve(String.valueOf(source.getProperty(name)))));
      }
    }
    return declared;
  }

  private static boolean isNeeded(String name) {
    return name.equals("spring.application.name") || GROUPS.stream().anyMatch(name::startsWith);
  }
}
