package dev.latchkey.datajdbc;

import static java.util.Objects.requireNonNull;

import dev.latchkey.fields.internal.mapping.DeclaredEncryption;
import dev.latchkey.fields.internal.mapping.NativeSql;
import dev.latchkey.fields.internal.mapping.SqlGuard;
import dev.latchkey.sql.internal.catalog.SqlName;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.MethodBeforeAdvice;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.data.jdbc.repository.query.StringBasedJdbcQuery;
import org.springframework.data.jdbc.repository.support.JdbcRepositoryFactoryBean;
import org.springframework.data.relational.core.mapping.AggregatePath;
import org.springframework.data.relational.core.mapping.RelationalMappingContext;
import org.springframework.data.relational.core.sql.IdentifierProcessing;
import org.springframework.data.repository.core.support.AbstractRepositoryMetadata;
import org.springframework.data.repository.core.support.QueryCreationListener;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcOperations;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;
import org.springframework.util.function.ThrowingFunction;

/**
 * Lets {@link SqlGuard} check each call of a method with SQL, from a {@code @Query} or a named
 * query, and logs the methods whose SQL uses an encrypted column. Such SQL is the documented way to
 * work with a {@code FieldCipher}, so it is not a problem of the application.
 */
final class SqlMethods implements BeanPostProcessor, SmartInitializingSingleton {

  private static final Logger logger = LoggerFactory.getLogger(SqlMethods.class);

  private final QueryNames names;
  private final List<Declared> methods = new CopyOnWriteArrayList<>();

  private record Declared(String name, String sql, Class<?> result, Class<?> entity) {}

  SqlMethods(QueryNames names) {
    this.names = names;
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof JdbcRepositoryFactoryBean<?, ?, ?> factory) {
      factory.addRepositoryFactoryCustomizer(
          each -> each.addQueryCreationListener(new Guarding(factory.getObjectType())));
    }
    return bean;
  }

  /** Only the private template of a query sees the SQL and the values that Spring Data sends. */
  private final class Guarding implements QueryCreationListener<StringBasedJdbcQuery> {

    private final Class<?> repository;
    private final Class<?> entity;
    private final SqlGuard guard;

    Guarding(Class<?> repository) {
      Class<?> domain = AbstractRepositoryMetadata.getMetadata(repository).getDomainType();
      this.repository = repository;
      this.entity = domain;
      this.guard = new SqlGuard(() -> columnsBeside(domain), names.properties()::acceptsSeeds);
    }

    @Override
    public void onCreation(StringBasedJdbcQuery query) {
      DirectFieldAccessor fields = new DirectFieldAccessor(query);
      String name = repository.getSimpleName() + "." + query.getQueryMethod().getName();
      String declared = (String) requireNonNull(fields.getPropertyValue("query"));
      methods.add(
          new Declared(name, declared, query.getQueryMethod().getReturnedObjectType(), entity));
      var template =
          (NamedParameterJdbcOperations) requireNonNull(fields.getPropertyValue("operations"));
      String subject = "the SQL of " + name;
      MethodBeforeAdvice check =
          (_, arguments, _) -> {
            if (arguments.length > 1
                && arguments[0] instanceof String sql
                && arguments[1] instanceof SqlParameterSource values) {
              guard.check(sql, subject, new Call(template, values));
            }
          };
      ProxyFactory proxy = new ProxyFactory(template);
      proxy.addAdvice(check);
      fields.setPropertyValue("operations", proxy.getProxy());
    }
  }

  private record Call(NamedParameterJdbcOperations template, SqlParameterSource values)
      implements SqlGuard.Call {

    @Override
    public @Nullable Object valueOf(String name, int position) {
      return values.hasValue(name) ? values.getValue(name) : null;
    }

    @Override
    public boolean isDeclared() {
      return true;
    }

    @Override
    public <T> T ask(ThrowingFunction<Connection, T> question) {
      return requireNonNull(
          template.getJdbcOperations().execute((ConnectionCallback<T>) question::apply));
    }
  }

  /** A result that is not an object certainly has the ciphertext. */
  @Override
  public void afterSingletonsInstantiated() {
    Map<Class<?>, List<SqlGuard.Column>> columns = new HashMap<>();
    for (Declared method : methods) {
      NativeSql sql = NativeSql.of(method.sql);
      for (SqlGuard.Column column : columns.computeIfAbsent(method.entity, this::columnsBeside)) {
        column
            .useIn(sql, _ -> BeanUtils.isSimpleProperty(method.result))
            .ifPresent(
                use ->
                    logger.warn(
                        "The repository method {} {}. If the SQL is meant for ciphertexts, add the comment {} to it",
                        method.name,
                        use.of(column.declared().attribute()),
                        NativeSql.DELIBERATE));
      }
    }
  }

  /** Returns the encrypted columns of all aggregates, since SQL can use any table. */
  private List<SqlGuard.Column> columnsBeside(Class<?> entity) {
    List<SqlGuard.Column> columns = new ArrayList<>();
    for (RelationalMappingContext context : names.contexts().of(entity).stream().toList()) {
      context.getPersistentEntities().stream()
          .filter(it -> it.hasIdProperty() || it.getType() == entity)
          .forEach(
              root ->
                  names
                      .properties()
                      .inTables(context.getAggregatePath(root))
                      .forEach((path, declared) -> columns.add(column(path, declared))));
    }
    return columns;
  }

  private static SqlGuard.Column column(AggregatePath path, DeclaredEncryption declared) {
    return new SqlGuard.Column(
        declared,
        SqlName.of(
            EncryptedProperties.row(path)
                .getRequiredLeafEntity()
                .getQualifiedTableName()
                .toSql(IdentifierProcessing.ANSI)),
        path.getColumnInfo().name().getReference(),
        null);
  }
}
