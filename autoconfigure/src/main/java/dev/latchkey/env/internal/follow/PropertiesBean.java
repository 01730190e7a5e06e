package dev.latchkey.env.internal.follow;

import java.util.Collection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationPropertiesBean;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindingPostProcessor;
import org.springframework.boot.context.properties.bind.BindMethod;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * A singleton with mutable {@code @ConfigurationProperties}. Spring Cloud resets all properties of
 * such a bean before it binds them, and so loses what code has set. This class binds over them.
 */
record PropertiesBean(
    String name,
    Object target,
    ConfigurationPropertyName prefix,
    ConfigurableApplicationContext context)
    implements RefreshableBean {

  /**
   * Returns empty if the bean is not of this kind, or has not been created.
   *
   * @param never the names and class names of beans that must not be bound again
   */
  static Optional<RefreshableBean> find(
      String name, Collection<?> never, ConfigurableApplicationContext context) {
    ConfigurableListableBeanFactory beans = context.getBeanFactory();
    Object bean = beans.containsSingleton(name) ? beans.getSingleton(name) : null;
    if (bean == null) {
      return Optional.empty();
    }
    Object target = withoutProxies(bean);
    ConfigurationPropertiesBean properties = ConfigurationPropertiesBean.get(context, target, name);
    if (properties == null
        || properties.asBindTarget().getBindMethod() == BindMethod.VALUE_OBJECT
        || never.contains(name)
        || never.contains(ClassUtils.getUserClass(target).getName())) {
      return Optional.empty();
    }
    ConfigurationPropertyName prefix =
        ConfigurationPropertyName.of(properties.getAnnotation().prefix());
    return Optional.of(new PropertiesBean(name, target, prefix, context));
  }

  private static Object withoutProxies(Object bean) {
    Object target = AopProxyUtils.getSingletonTarget(bean);
    return target == null ? bean : withoutProxies(target);
  }

  /** Binds and validates an instance that nothing uses, if the type can be instantiated. */
  static void bindNewInstance(String name, Class<?> type, ConfigurableApplicationContext context) {
    Object instance =
        Holders.prefixOf(name, context.getBeanFactory()) == null ? null : create(type);
    if (instance != null) {
      context
          .getBean(ConfigurationPropertiesBindingPostProcessor.BEAN_NAME, BeanPostProcessor.class)
          .postProcessBeforeInitialization(instance, name);
    }
  }

  /** Returns an instance with the defaults of a type, or null if that needs arguments. */
  static @Nullable Object create(Class<?> type) {
    try {
      return BeanUtils.instantiateClass(ClassUtils.getUserClass(type).getDeclaredConstructor());
    } catch (NoSuchMethodException | RuntimeException ex) {
      return null;
    }
  }

  /** Whether a refresh leaves out a method that may start or stop the bean. */
  boolean skipsMethod() {
    return NamedCallbacks.of(name, target, context.getBeanFactory()).skipsMethod();
  }

  @Override
  public void rehearse() {
    bindNewInstance(name, target.getClass(), context);
  }

  @Override
  public void release() {
    context.getBeanFactory().destroyBean(target);
    NamedCallbacks.of(name, target, context.getBeanFactory()).destroy();
  }

  @Override
  public void refresh(PropertyChange change) {
    new RemovedProperties(change.removed(), context.getEnvironment()).removeFrom(target, prefix);
    context.getBeanFactory().autowireBean(target);
    context.getBeanFactory().initializeBean(target, name);
    NamedCallbacks.of(name, target, context.getBeanFactory()).initialize();
  }
}
