package dev.latchkey.jpa.query.internal;

import dev.latchkey.jpa.search.internal.Findings;
import dev.latchkey.jpa.search.internal.Rewrite;
import org.hibernate.engine.spi.LoadQueryInfluencers;
import org.hibernate.query.spi.QueryOptions;
import org.hibernate.query.spi.QueryParameterBindings;
import org.hibernate.query.sqm.internal.DomainParameterXref;
import org.hibernate.query.sqm.sql.BaseSqmToSqlAstConverter;
import org.hibernate.query.sqm.sql.SqmTranslation;
import org.hibernate.query.sqm.sql.SqmTranslator;
import org.hibernate.query.sqm.sql.StandardSqmTranslatorFactory;
import org.hibernate.query.sqm.tree.SqmDmlStatement;
import org.hibernate.query.sqm.tree.SqmStatement;
import org.hibernate.query.sqm.tree.select.SqmSelectStatement;
import org.hibernate.sql.ast.spi.SqlAstCreationContext;
import org.hibernate.sql.ast.tree.MutationStatement;
import org.hibernate.sql.ast.tree.Statement;
import org.hibernate.sql.ast.tree.select.SelectStatement;

/**
 * Checks each query with a {@link QueryGuard} before Hibernate translates it into SQL, and rewrites
 * the queries that search or assign encrypted attributes.
 */
public final class GuardedTranslatorFactory extends StandardSqmTranslatorFactory {

  @Override
  public SqmTranslator<SelectStatement> createSelectTranslator(
      SqmSelectStatement<?> query,
      QueryOptions options,
      DomainParameterXref parameters,
      QueryParameterBindings bindings,
      LoadQueryInfluencers influencers,
      SqlAstCreationContext context,
      boolean deduplicateSelectionItems) {
    Findings findings = QueryGuard.check(query, influencers.getSessionFactory());
    return findings.isEmpty()
        ? super.createSelectTranslator(
            query, options, parameters, bindings, influencers, context, deduplicateSelectionItems)
        : rewriting(
            findings,
            query,
            options,
            parameters,
            bindings,
            influencers,
            context,
            deduplicateSelectionItems);
  }

  @Override
  public SqmTranslator<? extends MutationStatement> createMutationTranslator(
      SqmDmlStatement<?> statement,
      QueryOptions options,
      DomainParameterXref parameters,
      QueryParameterBindings bindings,
      LoadQueryInfluencers influencers,
      SqlAstCreationContext context) {
    Findings findings = QueryGuard.check(statement, influencers.getSessionFactory());
    return findings.isEmpty()
        ? super.createMutationTranslator(
            statement, options, parameters, bindings, influencers, context)
        : rewriting(
            findings, statement, options, parameters, bindings, influencers, context, false);
  }

  private static <T extends Statement> SqmTranslator<T> rewriting(
      Findings findings,
      SqmStatement<?> statement,
      QueryOptions options,
      DomainParameterXref parameters,
      QueryParameterBindings bindings,
      LoadQueryInfluencers influencers,
      SqlAstCreationContext context,
      boolean deduplicates) {
    Rewrite rewrite = new Rewrite(findings, parameters, bindings);
    return new BaseSqmToSqlAstConverter<T>(
        context,
        rewrite.apply(statement),
        options,
        influencers,
        parameters,
        bindings,
        deduplicates) {
      @Override
      public SqmTranslation<T> translate() {
        SqmTranslation<T> translation = super.translate();
        rewrite.complete(translation.getSqmParameterMappingModelTypeResolutions());
        return translation;
      }
    };
  }
}
