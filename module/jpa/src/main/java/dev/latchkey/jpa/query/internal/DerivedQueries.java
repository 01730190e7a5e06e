package dev.latchkey.jpa.query.internal;

import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.table.internal.DeclaredColumn;
import dev.latchkey.jpa.index.internal.Searchable;
import java.lang.reflect.AnnotatedElement;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.data.core.PropertyPath;
import org.springframework.data.core.PropertyReferenceException;
import org.springframework.data.jpa.repository.query.PartTreeJpaQuery;
import org.springframework.data.jpa.repository.support.JpaRepositoryFactoryBean;
import org.springframework.data.repository.core.support.QueryCreationListener;
import org.springframework.data.repository.query.QueryMethod;
import org.springframework.data.repository.query.parser.Part;
import org.springframework.data.repository.query.parser.PartTree;
import org.springframework.util.ReflectionUtils;

/**
 * Warns at startup of repository methods whose names use an encrypted attribute in a way that no
 * index serves. {@link QueryGuard} refuses them only when they are called, and an application may
 * never call them.
 */
public final class DerivedQueries
    implements BeanPostProcessor, QueryCreationListener<PartTreeJpaQuery> {

  private static final Logger logger = LoggerFactory.getLogger(DerivedQueries.class);

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof JpaRepositoryFactoryBean<?, ?, ?> repositories) {
      repositories.addRepositoryFactoryCustomizer(each -> each.addQueryCreationListener(this));
    }
    return bean;
  }

  @Override
  public void onCreation(PartTreeJpaQuery query) {
    QueryMethod method = query.getQueryMethod();
    Class<?> entity = method.getEntityInformation().getJavaType();
    PartTree tree = new PartTree(method.getName(), entity);
    Stream.concat(
            tree.getParts().stream().filter(part -> !works(part)).map(Part::getProperty),
            tree.getSort().stream().flatMap(order -> path(order.getProperty(), entity)))
        .map(PropertyPath::getLeafProperty)
        .filter(attribute -> annotation(attribute).isPresent())
        .findFirst()
        .ifPresent(
            attribute ->
                logger.warn(
                    "The repository method {} of {} will fail: {}.{} is encrypted, so queries"
                        + " can only search it for equal values. That needs index ="
                        + " @BlindIndex(...), with CASE_FOLD to ignore case",
                    method.getName(),
                    entity.getSimpleName(),
                    attribute.getOwningType().getType().getSimpleName(),
                    attribute.getSegment()));
  }

  /** Whether a condition tests for null, or is a search that the index of its attribute serves. */
  private static boolean works(Part part) {
    PropertyPath attribute = part.getProperty().getLeafProperty();
    boolean ignoresCase =
        part.shouldIgnoreCase() != Part.IgnoreCaseType.NEVER && attribute.getType() == String.class;
    return switch (part.getType()) {
      case IS_NULL, IS_NOT_NULL -> true;
      case SIMPLE_PROPERTY, NEGATING_SIMPLE_PROPERTY, IN, NOT_IN, TRUE, FALSE ->
          annotation(attribute)
              .filter(DeclaredColumn::hasIndex)
              .filter(
                  each ->
                      Searchable.obstacle(
                              attribute.getSegment(),
                              attribute.getTypeInformation().getType(),
                              each.index(),
                              ignoresCase)
                          .isEmpty())
              .isPresent();
      default -> false;
    };
  }

  /** Spring Data cannot parse every path that it prints, such as one with an underscore. */
  private static Stream<PropertyPath> path(String name, Class<?> entity) {
    try {
      return Stream.of(PropertyPath.from(name, entity));
    } catch (PropertyReferenceException ex) {
      return Stream.empty();
    }
  }

  private static Optional<Encrypted> annotation(PropertyPath attribute) {
    Class<?> owner = attribute.getOwningType().getType();
    Optional<AnnotatedElement> getter =
        Optional.ofNullable(BeanUtils.getPropertyDescriptor(owner, attribute.getSegment()))
            .map(each -> each.getReadMethod());
    return Stream.concat(
            Stream.ofNullable(ReflectionUtils.findField(owner, attribute.getSegment())),
            getter.stream())
        .flatMap(each -> Stream.ofNullable(each.getAnnotation(Encrypted.class)))
        .findFirst();
  }
}
