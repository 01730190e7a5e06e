package dev.latchkey.jpa.query.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.jpa.internal.EncryptedFactories;
import java.lang.reflect.Method;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.query.spi.QueryEngine;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.data.jpa.repository.QueryRewriter;
import org.springframework.data.jpa.repository.query.AbstractJpaQuery;
import org.springframework.data.jpa.repository.query.EntityQuery;
import org.springframework.data.jpa.repository.query.JpaQueryMethod;
import org.springframework.data.jpa.repository.query.ParametrizedQuery;
import org.springframework.data.jpa.repository.query.PartTreeJpaQuery;
import org.springframework.data.repository.core.support.QueryCreationListener;
import org.springframework.util.ReflectionUtils;

/**
 * Lets {@link QueryGuard} judge the JPQL of a repository at startup, and logs the methods that it
 * will refuse. It executes no query, and is silent about a query that it cannot judge.
 */
record DeclaredQueries(Class<?> repository, Supplier<EncryptedFactories> factories)
    implements QueryCreationListener<AbstractJpaQuery> {

  private static final Logger logger = LoggerFactory.getLogger(RepositoryMethods.class);

  @Override
  public void onCreation(AbstractJpaQuery query) {
    JpaQueryMethod method = query.getQueryMethod();
    try {
      Class<?> entity = method.getEntityInformation().getJavaType();
      if (!(query instanceof PartTreeJpaQuery)
          && method.getQueryRewriter() == QueryRewriter.IdentityQueryRewriter.class) {
        factories.get().of(entity).forEach(factory -> judge(query, factory));
      }
    } catch (LatchkeyException refusal) {
      logger.warn(
          "The repository method {}.{} will fail: {}. {}",
          repository.getSimpleName(),
          method.getName(),
          refusal.getMessage(),
          refusal.action());
    } catch (RuntimeException ex) {
      logger.debug("A query of {} is not judged", repository.getSimpleName(), ex);
    }
  }

  /** Spring Data has validated the same texts, so Hibernate has them in its cache. */
  private static void judge(AbstractJpaQuery query, SessionFactoryImplementor factory) {
    QueryEngine engine = factory.getQueryEngine();
    jpql(query, engine)
        .forEach(
            each -> QueryGuard.preview(engine.interpretHql(each, null).getSqmStatement(), factory));
  }

  /** The texts that Hibernate receives, without Spring Data's expressions and wildcards. */
  private static Stream<String> jpql(AbstractJpaQuery query, QueryEngine engine) {
    JpaQueryMethod method = query.getQueryMethod();
    if (get("getQuery", query) instanceof EntityQuery declared) {
      if (declared.isNative()) {
        return Stream.empty();
      }
      return method.isPageQuery() && get("getCountQuery", query) instanceof ParametrizedQuery count
          ? Stream.of(declared.getQueryString(), count.getQueryString())
          : Stream.of(declared.getQueryString());
    }
    return Stream.of(method.getNamedQueryName(), method.getNamedCountQueryName())
        .limit(method.isPageQuery() ? 2 : 1)
        .flatMap(
            name -> Stream.ofNullable(engine.getNamedObjectRepository().getSqmQueryMemento(name)))
        .map(each -> each.getHqlString());
  }

  /** Calls a public getter of a class that is not public. A named query of JPA has none. */
  private static @Nullable Object get(String getter, AbstractJpaQuery query) {
    Method method = ReflectionUtils.findMethod(query.getClass(), getter);
    if (method == null) {
      return null;
    }
    ReflectionUtils.makeAccessible(method);
    return ReflectionUtils.invokeMethod(method, query);
  }
}
