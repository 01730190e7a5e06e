package dev.latchkey.deprecated;

import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.keyset.Reencryptor;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.PriorityOrdered;

/**
 * Creates the {@code Reencryptor} of each keyset with the deprecated type, which extends the
 * current one. A second bean would make every injection point and mock of the current type
 * ambiguous.
 */
@SuppressWarnings("deprecation")
final class ReencryptorBeans implements BeanFactoryPostProcessor, PriorityOrdered {

  static final String NAME = "latchkeyDeprecatedReencryptors";

  private static final String REGISTRY = "latchkeyKeysetRegistry";

  private @Nullable ConfigurableListableBeanFactory beans;

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
    boolean changed = false;
    for (String name : beans.getBeanDefinitionNames()) {
      BeanDefinition definition = beans.getBeanDefinition(name);
      if (REGISTRY.equals(definition.getFactoryBeanName())
          && "reencryptor".equals(definition.getFactoryMethodName())) {
        definition.setFactoryBeanName(NAME);
        changed = true;
      }
    }
    if (changed) {
      beans.clearMetadataCache(); // Spring then determines the type of every bean again
    }
  }

  /** Creates the bean. The method has the same name as the registry's factory method. */
  public Reencryptor reencryptor(String keyset) {
    return new ForwardingReencryptor(
        Objects.requireNonNull(beans).getBean(REGISTRY, KeysetRegistry.class).reencryptor(keyset));
  }

  /** Runs this processor before tests replace beans by type. */
  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE;
  }
}
