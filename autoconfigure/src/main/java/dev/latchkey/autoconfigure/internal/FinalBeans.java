package dev.latchkey.autoconfigure.internal;

import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.autoproxy.AbstractAutoProxyCreator;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.AbstractBeanFactory;

/**
 * Keeps an application's aspects away from those of Latchkey's beans that a proxy cannot replace. A
 * pointcut such as {@code bean(*Service)} matches them by accident, and would fail startup.
 */
final class FinalBeans implements BeanPostProcessor {

  private final AbstractBeanFactory beans;

  FinalBeans(AbstractBeanFactory beans) {
    this.beans = beans;
  }

  /** Returns null for such a bean, so that Spring skips the remaining post-processors. */
  @Override
  public @Nullable Object postProcessAfterInitialization(Object bean, String name) {
    if (Modifier.isFinal(bean.getClass().getModifiers())
        && bean.getClass().getName().startsWith("dev.latchkey.")
        && beans.containsLocalBean(name)) {
      for (BeanPostProcessor each : beans.getBeanPostProcessors()) {
        if (each instanceof AbstractAutoProxyCreator proxies && breaks(proxies, bean, name)) {
          return null;
        }
      }
    }
    return bean;
  }

  /** Spring remembers that no advice applies to a bean, so it matches the pointcuts only once. */
  @SuppressWarnings("ReferenceEquality") // a proxy may equal its target
  private boolean breaks(AbstractAutoProxyCreator proxies, Object bean, String name) {
    try {
      Object advised = proxies.postProcessAfterInitialization(bean, name);
      return advised != bean
          && !beans.getMergedBeanDefinition(name).getResolvableType().toClass().isInstance(advised);
    } catch (AopConfigException cannotSubclass) {
      return true;
    }
  }
}
