package dev.latchkey.client;

import dev.latchkey.LatchkeyException;
import dev.latchkey.property.internal.EffectiveProperty;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;

/**
 * Asks the bean definitions which pools or mail senders can get a password from Spring Boot's
 * properties. It creates no bean.
 *
 * @param isSkipped whether a property is a password that the binder is about to skip
 */
record PasswordReaders(
    ConfigurableListableBeanFactory beans, Environment environment, Predicate<String> isSkipped) {

  /** Returns whether one of the clients that can get the password has no rotating secret. */
  boolean includeOneWithout(ClientSecrets secrets) {
    List<String> clients = secrets.beanNames();
    try {
      return clients.stream()
          .anyMatch(each -> secrets.of(each).isEmpty() && reads(each, new HashSet<>(clients)));
    } catch (LatchkeyException _) {
      return false; // connecting the client reports this error, apart from any binding
    }
  }

  /**
   * Returns whether Spring has injected a bean with the password into a bean, also indirectly.
   *
   * @param ignored the beans that are visited, and the clients, which do not pass a password on
   */
  boolean wasInjectedInto(String bean, Set<String> ignored) {
    return Stream.of(beans.getDependenciesForBean(bean))
        .filter(each -> beans.containsBeanDefinition(each) && ignored.add(each))
        .anyMatch(
            it -> passwordOf(it).filter(isSkipped).isPresent() || wasInjectedInto(it, ignored));
  }

  /**
   * Returns whether a bean is bound to the password, or is built from a bean that is.
   *
   * @param ignored the beans that are visited, and the clients: a wrapper of a pool has no password
   */
  private boolean reads(String bean, Set<String> ignored) {
    Optional<String> password = passwordOf(bean);
    if (password.flatMap(it -> EffectiveProperty.find(it, environment)).isPresent()) {
      return password.filter(isSkipped).isPresent();
    }
    return factoryOf(bean).stream()
        .flatMap(this::suppliersOf)
        .anyMatch(each -> ignored.add(each) && reads(each, ignored));
  }

  /** A method without properties as an argument can take them from the rest of its class. */
  private Stream<String> suppliersOf(Method factory) {
    List<String> arguments =
        Stream.of(factory.getParameters())
            .flatMap(
                each ->
                    injectedInto(
                        new DependencyDescriptor(MethodParameter.forParameter(each), true),
                        each.getName()))
            .toList();
    if (arguments.stream().anyMatch(each -> passwordOf(each).isPresent())) {
      return arguments.stream();
    }
    Class<?> owner = factory.getDeclaringClass();
    Stream<String> fields =
        Stream.of(owner.getDeclaredFields())
            .flatMap(each -> injectedInto(new DependencyDescriptor(each, true), each.getName()));
    Stream<String> siblings =
        Stream.of(beans.getBeanDefinitionNames())
            .filter(
                each -> factoryOf(each).filter(it -> it.getDeclaringClass() == owner).isPresent());
    return Stream.concat(
        arguments.stream(),
        Stream.concat(fields, siblings).filter(each -> passwordOf(each).isPresent()));
  }

  /** Returns the beans that Spring may inject. It prefers a primary bean, and then the name. */
  private Stream<String> injectedInto(DependencyDescriptor point, String name) {
    Class<?> declared = point.getDependencyType();
    if (declared == Optional.class || ObjectFactory.class.isAssignableFrom(declared)) {
      point.increaseNestingLevel();
    }
    List<String> candidates =
        Stream.of(beans.getBeanNamesForType(point.getDependencyType(), true, false))
            .filter(each -> beans.containsBeanDefinition(each))
            .filter(each -> beans.isAutowireCandidate(each, point))
            .toList();
    return candidates.stream()
        .filter(each -> beans.getMergedBeanDefinition(each).isPrimary())
        .findFirst()
        .or(() -> Optional.of(name).filter(candidates::contains))
        .map(Stream::of)
        .orElseGet(candidates::stream);
  }

  /** Returns the property that Spring Boot would bind to the password of a bean. */
  private Optional<String> passwordOf(String bean) {
    Class<ConfigurationProperties> type = ConfigurationProperties.class;
    return factoryOf(bean)
        .map(factory -> AnnotatedElementUtils.findMergedAnnotation(factory, type))
        .or(() -> Optional.ofNullable(beans.findAnnotationOnBean(bean, type, false)))
        .map(it -> it.prefix().isEmpty() ? "password" : it.prefix() + ".password");
  }

  private Optional<Method> factoryOf(String bean) {
    return beans.getMergedBeanDefinition(bean) instanceof RootBeanDefinition definition
        ? Optional.ofNullable(definition.getResolvedFactoryMethod())
        : Optional.empty();
  }
}
