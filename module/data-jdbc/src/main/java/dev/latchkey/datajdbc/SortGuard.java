package dev.latchkey.datajdbc;

import dev.latchkey.LatchkeyException;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Sort;
import org.springframework.data.jdbc.core.convert.DataAccessStrategy;
import org.springframework.data.jdbc.repository.query.PartTreeJdbcQuery;
import org.springframework.data.jdbc.repository.support.JdbcRepositoryFactoryBean;
import org.springframework.data.relational.core.query.Query;
import org.springframework.data.repository.core.support.QueryCreationListener;
import org.springframework.data.repository.core.support.RepositoryFactorySupport;
import org.springframework.data.repository.query.parser.PartTree;

/** Refuses to sort by encrypted attributes: the database would compare ciphertexts. */
final class SortGuard implements BeanPostProcessor {

  private final QueryNames names;

  SortGuard(QueryNames names) {
    this.names = names;
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof JdbcRepositoryFactoryBean<?, ?, ?> repositories) {
      repositories.addRepositoryFactoryCustomizer(this::guard);
    }
    return bean;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (!(bean instanceof DataAccessStrategy)) {
      return bean;
    }
    ProxyFactory proxy = new ProxyFactory(bean);
    proxy.addAdvice((MethodInterceptor) call -> check(call, entity(call)));
    return proxy.getProxy();
  }

  /** Queries of repositories that follow from the names of methods do not use the strategy. */
  private void guard(RepositoryFactorySupport repositories) {
    repositories.addRepositoryProxyPostProcessor(
        (proxy, repository) ->
            proxy.addAdvice((MethodInterceptor) call -> check(call, repository.getDomainType())));
    repositories.addQueryCreationListener(
        new QueryCreationListener<PartTreeJdbcQuery>() {
          @Override
          public void onCreation(PartTreeJdbcQuery query) {
            Class<?> entity =
                query.getQueryMethod().getResultProcessor().getReturnedType().getDomainType();
            check(new PartTree(query.getQueryMethod().getName(), entity).getSort(), entity);
          }
        });
  }

  private static @Nullable Class<?> entity(MethodInvocation call) {
    return Stream.of(call.getArguments())
        .filter(Class.class::isInstance)
        .map(type -> (Class<?>) type)
        .findFirst()
        .orElse(null);
  }

  private @Nullable Object check(MethodInvocation call, @Nullable Class<?> entity)
      throws Throwable {
    for (Object argument : call.getArguments()) {
      switch (argument) {
        case Sort sort -> check(sort, entity);
        case Pageable page -> check(page.getSort(), entity);
        case Query query -> check(query.getSort(), entity);
        case null, default -> {}
      }
    }
    return call.proceed();
  }

  private void check(Sort sort, @Nullable Class<?> type) {
    if (type == null) {
      return;
    }
    sort.stream()
        .flatMap(order -> names.encrypted(order.getProperty(), type).stream())
        .findFirst()
        .ifPresent(
            attribute -> {
              throw new LatchkeyException(
                  "%s is encrypted: queries cannot sort by it".formatted(attribute),
                  "Sort the result in the application.");
            });
  }
}
