package dev.latchkey.jpa.query.internal;

import dev.latchkey.fields.internal.EncryptedTypes;
import java.util.ArrayList;
import java.util.List;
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
import org.hibernate.query.sqm.tree.insert.SqmInsertStatement;
import org.hibernate.service.spi.ServiceContributor;

/**
 * Checks a bulk statement with a {@link QueryGuard} before a strategy splits it into statements for
 * several tables. Hibernate passes every other one to {@link GuardedTranslatorFactory}.
 */
public final class GuardedStrategies implements ServiceContributor {

  @Override
  public void contribute(StandardServiceRegistryBuilder services) {
    if (services.getSettings().containsKey(EncryptedTypes.SETTING)) {
      services.addService(SqmMultiTableMutationStrategyProvider.class, new Provider());
    }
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
      List<String> assigned = new ArrayList<>();
      statement.accept(new QueryGuard(context.getSession().getFactory(), assigned));
      MultiTableHandlerBuildResult built = strategy.buildHandler(statement, parameters, context);
      return assigned.isEmpty()
          ? built
          : new MultiTableHandlerBuildResult(
              new AssignedParameters(
                  built.multiTableHandler(), statement.getTarget().getEntityName(), assigned),
              built.firstJdbcParameterBindings());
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
      statement.accept(new QueryGuard(context.getSession().getFactory()));
      return strategy.buildHandler(statement, parameters, context);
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
