package dev.latchkey.datajdbc;

import static java.util.Objects.requireNonNull;

import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.write.ReadBack;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.data.jdbc.core.convert.DataAccessStrategy;
import org.springframework.data.jdbc.core.convert.JdbcConverter;
import org.springframework.data.relational.core.sql.IdentifierProcessing;
import org.springframework.data.relational.core.sql.SqlIdentifier;
import org.springframework.jdbc.core.SqlTypeValue;
import org.springframework.jdbc.core.StatementCreatorUtils;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Notes the rows of aggregates that need a {@link ReadBack}. */
final class WrittenRows implements BeanPostProcessor {

  private static final Set<String> WRITES =
      Set.of("insert", "update", "updateWithVersion", "upsert");

  private final EncryptedDatabases databases;
  private final List<JdbcConverter> converters = new CopyOnWriteArrayList<>();
  private final PendingReadBacks pending = new PendingReadBacks();

  WrittenRows(EncryptedDatabases databases) {
    this.databases = databases;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean instanceof JdbcConverter converter) {
      converters.add(converter);
    }
    if (bean instanceof ConfigurableTransactionManager transactions) {
      transactions.addListener(pending);
    }
    if (!(bean instanceof DataAccessStrategy strategy)) {
      return bean;
    }
    ProxyFactory proxy = new ProxyFactory(bean);
    proxy.addAdvice(
        (MethodInterceptor)
            call ->
                WRITES.contains(call.getMethod().getName())
                    ? write(call, strategy)
                    : call.proceed());
    return proxy.getProxy();
  }

  /**
   * Performs a write. Outside of a transaction, it starts a transaction, so that the write can be
   * rolled back.
   */
  private @Nullable Object write(MethodInvocation call, DataAccessStrategy strategy)
      throws Throwable {
    Class<?> type = (Class<?>) requireNonNull(call.getArguments()[1]);
    JdbcConverter converter =
        converters.stream()
            .filter(each -> each.getMappingContext().hasPersistentEntityFor(type))
            .findFirst()
            .orElse(null);
    if (converter == null) {
      return call.proceed();
    }
    RowKeys rows =
        new RowKeys(converter, converter.getMappingContext().getRequiredPersistentEntity(type));
    EncryptedTables tables = databases.known(strategy);
    if (TransactionSynchronizationManager.isActualTransactionActive()
        || tables == null
        || tables.toReadBack(rows.table()).isEmpty()) {
      return writeAndReadBack(call, strategy, rows);
    }
    PlatformTransactionManager transactions = new DataSourceTransactionManager(tables.database());
    TransactionStatus transaction = transactions.getTransaction(null);
    Object result;
    try {
      result = writeAndReadBack(call, strategy, rows);
    } catch (Throwable ex) {
      transactions.rollback(transaction);
      throw ex;
    }
    transactions.commit(transaction);
    return result;
  }

  private @Nullable Object writeAndReadBack(
      MethodInvocation call, DataAccessStrategy strategy, RowKeys rows) throws Throwable {
    Object result = call.proceed();
    EncryptedTables tables = databases.known(strategy); // the write may have added columns
    List<AttributeColumn> columns = tables == null ? List.of() : tables.toReadBack(rows.table());
    if (columns.isEmpty()) {
      return result;
    }
    boolean isInsert = call.getMethod().getName().equals("insert");
    PendingReadBacks.add(
        strategy.getJdbcOperations().getJdbcOperations(),
        written -> {
          for (Map<SqlIdentifier, @Nullable Object> key :
              rows.of(call.getArguments(), isInsert ? result : null)) {
            columns.forEach(column -> written.add(column, key(key, strategy), !isInsert));
          }
        });
    return result;
  }

  private static ReadBack.Key key(
      Map<SqlIdentifier, @Nullable Object> key, DataAccessStrategy strategy) {
    IdentifierProcessing names = strategy.getDialect().getIdentifierProcessing();
    return new ReadBack.Key(
        key.keySet().stream().map(it -> it.toSql(names)).toList(),
        new ArrayList<@Nullable Object>(key.values()),
        (query, position, part, value) ->
            StatementCreatorUtils.setParameterValue(
                query, position, SqlTypeValue.TYPE_UNKNOWN, value));
  }
}
