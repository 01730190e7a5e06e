package dev.latchkey.warmup.internal;

import java.util.Map;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

/**
 * Rehearses a part of startup in the background, with data of its own. Most of the time that
 * Latchkey adds to startup goes into loading classes, which the real run then finds loaded.
 *
 * <p>Nothing waits for a warm-up or depends on it. It must not access a store, a KMS or the
 * application's beans. Modules register theirs in {@code META-INF/spring.factories}.
 *
 * <p>Unlike Spring Boot's {@code BackgroundPreinitializer}, it runs only if the application's
 * properties call for it.
 */
public interface WarmUp extends Runnable {

  /**
   * Returns whether the application probably needs these classes. Called on the thread that starts
   * the application, and must not resolve placeholders: that would look up secrets.
   */
  boolean isUseful(Environment environment);

  /** Runs on a thread of its own. */
  @Override
  void run();

  /** Returns an environment with one property, and none of the application or the system. */
  static ConfigurableEnvironment environmentWith(String property, String value) {
    ConfigurableEnvironment environment = new AbstractEnvironment() {};
    environment
        .getPropertySources()
        .addFirst(new MapPropertySource("warm-up", Map.of(property, value)));
    ConfigurationPropertySources.attach(environment);
    return environment;
  }
}
