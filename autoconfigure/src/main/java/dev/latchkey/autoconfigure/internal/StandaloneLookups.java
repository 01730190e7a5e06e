package dev.latchkey.autoconfigure.internal;

import dev.latchkey.env.internal.PropertyLookups;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.PriorityOrdered;
import org.springframework.util.Assert;

/**
 * Resolves references in a context that no {@code SpringApplication} has prepared, for example by
 * an {@code ApplicationContextRunner}: Spring would use their texts as values.
 */
@ConditionalOnMissingBean(name = PropertyLookups.BEAN_NAME)
public final class StandaloneLookups
    implements BeanDefinitionRegistryPostProcessor, ApplicationContextAware, PriorityOrdered {

  private @Nullable BeanDefinitionRegistryPostProcessor lookups;

  /**
   * Resolves references from now on.
   *
   * @return what has to run before beans are created
   */
  public static BeanDefinitionRegistryPostProcessor in(ConfigurableApplicationContext context) {
    BackendHolder backend = new BackendHolder(context.getEnvironment());
    return backend.takePartIn(context, backend.resolveReferences());
  }

  @Override
  public void setApplicationContext(ApplicationContext context) {
    lookups = in((ConfigurableApplicationContext) context);
  }

  @Override
  public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
    Assert.state(lookups != null, "No application context");
    lookups.postProcessBeanDefinitionRegistry(registry);
  }

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beanFactory) {
    Assert.state(lookups != null, "No application context");
    lookups.postProcessBeanFactory(beanFactory);
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }
}
