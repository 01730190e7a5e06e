package dev.latchkey.env.internal.follow;

import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/** Lets a refresh that was requested from Spring Cloud read the followed secrets first. */
public final class SpringCloudRefresh implements BeanPostProcessor {

  /** The class name of the event that makes Spring Cloud bind properties again. */
  public static final String EVENT =
      "org.springframework.cloud.context.environment.EnvironmentChangeEvent";

  private static final String REFRESHER =
      "org.springframework.cloud.context.refresh.ContextRefresher";

  private static final Logger logger = LoggerFactory.getLogger(SpringCloudRefresh.class);

  private final ConfigurableApplicationContext context;
  private final Lock refreshing;
  private final Supplier<Set<String>> followNow;
  private final @Nullable Class<?> refresher;

  /**
   * @param refreshing held while beans get other properties
   * @param followNow reads all followed paths, and returns the keys that have other values now
   */
  public SpringCloudRefresh(
      ConfigurableApplicationContext context, Lock refreshing, Supplier<Set<String>> followNow) {
    this.context = context;
    this.refreshing = refreshing;
    this.followNow = followNow;
    this.refresher =
        ClassUtils.isPresent(REFRESHER, context.getClassLoader())
            ? ClassUtils.resolveClassName(REFRESHER, context.getClassLoader())
            : null;
  }

  /** Spring Cloud compares raw texts, in which a reference never changes, and has no callback. */
  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (refresher == null
        || !refresher.isInstance(bean)
        || Modifier.isFinal(bean.getClass().getModifiers())) {
      return bean;
    }
    ProxyFactory proxy = new ProxyFactory(bean);
    proxy.setProxyTargetClass(true);
    proxy.addAdvice(
        (MethodInterceptor)
            call ->
                call.getMethod().getName().matches("refresh(Environment)?")
                    ? refresh(call)
                    : call.proceed());
    return proxy.getProxy(context.getClassLoader());
  }

  private Set<String> refresh(MethodInvocation ofSpringCloud) throws Throwable {
    refreshing.lock();
    try {
      Set<String> keys = new TreeSet<>(followNow.get());
      if (ofSpringCloud.proceed() instanceof Collection<?> others) {
        others.forEach(each -> keys.add(String.valueOf(each)));
      }
      fillScope();
      return keys;
    } finally {
      refreshing.unlock();
    }
  }

  /**
   * Creates the beans now, as startup does. A caller that creates one later could read from
   * properties that the next change is binding at that moment.
   */
  private void fillScope() {
    ConfigurableListableBeanFactory beans = context.getBeanFactory();
    for (String bean : beans.getBeanDefinitionNames()) {
      if (SpringCloud.isScoped(bean, beans) && !beans.getMergedBeanDefinition(bean).isLazyInit()) {
        try {
          beans.getBean(bean);
        } catch (RuntimeException ex) {
          logger.warn(
              "Bean {} cannot be created after a refresh: {}", bean, RefreshFailure.reason(ex));
        }
      }
    }
  }
}
