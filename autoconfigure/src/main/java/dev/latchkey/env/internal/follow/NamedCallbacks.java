package dev.latchkey.env.internal.follow;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * The methods that a bean's definition names, as in {@code @Bean(initMethod = "start")}. For an
 * existing object, Spring calls only the methods that annotations and interfaces declare.
 */
public record NamedCallbacks(Object bean, RootBeanDefinition definition) {

  public static NamedCallbacks of(String name, Object bean, ConfigurableListableBeanFactory beans) {
    return new NamedCallbacks(
        bean,
        beans.containsBeanDefinition(name)
                && beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition found
            ? found
            : new RootBeanDefinition());
  }

  public void initialize() {
    if (!isStillRunning()) {
      initMethods().forEach(this::call);
    }
  }

  /** The bean stays in use, so it is never closed, and only stopped if both methods are named. */
  public void destroy() {
    if (definition.getInitMethodNames() != null) {
      stopMethods().forEach(this::call);
    }
  }

  /** Whether a refresh leaves out a named method other than {@code close}. */
  boolean skipsMethod() {
    return definition.getInitMethodNames() == null
        ? stopMethods().anyMatch(each -> !each.getName().equals("close"))
        : isStillRunning() && initMethods().findAny().isPresent();
  }

  /**
   * A bean that Spring would stop with an inferred method is still running, so it is not started.
   */
  private boolean isStillRunning() {
    return infersDestroyMethod()
        && !(bean instanceof DisposableBean)
        && definition.getExternallyManagedDestroyMethods().isEmpty()
        && Stream.of("close", "shutdown")
            .anyMatch(name -> ClassUtils.hasMethod(bean.getClass(), name));
  }

  private Stream<Method> initMethods() {
    return methods(
            definition.getInitMethodNames(), definition.getExternallyManagedInitMethods().stream())
        .filter(each -> !is(each, InitializingBean.class, "afterPropertiesSet"));
  }

  private Stream<Method> stopMethods() {
    return methods(
            infersDestroyMethod() ? null : definition.getDestroyMethodNames(),
            definition.getExternallyManagedDestroyMethods().stream())
        .filter(
            each ->
                !is(each, DisposableBean.class, "destroy")
                    && !is(each, AutoCloseable.class, "close"));
  }

  private boolean infersDestroyMethod() {
    return AbstractBeanDefinition.INFER_METHOD.equals(definition.getDestroyMethodName());
  }

  private Stream<Method> methods(String @Nullable [] names, Stream<String> annotated) {
    var calledBySpring = annotated.map(StringUtils::unqualify).toList();
    return Stream.ofNullable(names)
        .flatMap(Arrays::stream)
        .map(StringUtils::unqualify)
        .filter(name -> !calledBySpring.contains(name))
        .flatMap(name -> Stream.ofNullable(BeanUtils.findMethod(bean.getClass(), name)));
  }

  private boolean is(Method method, Class<?> type, String name) {
    return type.isInstance(bean) && method.getName().equals(name);
  }

  private void call(Method method) {
    Method callable = ClassUtils.getPubliclyAccessibleMethodIfPossible(method, bean.getClass());
    ReflectionUtils.makeAccessible(callable);
    ReflectionUtils.invokeMethod(callable, bean);
  }
}
