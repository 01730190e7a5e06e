package dev.latchkey.autoconfigure.key;

import dev.latchkey.autoconfigure.internal.BackendHolder;
import dev.latchkey.autoconfigure.internal.SharedConfiguration;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.store.Backend;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/**
 * Auto-configuration of keysets: opens them during startup, and follows them while the application
 * runs.
 *
 * @since 0.1
 */
// secrets first, by name only: keysets know nothing of secrets
@AutoConfiguration(afterName = "dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration")
@ConditionalOnBooleanProperty(name = "latchkey.enabled", matchIfMissing = true)
@Import({SharedConfiguration.class, KeysetsConfiguration.class})
public final class KeysetAutoConfiguration {

  /** Without keysets, the store is open only if secrets use it. */
  @Bean
  @ConditionalOnMissingBean(name = "latchkeyRotationService")
  RotationService latchkeyRotationService(
      ObjectProvider<Backend> backend, ObjectProvider<BackendHolder> holder) {
    return new RotationService(
        new KeysetRegistry(Map.of()),
        List.of(),
        () -> holder.getObject().sources().usesStore() ? backend.getObject().type() : null);
  }

  @Bean
  KeysetRegistry latchkeyKeysetRegistry(
      RotationService latchkeyRotationService, BeanFactory beans) {
    latchkeyRotationService.registry().problemsAreListed(beans.containsBean(ProblemList.BEAN));
    return latchkeyRotationService.registry();
  }
}
