package dev.latchkey.jpa.query.internal;

import static java.util.stream.Collectors.joining;

import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.internal.mapping.MethodUses;
import dev.latchkey.fields.internal.mapping.Searchable;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.internal.problem.ProblemSource;
import dev.latchkey.jpa.internal.EncryptedFactories;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.data.core.PropertyPath;
import org.springframework.data.core.PropertyReferenceException;
import org.springframework.data.jpa.repository.query.PartTreeJpaQuery;
import org.springframework.data.jpa.repository.support.JpaRepositoryFactoryBean;
import org.springframework.data.repository.core.support.QueryCreationListener;
import org.springframework.data.repository.query.parser.Part;
import org.springframework.data.repository.query.parser.PartTree;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * Names at startup the repository methods that ciphertexts break, as problems of the application.
 * It judges derived queries, and {@link DeclaredQueries} all others.
 */
public final class RepositoryMethods
    implements BeanPostProcessor,
        BeanFactoryAware,
        QueryCreationListener<PartTreeJpaQuery>,
        ProblemSource {

  private static final Logger logger = LoggerFactory.getLogger(RepositoryMethods.class);

  static final ProblemKind QUERY_REFUSED = ProblemKind.warning("query-refused");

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
            DeclaredQueries declared =
                new DeclaredQueries(repositories.getObjectType(), factories, this::report);
            each.addQueryCreationListener(declared);
            each.addRepositoryProxyPostProcessor((proxy, _) -> proxy.addAdvice(declared));
          });
    }
    return bean;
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
                report(
                    QUERY_REFUSED
                        .of(
                            "The repository method %s of %s will fail: it %s",
                            method, entity.getSimpleName(), use)
                        .act(
                            "Queries can only search an encrypted attribute for equal values, with `index = @BlindIndex(...)`.")));
  }

  private static Stream<String> unsupported(String method, PropertyPath path) {
    PropertyPath attribute = path.getLeafProperty();
    String inName =
        path.stream()
            .map(each -> StringUtils.capitalize(each.getSegment()).replace("_", ""))
            .collect(joining());
    return annotation(attribute).stream()
        .map(each -> Searchable.of(attribute.getTypeInformation().getType(), each))
        .flatMap(each -> each.unsupported(MethodUses.inName(method, inName)))
        .map(use -> use.of(path.toDotPath()));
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
