package dev.latchkey.env.internal.follow;

import dev.latchkey.LatchkeyException;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.Scope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Passes changed properties to beans by the means of Spring Cloud Context, if the application has
 * it, and takes part in its refreshes. One refresh runs at a time.
 */
public final class SpringCloudRefresh implements BeanPostProcessor {

  /** The class name of the event that makes Spring Cloud bind properties again. */
  public static final String EVENT =
      "org.springframework.cloud.context.environment.EnvironmentChangeEvent";

  private static final String REFRESHER =
      "org.springframework.cloud.context.refresh.ContextRefresher";

  private static final String SCOPE = "refresh";

  /** The name for all beans that are not in the scope. */
  private static final String OTHERS = "";

  private static final Logger logger = LoggerFactory.getLogger(SpringCloudRefresh.class);

  private final ConfigurableApplicationContext context;
  private final Runnable readNow;
  private final Supplier<Set<String>> takeChanges;
  private final Runnable afterChange;
  private final @Nullable Class<?> refresher;

  /** Why beans did not get the last change, by name. */
  private final Map<String, String> failures = new ConcurrentHashMap<>();

  /**
   * @param readNow reads all followed paths
   * @param takeChanges changes the environment, and returns the keys that have other values now
   * @param afterChange runs once the beans that can follow a change have done so
   */
  public SpringCloudRefresh(
      ConfigurableApplicationContext context,
      Runnable readNow,
      Supplier<Set<String>> takeChanges,
      Runnable afterChange) {
    this.context = context;
    this.readNow = readNow;
    this.takeChanges = takeChanges;
    this.afterChange = afterChange;
    this.refresher =
        ClassUtils.isPresent(REFRESHER, context.getClassLoader())
            ? ClassUtils.resolveClassName(REFRESHER, context.getClassLoader())
            : null;
  }

  /** Whether a bean is in the refresh scope. */
  static boolean replaces(String bean, ConfigurableListableBeanFactory beans) {
    return beans.containsBeanDefinition(bean)
        && SCOPE.equals(beans.getMergedBeanDefinition(bean).getScope());
  }

  /**
   * Starts using what the polls have found. Unlike a refresh of Spring Cloud, it does not load
   * configuration files again.
   *
   * @return the keys that changed
   */
  public synchronized Set<String> applyChanges() {
    Set<String> keys = takeChanges.get();
    if (!keys.isEmpty()) {
      failures.clear();
      if (refresher != null) {
        attempt(OTHERS, () -> context.publishEvent(event(keys)));
        attempt(OTHERS, this::emptyScope);
        fillScope();
      }
      afterChange.run();
    }
    return keys;
  }

  private Object event(Set<String> keys) throws ReflectiveOperationException {
    return ClassUtils.forName(EVENT, context.getClassLoader())
        .getConstructor(Object.class, Set.class)
        .newInstance(context, keys);
  }

  private void emptyScope() throws ReflectiveOperationException {
    Scope scope = context.getBeanFactory().getRegisteredScope(SCOPE);
    if (scope != null) {
      scope.getClass().getMethod("refreshAll").invoke(scope);
    }
  }

  /**
   * Creates the beans now, as startup does. A caller that creates one later could read from
   * properties that the next change is binding at that moment.
   */
  private void fillScope() {
    ConfigurableListableBeanFactory beans = context.getBeanFactory();
    for (String bean : beans.getBeanDefinitionNames()) {
      if (replaces(bean, beans) && !beans.getMergedBeanDefinition(bean).isLazyInit()) {
        attempt(bean, () -> beans.getBean(bean));
      }
    }
  }

  private void attempt(String bean, Task task) {
    try {
      task.run();
    } catch (RuntimeException | ReflectiveOperationException ex) {
      String problem =
          "%s after a secret changed: %s. Correct the secret: until then, beans may lack values."
              .formatted(
                  bean.equals(OTHERS)
                      ? "Spring Cloud failed to refresh the beans"
                      : "Bean %s cannot be created".formatted(bean),
                  reason(ex));
      logger.warn("{}", problem);
      failures.putIfAbsent(bean, problem);
    }
  }

  /** Any message but our own may contain a secret. */
  private static String reason(Throwable failure) {
    if (failure instanceof LatchkeyException) {
      return String.valueOf(failure.getMessage());
    }
    Throwable cause = failure.getCause();
    return cause == null ? failure.getClass().getName() : reason(cause);
  }

  /** Why beans did not get the last change. */
  public List<String> problems() {
    return List.copyOf(failures.values());
  }

  /** Spring Cloud compares raw texts, in which a reference never changes, and has no callback. */
  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    failures.remove(name);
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

  private synchronized Set<String> refresh(MethodInvocation ofSpringCloud) throws Throwable {
    readNow.run();
    Set<String> keys = new TreeSet<>(applyChanges());
    if (ofSpringCloud.proceed() instanceof Collection<?> others) {
      others.forEach(each -> keys.add(String.valueOf(each)));
    }
    fillScope();
    return keys;
  }

  private interface Task {
    void run() throws ReflectiveOperationException;
  }
}
