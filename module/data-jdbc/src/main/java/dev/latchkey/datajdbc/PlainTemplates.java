package dev.latchkey.datajdbc;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.value.AnnotatedMembers;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.ResolvableType;
import org.springframework.data.jdbc.core.JdbcAggregateOperations;
import org.springframework.data.relational.core.mapping.RelationalMappingContext;

/**
 * Keeps encrypted aggregates from a template whose converter is not a bean. Latchkey cannot reach
 * that converter, so it would write plaintext and return ciphertexts.
 */
final class PlainTemplates implements BeanPostProcessor {

  private final Map<Class<?>, Optional<Member>> annotated = new ConcurrentHashMap<>();

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (!(bean instanceof JdbcAggregateOperations template)
        || EncryptingConverter.encrypts(template.getConverter())) {
      return bean;
    }
    ProxyFactory proxy = new ProxyFactory(bean);
    proxy.setProxyTargetClass(!Modifier.isFinal(bean.getClass().getModifiers()));
    proxy.addAdvice(
        (MethodInterceptor)
            call -> {
              for (Object argument : call.getArguments()) {
                check(argument, name);
              }
              return call.proceed();
            });
    return proxy.getProxy();
  }

  /**
   * @param argument aggregates, one of them, its class, or anything else
   */
  private void check(@Nullable Object argument, String template) {
    if (argument instanceof Collection<?> all) {
      all.forEach(each -> check(each, template));
    } else if (argument != null) {
      annotated
          .computeIfAbsent(
              argument instanceof Class<?> type ? type : argument.getClass(),
              type -> AnnotatedMembers.within(ResolvableType.forClass(type)))
          .ifPresent(member -> refuse(member, template));
    }
  }

  /** Refuses encrypted aggregates in a mapping context that no other template uses. */
  static void requireNoEncryptedAggregate(RelationalMappingContext context, String template) {
    context.getPersistentEntities().stream()
        .flatMap(entity -> AnnotatedMembers.of(entity.getType()).stream())
        .forEach(member -> refuse(member, template));
  }

  private static void refuse(Member member, String template) {
    throw new LatchkeyException(
        "%s cannot be encrypted: the JdbcConverter of '%s' is not a bean"
            .formatted(AnnotatedMembers.name(member), template),
        "Declare its JdbcConverter and its DataAccessStrategy as beans, on which no"
            + " BeanPostProcessor depends.");
  }
}
