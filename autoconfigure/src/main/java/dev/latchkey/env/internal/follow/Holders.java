package dev.latchkey.env.internal.follow;

import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.rotating.internal.Holder;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Remembers which text of a reference each bean, and other code, got last. What reads a reference
 * again no longer counts as a holder of the earlier text.
 */
public final class Holders implements BeanPostProcessor {

  private static final String NO_BEAN = "";

  private final ConfigurableListableBeanFactory beans;
  private final Supplier<FixedProperties> fixed;

  /** The last text that each holder got; empty if the holder got a fallback. */
  private final Map<Holder, Optional<String>> texts = new ConcurrentHashMap<>();

  /** The bean that a thread initializes: Spring Cloud binds properties again that way. */
  private final ThreadLocal<@Nullable String> initializing = new ThreadLocal<>();

  /** The bean whose properties a thread binds again, or an empty name if no bean gets them. */
  private final ScopedValue<String> binding = ScopedValue.newInstance();

  /** What each thread has read for the properties bean that Spring Cloud will initialize next. */
  private final Map<Thread, Map<SecretReference, Optional<String>>> forRebinder =
      new ConcurrentHashMap<>();

  /** The beans that asked an import for a property that it did not have. */
  private final Map<String, Set<String>> missed = new ConcurrentHashMap<>();

  /** The scoped beans that called another scoped bean while they were created. */
  private final Map<String, Set<String>> callers = new ConcurrentHashMap<>();

  /** The singletons that called a scoped bean while they were created. */
  private final Map<String, Set<String>> singletonCallers = new ConcurrentHashMap<>();

  /** The holders that are properties, which Latchkey keeps as they were at startup. */
  private final Set<Holder> frozen = ConcurrentHashMap.newKeySet();

  /** The properties beans that were bound again without their named init or stop method. */
  private final Set<String> notRestarted = ConcurrentHashMap.newKeySet();

  public Holders(ConfigurableListableBeanFactory beans, Supplier<FixedProperties> fixed) {
    this.beans = beans;
    this.fixed = fixed;
  }

  /**
   * Notes that the current thread got the text of a reference.
   *
   * @param creating the bean that it is creating, if any
   */
  public void got(SecretReference reference, Optional<String> text, @Nullable String creating) {
    String rebound = binding.isBound() ? binding.get() : null;
    CallSite site = NO_BEAN.equals(rebound) ? null : CallSite.current().orElse(null);
    if (site == null) {
      return;
    }
    String bean = creating != null ? creating : rebound;
    if (bean == null && site.isBinder()) {
      bean = initializing.get();
    }
    if (bean != null) {
      gotBy(bean, reference, text);
    } else if (site.servesRebinder()) {
      forRebinder
          .computeIfAbsent(Thread.currentThread(), thread -> new HashMap<>())
          .put(reference, text);
    } else {
      texts.put(new Holder(reference, site.toString(), false), text);
    }
  }

  private void gotBy(String bean, SecretReference reference, Optional<String> text) {
    if (!isFixed(bean)) {
      Holder holder = new Holder(reference, bean, isSingleton(bean));
      Optional<String> earlier = texts.get(holder);
      if (earlier != null && !earlier.equals(text) && holder.certain()) {
        passOn(holder, earlier);
      }
      texts.put(holder, text);
    }
  }

  /** Notes that a bean would read an imported property if it existed. */
  public void missed(String property, @Nullable String creating) {
    String bean = creating != null ? creating : binding.orElse(NO_BEAN);
    if (!bean.equals(NO_BEAN) && CallSite.current().isPresent()) {
      missed.computeIfAbsent(property, key -> ConcurrentHashMap.newKeySet()).add(bean);
    }
  }

  /** Returns the beans that asked an import for a property, in any spelling, before it existed. */
  Stream<String> missing(ConfigurationPropertyName property) {
    return missed.entrySet().stream()
        .filter(each -> name(each.getKey()).equals(property))
        .flatMap(each -> each.getValue().stream());
  }

  /**
   * Notes that a bean read a property before its field arrived.
   *
   * @param text the text of the field if the bean got the same from elsewhere, or else empty
   */
  void readBefore(SecretReference field, String bean, Optional<String> text) {
    if (!isFixed(bean)) {
      texts.putIfAbsent(new Holder(field, bean, isSingleton(bean)), text);
      singletonCallers
          .getOrDefault(bean, Set.of())
          .forEach(caller -> texts.putIfAbsent(new Holder(field, caller, false), text));
    }
  }

  /** Notes that a property keeps the text that its reference had at startup. */
  public void froze(SecretReference reference, String property, Optional<String> text) {
    Holder holder = new Holder(reference, property, true);
    frozen.add(holder);
    texts.put(holder, text);
  }

  /** Whether a holder is a property that Latchkey keeps as it was at startup. */
  public boolean isFrozen(Holder holder) {
    return frozen.contains(holder);
  }

  /** Notes that a bean may keep using the texts that it had before it is bound again. */
  void skipsRestart(String bean) {
    notRestarted.add(bean);
  }

  /** Whether a holder represents what a bean may have kept, because it was not restarted. */
  public boolean wasNotRestarted(Holder holder) {
    return !holder.certain() && notRestarted.contains(holder.name());
  }

  /** Runs a task whose reads leave no copy. */
  void ignoring(Runnable task) {
    runAs(NO_BEAN, task);
  }

  /** Runs a task that binds all properties of a bean again. */
  void rebinding(String bean, Runnable task) {
    runAs(bean, task);
  }

  private void runAs(String bean, Runnable task) {
    try {
      ScopedValue.where(binding, bean).run(task);
    } finally {
      initializing.remove();
    }
  }

  /** Notes that refreshed beans no longer have the texts of fields that are gone. */
  public void dropped(List<String> refreshed, Function<SecretReference, Optional<String>> current) {
    texts.forEach(
        (holder, text) -> {
          if (refreshed.contains(holder.name())
              && !wasNotRestarted(holder)
              && text.isPresent()
              && current.apply(holder.reference()).isEmpty()) {
            passOn(holder, text);
            texts.put(holder, Optional.empty());
          }
        });
  }

  /** Forgets what a bean read, because another instance replaces it. */
  void forget(String bean) {
    texts.keySet().removeIf(each -> each.name().equals(bean));
  }

  /** The names of what read a changed reference, or would read a property that is new. */
  Set<String> of(PropertyChange change) {
    Set<String> names = new TreeSet<>();
    texts.keySet().stream()
        .filter(each -> change.references().contains(each.reference()))
        .forEach(each -> names.add(each.name()));
    if (!change.added().isEmpty()) {
      List<ConfigurationPropertyName> added = change.added().stream().map(Holders::name).toList();
      added.stream().flatMap(this::missing).forEach(names::add);
      for (String bean : beans.getBeanDefinitionNames()) {
        String prefix = prefixOf(bean, beans);
        if (prefix != null && added.stream().anyMatch(name(prefix)::isAncestorOf)) {
          names.add(bean);
        }
      }
    }
    names.removeIf(this::isFixed);
    return names;
  }

  static ConfigurationPropertyName name(String property) {
    return ConfigurationPropertyName.adapt(property, '.');
  }

  Set<String> scopedCallersOf(String bean) {
    return callers.getOrDefault(bean, Set.of());
  }

  /** Notes that a reference was read before there were beans, for example for logging. */
  public void gotEarly(SecretReference reference, Optional<String> text) {
    texts.put(new Holder(reference, "early startup", false), text);
  }

  /**
   * Marks the beans that received a properties bean as holders too. They may have copied its
   * values, as Spring Boot's beans do. So may the bean itself, if it is not restarted.
   */
  private void passOn(Holder rebound, Optional<String> earlier) {
    if (notRestarted.contains(rebound.name())) {
      texts.putIfAbsent(new Holder(rebound.reference(), rebound.name(), false), earlier);
    }
    Class<?> type = beans.getType(rebound.name(), false);
    boolean certain = type != null && type.getName().startsWith("org.springframework.boot.");
    users(rebound.name())
        .forEach(
            user -> texts.putIfAbsent(new Holder(rebound.reference(), user, certain), earlier));
  }

  /** Connection details ask the properties each time. */
  private Stream<String> users(String bean) {
    return Arrays.stream(beans.getDependentBeans(bean))
        .filter(user -> isSingleton(user) && !isFixed(user))
        .flatMap(
            user ->
                beans.isTypeMatch(user, ConnectionDetails.class) ? users(user) : Stream.of(user));
  }

  /** Notes that a bean, while it was created, called another one, which may have given a text. */
  public void requested(String creating, String other) {
    if (SpringCloud.isScoped(creating, beans) && SpringCloud.isScoped(other, beans)) {
      callers.computeIfAbsent(other, key -> ConcurrentHashMap.newKeySet()).add(creating);
    }
    if (ScopedProxyUtils.isScopedTarget(other) && isSingleton(creating) && !isFixed(creating)) {
      singletonCallers.computeIfAbsent(other, key -> ConcurrentHashMap.newKeySet()).add(creating);
      texts.forEach(
          (holder, text) -> {
            if (holder.name().equals(other)) {
              texts.putIfAbsent(new Holder(holder.reference(), creating, false), text);
            }
          });
    }
  }

  /** The references that something has read. */
  public Stream<SecretReference> references() {
    return texts.keySet().stream().map(Holder::reference);
  }

  /** Returns the texts that something may still have. */
  public Set<String> held() {
    return texts.values().stream().flatMap(Optional::stream).collect(Collectors.toSet());
  }

  /** All holders, except for beans that a refresh replaces. */
  public List<Holder> lasting() {
    return texts.keySet().stream()
        .filter(each -> !SpringCloud.isScoped(each.name(), beans))
        .toList();
  }

  /** Whether a holder got another text. */
  public boolean differs(Holder holder, Optional<String> text) {
    return !texts.getOrDefault(holder, text).equals(text);
  }

  private boolean isSingleton(String bean) {
    return beans.containsBeanDefinition(bean) && beans.getMergedBeanDefinition(bean).isSingleton();
  }

  private boolean isFixed(String bean) {
    String prefix = prefixOf(bean, beans);
    return fixed.get().isClient(bean) || (prefix != null && fixed.get().contain(prefix));
  }

  /** The prefix of a bean with {@code @ConfigurationProperties}, or null for another bean. */
  static @Nullable String prefixOf(String bean, ConfigurableListableBeanFactory beans) {
    ConfigurationProperties bound =
        beans.containsBeanDefinition(bean) && !beans.getMergedBeanDefinition(bean).isAbstract()
            ? beans.findAnnotationOnBean(bean, ConfigurationProperties.class, false)
            : null;
    return bound == null ? null : bound.prefix();
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    String known = name.equals(bean.getClass().getName()) ? replacedBy(bean, name) : name;
    initializing.set(known);
    Map<SecretReference, Optional<String>> read = forRebinder.get(Thread.currentThread());
    if (read != null && prefixOf(known, beans) != null) {
      forRebinder.remove(Thread.currentThread());
      read.forEach((reference, text) -> gotBy(known, reference, text));
    }
    return bean;
  }

  /** Behind a proxy, Spring Cloud replaces properties with an instance that has no name. */
  private String replacedBy(Object bean, String otherwise) {
    String[] names =
        beans.getBeanNamesForType(
            bean.getClass(), /* includeNonSingletons= */ false, /* allowEagerInit= */ false);
    return names.length == 1 ? names[0] : otherwise;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    initializing.remove();
    return bean;
  }
}
