package dev.latchkey.datajdbc;

import dev.latchkey.fields.internal.mapping.DeclaredEncryption;
import dev.latchkey.fields.internal.mapping.MethodUses;
import dev.latchkey.fields.internal.mapping.SqlGuard;
import dev.latchkey.sql.internal.catalog.SqlName;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.data.jdbc.repository.query.Query;
import org.springframework.data.jdbc.repository.support.JdbcRepositoryFactoryBean;
import org.springframework.data.relational.core.mapping.AggregatePath;
import org.springframework.data.relational.core.mapping.RelationalMappingContext;
import org.springframework.data.relational.core.mapping.RelationalPersistentEntity;
import org.springframework.data.relational.core.sql.IdentifierProcessing;
import org.springframework.data.repository.core.RepositoryInformation;

/**
 * Lets {@link SqlGuard} judge each call of a method with a {@link Query}, and logs the methods
 * whose SQL uses an encrypted column. Such SQL is the documented way to work with a {@code
 * FieldCipher}, so it is not a problem of the application.
 */
final class SqlMethods implements BeanPostProcessor, SmartInitializingSingleton {

  private static final Logger logger = LoggerFactory.getLogger(SqlMethods.class);

  private static final Pattern TABLE_NAME = Pattern.compile("#\\{#(qualifiedT|t)ableName}");

  private final QueryNames names;
  private final List<RepositoryInformation> repositories = new CopyOnWriteArrayList<>();

  SqlMethods(QueryNames names) {
    this.names = names;
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof JdbcRepositoryFactoryBean<?, ?, ?> factory) {
      factory.addRepositoryFactoryCustomizer(
          each ->
              each.addRepositoryProxyPostProcessor(
                  (proxy, repository) -> {
                    repositories.add(repository);
                    SqlGuard.addTo(
                        proxy,
                        repository,
                        method -> sql(method, repository),
                        () -> columnsBeside(repository));
                  }));
    }
    return bean;
  }

  @Override
  public void afterSingletonsInstantiated() {
    for (RepositoryInformation repository : repositories) {
      List<Method> methods =
          repository.getQueryMethods().stream()
              .filter(it -> !sql(it, repository).isEmpty())
              .toList();
      if (!methods.isEmpty()) {
        List<SqlGuard.Column> columns = columnsBeside(repository);
        methods.forEach(each -> log(each, repository, columns));
      }
    }
  }

  /** A result that is not an object certainly has the ciphertext. */
  private void log(Method method, RepositoryInformation repository, List<SqlGuard.Column> columns) {
    Class<?> result = repository.getReturnedDomainClass(method);
    for (SqlGuard.Column column : columns) {
      MethodUses.describe(
              sql(method, repository).get(0), column, name -> BeanUtils.isSimpleProperty(result))
          .forEach(
              use ->
                  logger.warn(
                      "The repository method {}.{} {}. If the SQL is meant for ciphertexts, add the comment {} to it",
                      repository.getRepositoryInterface().getSimpleName(),
                      method.getName(),
                      use,
                      MethodUses.DELIBERATE));
    }
  }

  private List<String> sql(Method method, RepositoryInformation repository) {
    Query query = AnnotatedElementUtils.findMergedAnnotation(method, Query.class);
    if (query == null || query.value().isEmpty()) {
      return List.of();
    }
    Class<?> type = repository.getDomainType();
    return List.of(
        TABLE_NAME
            .matcher(query.value())
            .replaceAll(
                it ->
                    Matcher.quoteReplacement(
                        names
                            .contexts()
                            .of(type)
                            .map(context -> tableOf(context.getRequiredPersistentEntity(type)))
                            .orElse(it.group()))));
  }

  private static String tableOf(RelationalPersistentEntity<?> entity) {
    return entity.getQualifiedTableName().toSql(IdentifierProcessing.ANSI);
  }

  /** Returns the encrypted columns of all aggregates, since SQL can use any table. */
  private List<SqlGuard.Column> columnsBeside(RepositoryInformation repository) {
    List<SqlGuard.Column> columns = new ArrayList<>();
    for (RelationalMappingContext context :
        names.contexts().of(repository.getDomainType()).stream().toList()) {
      context.getPersistentEntities().stream()
          .filter(it -> it.hasIdProperty() || it.getType() == repository.getDomainType())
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
        SqlName.of(tableOf(EncryptedProperties.row(path).getRequiredLeafEntity())),
        path.getColumnInfo().name().getReference(),
        null);
  }
}
