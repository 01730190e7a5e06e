package dev.latchkey.datajdbc;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.watch.EncryptedColumns;
import dev.latchkey.reencryption.Reencryption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.data.jdbc.core.JdbcAggregateOperations;
import org.springframework.data.jdbc.core.convert.DataAccessStrategy;
import org.springframework.data.jdbc.repository.support.JdbcRepositoryFactoryBean;
import org.springframework.data.relational.core.mapping.RelationalMappingContext;
import org.springframework.jdbc.support.JdbcAccessor;

/** The databases to which Spring Data JDBC writes, each with its encrypted columns. */
final class EncryptedDatabases {

  private final ListableBeanFactory beans;
  private final EncryptedProperties properties;
  private final EncryptedColumns columns;
  private final Map<DataSource, EncryptedTables> databases = new ConcurrentHashMap<>();

  EncryptedDatabases(ListableBeanFactory beans, EncryptedProperties properties) {
    this.beans = beans;
    this.properties = properties;
    this.columns = new EncryptedColumns(beans);
  }

  /** The tables to which a strategy writes. */
  EncryptedTables of(DataAccessStrategy strategy) {
    DataSource database = database(strategy);
    if (database == null) {
      throw new LatchkeyException(
          "Encrypted aggregates cannot be counted: their DataAccessStrategy has no DataSource",
          "Create it with a JdbcTemplate.");
    }
    return databases.computeIfAbsent(
        database, it -> new EncryptedTables(it, strategy.getDialect(), properties, columns.in(it)));
  }

  /** Returns the encrypted tables of a strategy's database, if any are known. */
  @Nullable EncryptedTables known(DataAccessStrategy strategy) {
    DataSource database = database(strategy);
    return database == null ? null : databases.get(database);
  }

  private static @Nullable DataSource database(DataAccessStrategy strategy) {
    return strategy.getJdbcOperations().getJdbcOperations() instanceof JdbcAccessor template
        ? template.getDataSource()
        : null;
  }

  /** Creates the jobs that re-encrypt the columns of all aggregates that are known at startup. */
  List<Reencryption<?>> reencryptions() {
    addAll();
    return columns.reencryptions();
  }

  /** Compares the encrypted columns with their databases, once the tables exist. */
  void check() {
    addAll();
    columns.check();
  }

  private void addAll() {
    Set<Class<?>> withRepository = new HashSet<>();
    for (JdbcRepositoryFactoryBean<?, ?, ?> each :
        beans
            .getBeansOfType(
                JdbcRepositoryFactoryBean.class,
                /* includeNonSingletons= */ false,
                /* allowEagerInit= */ false)
            .values()) {
      withRepository.add(each.getRepositoryInformation().getDomainType());
    }
    Set<RelationalMappingContext> encrypting = new HashSet<>();
    Map<RelationalMappingContext, String> plain = new HashMap<>();
    beans
        .getBeansOfType(
            JdbcAggregateOperations.class,
            /* includeNonSingletons= */ false,
            /* allowEagerInit= */ true)
        .forEach(
            (name, template) -> {
              RelationalMappingContext context = template.getConverter().getMappingContext();
              if (EncryptingConverter.encrypts(template.getConverter())) {
                encrypting.add(context);
                EncryptedTables tables = of(template.getDataAccessStrategy());
                columns.addPlain(tables.database(), tables.addAll(context, withRepository));
              } else {
                plain.put(context, name);
              }
            });
    plain.keySet().removeAll(encrypting); // only a call shows which template an aggregate uses
    plain.forEach(PlainTemplates::requireNoEncryptedAggregate);
  }
}
