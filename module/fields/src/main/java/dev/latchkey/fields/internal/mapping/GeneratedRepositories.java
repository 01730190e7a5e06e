package dev.latchkey.fields.internal.mapping;

import dev.latchkey.fields.internal.value.AnnotatedMembers;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.data.repository.config.RepositoryRegistrationAotProcessor;
import org.springframework.data.repository.core.support.AbstractRepositoryMetadata;
import org.springframework.util.ClassUtils;

/**
 * Keeps Spring Data from generating repositories ahead of time if an entity is encrypted. Their
 * code would bypass the guards and the decryption of projections, and to generate it for JPA,
 * Spring Data starts Hibernate without Latchkey.
 *
 * @param store Spring Data's name for its module, such as {@code jdbc}
 * @param entities returns the entities that the module manages, with or without a repository
 */
public record GeneratedRepositories(String store, Supplier<Stream<Class<?>>> entities)
    implements BeanFactoryInitializationAotProcessor, Ordered {

  @Override
  public @Nullable BeanFactoryInitializationAotContribution processAheadOfTime(
      ConfigurableListableBeanFactory beans) {
    if (Stream.concat(entities.get(), withRepository(beans))
        .anyMatch(each -> AnnotatedMembers.within(ResolvableType.forClass(each)).isPresent())) {
      String property = "spring.aot.%s.repositories.enabled".formatted(store);
      beans
          .getBean(
              ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, ConfigurableEnvironment.class)
          .getPropertySources()
          .addFirst(new MapPropertySource("latchkey-" + property, Map.of(property, "false")));
    }
    return null;
  }

  private static Stream<Class<?>> withRepository(ConfigurableListableBeanFactory beans) {
    return beans
        .getBeansOfType(RepositoryRegistrationAotProcessor.class, true, false)
        .values()
        .stream()
        .flatMap(each -> each.getConfigMap().values().stream())
        .map(
            each ->
                ClassUtils.resolveClassName(
                    each.getRepositoryInterface(), beans.getBeanClassLoader()))
        .map(each -> AbstractRepositoryMetadata.getMetadata(each).getDomainType());
  }

  /** Spring Data reads the property when the beans are processed. */
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }
}
