package dev.latchkey.jpa.query.internal;

import static java.util.stream.Collectors.joining;

import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.mapping.MethodUses;
import dev.latchkey.fields.internal.mapping.Searchable;
import dev.latchkey.fields.internal.mapping.SqlGuard;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.internal.problem.ProblemSource;
import dev.latchkey.jpa.internal.EncryptedFactories;
import dev.latchkey.sql.internal.catalog.SqlName;
import jakarta.persistence.Entity;
import jakarta.persistence.NamedNativeQuery;
import jakarta.persistence.Tuple;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.data.core.PropertyPath;
import org.springframework.data.core.PropertyReferenceException;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.jpa.repository.query.PartTreeJpaQuery;
import org.springframework.data.jpa.repository.support.JpaRepositoryFactoryBean;
import org.springframework.data.repository.core.RepositoryInformation;
import org.springframework.data.repository.core.support.QueryCreationListener;
import org.springframework.data.repository.query.parser.Part;
import org.springframework.data.repository.query.parser.PartTree;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * Names at startup the repository methods that ciphertexts break. A derived query or JPQL is
 * refused when it is called, so it is only logged. {@link SqlGuard} refuses a native query only
 * where it is certainly wrong, so such a query is also a problem of the application.
 */
public final class RepositoryMethods
    implements BeanPostProcessor,
        BeanFactoryAware,
        QueryCreationListener<PartTreeJpaQuery>,
        ProblemSource {

  private static final Logger logger = LoggerFactory.getLogger(RepositoryMethods.class);

  private static final ProblemKind NATIVE_QUERY = ProblemKind.warning("native-query");

  private final Supplier<EncryptedFactories> factories;
  private final Set<Problem> problems = new CopyOnWriteArraySet<>();
  private volatile boolean isListed;

  /** Creates the check, before any session factory exists. */
  public RepositoryMethods(Supplier<EncryptedFactories> factories) {
    this.factories = factories;
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof JpaRepositoryFactoryBean<?, ?, ?> repositories) {
      repositories.addRepositoryFactoryCustomizer(
          each -> {
            each.addQueryCreationListener(this);
            each.addQueryCreationListener(
                new DeclaredQueries(repositories.getObjectType(), factories));
            each.addRepositoryProxyPostProcessor(this::guard);
          });
    }
    return bean;
  }

  private void guard(ProxyFactory proxy, RepositoryInformation repository) {
    Class<?> entity = repository.getDomainType();
    repository.getQueryMethods().forEach(method -> checkSql(method, repository));
    SqlGuard.addTo(
        proxy,
        repository,
        method -> sql(method, entity),
        () -> factories.get().columnsBeside(entity).stream().map(SqlGuard.Column::of).toList());
  }

  @Override
  public List<Problem> problems() {
    return List.copyOf(problems);
  }

  @Override
  public void onCreation(PartTreeJpaQuery query) {
    String method = query.getQueryMethod().getName();
    Class<?> entity = query.getQueryMethod().getEntityInformation().getJavaType();
    PartTree tree = new PartTree(method, entity);
    Stream.concat(
            tree.getParts().stream().map(Part::getProperty),
            tree.getSort().stream().flatMap(order -> path(order.getProperty(), entity)))
        .flatMap(path -> unsupported(method, path))
        .findFirst()
        .ifPresent(
            use ->
                logger.warn(
                    "The repository method {} of {} will fail: it {}. Queries can only search an encrypted"
                        + " attribute for equal values, with index = @BlindIndex(...)",
                    method,
                    entity.getSimpleName(),
                    use));
  }

  private static Stream<String> unsupported(String method, PropertyPath path) {
    PropertyPath attribute = path.getLeafProperty();
    String inName =
        path.stream()
            .map(each -> StringUtils.capitalize(each.getSegment()).replace("_", ""))
            .collect(joining());
    return annotation(attribute).stream()
        .map(each -> Searchable.of(attribute.getTypeInformation().getType(), each))
        .flatMap(each -> each.unsupported(MethodUses.inName(method, inName), path.toDotPath()));
  }

  private void checkSql(Method method, RepositoryInformation repository) {
    for (String sql : sql(method, repository.getDomainType())) {
      Class<?> result = repository.getReturnedDomainClass(method);
      for (AttributeColumn column : factories.get().columnsBeside(repository.getDomainType())) {
        MethodUses.describe(sql, SqlGuard.Column.of(column), name -> returns(result, name))
            .forEach(use -> report(repository.getRepositoryInterface(), method, use));
        checkNextColumn(sql, column, repository.getRepositoryInterface(), method);
      }
    }
  }

  private void checkNextColumn(
      String sql, AttributeColumn column, Class<?> repository, Method method) {
    AttributeColumn.Index index = column.index();
    if (index != null
        && index.next() != null
        && MethodUses.omitsNextColumn(
            sql,
            SqlName.of(column.table()).name(),
            SqlName.of(index.name()).name(),
            SqlName.of(index.next()).name())) {
      report(
          NATIVE_QUERY
              .of(
                  "The repository method %s.%s writes %s without %s, so a rotation can admit duplicates",
                  repository.getSimpleName(), method.getName(), index.name(), index.next())
              .act("Write both columns, with the values of BlindIndex.toStoreWithNext."));
    }
  }

  private void report(Class<?> repository, Method method, String use) {
    report(
        NATIVE_QUERY
            .of("The repository method %s.%s %s", repository.getSimpleName(), method.getName(), use)
            .act(
                "Write the query in JPQL, or save entities. If the SQL is meant for ciphertexts, add the comment `%s` to it.",
                MethodUses.DELIBERATE));
  }

  private void report(Problem problem) {
    if (problems.add(problem) && !isListed) {
      logger.warn("{}", problem.asText());
    }
  }

  @Override
  public void setBeanFactory(BeanFactory beans) {
    isListed = beans.containsBean(ProblemList.BEAN);
  }

  /** The native queries of a method: those of its annotation, or a named query of its entity. */
  private static List<String> sql(Method method, Class<?> entity) {
    Query query = AnnotatedElementUtils.findMergedAnnotation(method, Query.class);
    if (query != null && !query.value().isEmpty()) {
      return query.nativeQuery()
          ? Stream.of(query.value(), query.countQuery())
              .map(each -> each.replace("#{#entityName}", entityName(entity)))
              .toList()
          : List.of();
    }
    String name =
        query == null || query.name().isEmpty()
            ? entity.getSimpleName() + "." + method.getName()
            : query.name();
    return Stream.of(entity.getAnnotationsByType(NamedNativeQuery.class))
        .filter(each -> each.name().equals(name))
        .map(NamedNativeQuery::query)
        .toList();
  }

  private static String entityName(Class<?> type) {
    Entity entity = AnnotatedElementUtils.findMergedAnnotation(type, Entity.class);
    return entity == null || entity.name().isEmpty() ? type.getSimpleName() : entity.name();
  }

  /**
   * An entity decrypts its columns, and a projection shows only the columns that it has getters
   * for.
   */
  private static boolean returns(Class<?> result, String column) {
    if (!result.isInterface() || result == Map.class || result == Tuple.class) {
      return !result.isAnnotationPresent(Entity.class);
    }
    return Stream.of(result.getMethods())
        .anyMatch(each -> MethodUses.isGetter(each.getName(), column));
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
