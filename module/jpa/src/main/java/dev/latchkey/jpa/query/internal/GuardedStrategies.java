package dev.latchkey.jpa.query.internal;

import dev.latchkey.fields.internal.EncryptedTypes;
import dev.latchkey.jpa.search.internal.Findings;
import dev.latchkey.jpa.search.internal.Rewrite;
import java.util.function.Function;
import org.hibernate.boot.registry.StandardServiceRegistryBuilder;
import org.hibernate.engine.jdbc.connections.spi.JdbcConnectionAccess;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.metamodel.mapping.EntityMappingType;
import org.hibernate.metamodel.mapping.internal.MappingModelCreationProcess;
import org.hibernate.query.spi.DomainQueryExecutionContext;
import org.hibernate.query.sqm.internal.DomainParameterXref;
import org.hibernate.query.sqm.mutation.internal.SqmMultiTableMutationStrategyProviderStandard;
import org.hibernate.query.sqm.mutation.spi.MultiTableHandlerBuildResult;
import org.hibernate.query.sqm.mutation.spi.SqmMultiTableInsertStrategy;
import org.hibernate.query.sqm.mutation.spi.SqmMultiTableMutationStrategy;
import org.hibernate.query.sqm.mutation.spi.SqmMultiTableMutationStrategyProvider;
import org.hibernate.query.sqm.tree.SqmDeleteOrUpdateStatement;
import org.hibernate.query.sqm.tree.SqmStatement;
import org.hibernate.query.sqm.tree.insert.SqmInsertStatement;
import org.hibernate.service.spi.ServiceContributor;

/**
 * Checks and rewrites a bulk statement before a strategy splits it into statements for several
 * tables. Hibernate passes every other one to {@link GuardedTranslatorFactory}.
 */
public final class GuardedStrategies implements ServiceContributor {

  @Override
  public void contribute(StandardServiceRegistryBuilder services) {
    if (services.getSettings().containsKey(EncryptedTypes.SETTING)) {
      services.addService(SqmMultiTableMutationStrategyProvider.class, new Provider());
    }
  }

  private static <S extends SqmStatement<?>> MultiTableHandlerBuildResult build(
      S statement,
      DomainParameterXref parameters,
      DomainQueryExecutionContext context,
      Function<S, MultiTableHandlerBuildResult> strategy) {
    Findings findings = QueryGuard.check(statement, context.getSession().getFactory());
    if (findings.isEmpty()) {
      return strategy.apply(statement);
    }
    Rewrite rewrite = new Rewrite(findings, parameters, context.getQueryParameterBindings());
    return rewrite.complete(strategy.apply(rewrite.apply(statement)));
  }

  @SuppressWarnings("serial") // Hibernate does not serialize services
  private static final class Provider extends SqmMultiTableMutationStrategyProviderStandard {

    @Override
    public SqmMultiTableMutationStrategy createMutationStrategy(
        EntityMappingType entity, MappingModelCreationProcess process) {
      return new Mutations(super.createMutationStrategy(entity, process));
    }

    @Override
    public SqmMultiTableInsertStrategy createInsertStrategy(
        EntityMappingType entity, MappingModelCreationProcess process) {
      return new Inserts(super.createInsertStrategy(entity, process));
    }
  }

  private record Mutations(SqmMultiTableMutationStrategy strategy)
      implements SqmMultiTableMutationStrategy {

    @Override
    public MultiTableHandlerBuildResult buildHandler(
        SqmDeleteOrUpdateStatement<?> statement,
        DomainParameterXref parameters,
        DomainQueryExecutionContext context) {
      return build(
          statement, parameters, context, each -> strategy.buildHandler(each, parameters, context));
    }

    @Override
    public void prepare(MappingModelCreationProcess process) {
      strategy.prepare(process);
    }

    @Override
    public void release(SessionFactoryImplementor factory, JdbcConnectionAccess connections) {
      strategy.release(factory, connections);
    }
  }

  private record Inserts(SqmMultiTableInsertStrategy strategy)
      implements SqmMultiTableInsertStrategy {

    @Override
    public MultiTableHandlerBuildResult buildHandler(
        SqmInsertStatement<?> statement,
        DomainParameterXref parameters,
        DomainQueryExecutionContext context) {
      return build(
          statement, parameters, context, each -> strategy.buildHandler(each, parameters, context));
    }

    @Override
    public void prepare(MappingModelCreationProcess process) {
      strategy.prepare(process);
    }

    @Override
    public void release(SessionFactoryImplementor factory, JdbcConnectionAccess connections) {
      strategy.release(factory, connections);
    }
  }
}
