package dev.latchkey.store.internal;

import dev.latchkey.secret.SecretSource;
import java.util.Optional;
import org.springframework.core.env.Environment;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.util.ClassUtils;

/**
 * Answers {@code vault@} references in place of the store, which is not opened for them. Registered
 * in {@code META-INF/spring.factories}.
 */
public interface SecretsWithoutStore {

  /** Whether the application's configuration selects this source. Opens nothing. */
  boolean isConfigured(Environment environment);

  SecretSource open(Environment environment);

  /** The one that an application has configured, if any. */
  static Optional<SecretsWithoutStore> in(Environment environment) {
    return SpringFactoriesLoader.loadFactories(
            SecretsWithoutStore.class, ClassUtils.getDefaultClassLoader())
        .stream()
        .filter(each -> each.isConfigured(environment))
        .findFirst();
  }
}
