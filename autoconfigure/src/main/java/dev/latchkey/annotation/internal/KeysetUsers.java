package dev.latchkey.annotation.internal;

import dev.latchkey.annotation.RotatingKey;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.AutowireCandidateQualifier;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;

/**
 * Finds the beans that inject a keyset, and creates none of them.
 *
 * @param primitive what they inject; {@code Object} for everything that the keyset offers
 */
public record KeysetUsers(String keyset, Class<?> primitive) {

  /** The names of those beans. Code that asks the context for a bean is not found. */
  public Set<String> in(ConfigurableListableBeanFactory beans) {
    Set<String> users = new TreeSet<>();
    for (String name : beans.getBeanDefinitionNames()) {
      try {
        Class<?> type = beans.getType(name, /* allowFactoryBeanInit= */ false);
        if (type != null
            && isOfKeyset(beans.getBeanDefinition(name))
            && primitive.isAssignableFrom(type)) {
          users.addAll(List.of(beans.getDependentBeans(name)));
        } else if (isDeclaredBy(type)) {
          users.add(name);
        }
      } catch (BeansException | TypeNotPresentException | LinkageError ex) {
        // Spring cannot inject such a class either
      }
    }
    return users;
  }

  private boolean isOfKeyset(BeanDefinition definition) {
    AutowireCandidateQualifier qualifier =
        definition instanceof AbstractBeanDefinition known
            ? known.getQualifier(RotatingKey.class.getName())
            : null;
    return qualifier != null && keyset.equals(qualifier.getAttribute("keyset"));
  }

  /** Spring records no dependency for a provider, or for a lazy or scoped bean before its use. */
  private boolean isDeclaredBy(@Nullable Class<?> type) {
    return type != null
        && (Stream.of(type.getDeclaredFields()).anyMatch(it -> injects(it, it::getGenericType))
            || Stream.of(type.getDeclaredConstructors()).anyMatch(this::hasParameter)
            || Stream.of(type.getDeclaredMethods()).anyMatch(this::hasParameter)
            || isDeclaredBy(type.getSuperclass()));
  }

  private boolean hasParameter(Executable executable) {
    boolean isSetter = executable.getName().startsWith("set");
    return Stream.of(executable.getParameters())
        .anyMatch(
            it ->
                injects(it, it::getParameterizedType)
                    || (isSetter && injects(executable, it::getParameterizedType)));
  }

  private boolean injects(AnnotatedElement point, Supplier<Type> declared) {
    MergedAnnotations annotations = MergedAnnotations.from(point);
    boolean isKey = hasName(annotations.get(RotatingKey.class));
    if (!isKey && !hasName(annotations.get(Qualifier.class))) {
      return false;
    }
    Class<?> type = RotatingKeyPostProcessor.elementOf(ResolvableType.forType(declared.get()));
    // a data source or a queue may have the same qualifier as a keyset
    return primitive.isAssignableFrom(type)
        && (isKey || KeysetBean.isOwn(type) || type.getName().startsWith("dev.latchkey."));
  }

  private boolean hasName(MergedAnnotation<?> annotation) {
    return annotation.isPresent() && annotation.getString("value").equals(keyset);
  }
}
