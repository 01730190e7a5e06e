package dev.latchkey.jpa.query.internal;

import static java.util.Objects.requireNonNull;

import dev.latchkey.jpa.internal.EncryptedAttributes;
import java.util.List;
import java.util.Set;
import org.hibernate.cache.internal.EnabledCaching;
import org.hibernate.cache.internal.NoCachingRegionFactory;
import org.hibernate.cache.spi.CacheImplementor;
import org.hibernate.cache.spi.QueryKey;
import org.hibernate.cache.spi.QueryResultsCache;
import org.hibernate.cache.spi.QueryResultsRegion;
import org.hibernate.cache.spi.RegionFactory;
import org.hibernate.engine.spi.CacheInitiator;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.service.spi.SessionFactoryServiceContributor;
import org.hibernate.service.spi.SessionFactoryServiceInitiatorContext;
import org.hibernate.service.spi.SessionFactoryServiceRegistryBuilder;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;

/**
 * Keeps queries that use encrypted columns out of the query cache, and leaves all others in it. The
 * key of such a query would contain the searched plaintext, and its result would contain
 * ciphertexts for longer than their key decrypts.
 */
public final class UncachedQueries implements SessionFactoryServiceContributor {

  @Override
  public void contribute(SessionFactoryServiceRegistryBuilder services) {
    services.addInitiator(
        new CacheInitiator() {
          @Override
          public CacheImplementor initiateService(SessionFactoryServiceInitiatorContext context) {
            boolean cachesQueries =
                context.getSessionFactoryOptions().isQueryCacheEnabled()
                    && !(context.getServiceRegistry().getService(RegionFactory.class)
                        instanceof NoCachingRegionFactory);
            return cachesQueries
                ? new Caching(context.getSessionFactory())
                : super.initiateService(context);
          }
        });
  }

  @SuppressWarnings("serial") // Hibernate does not serialize services
  private static final class Caching extends EnabledCaching {

    private final SessionFactoryImplementor factory;

    Caching(SessionFactoryImplementor factory) {
      super(factory);
      this.factory = factory;
    }

    @Override
    public @Nullable QueryResultsCache getQueryResultsCache(@Nullable String region) {
      QueryResultsCache cache = super.getQueryResultsCache(region);
      EncryptedAttributes attributes = EncryptedAttributes.of(factory);
      return cache == null || attributes == null ? cache : new Selective(cache, attributes);
    }
  }

  private record Selective(QueryResultsCache cache, EncryptedAttributes attributes)
      implements QueryResultsCache {

    /** The key does not show its SQL, and nothing else that a cache gets describes the query. */
    private boolean isCacheable(QueryKey key) {
      Object sql = new DirectFieldAccessor(key).getPropertyValue("sqlQueryString");
      return !attributes.names().mayBeUsedBy((String) requireNonNull(sql));
    }

    @Override
    public boolean put(QueryKey key, List<?> result, SharedSessionContractImplementor session) {
      return isCacheable(key) && cache.put(key, result, session);
    }

    @Override
    public @Nullable List<?> get(
        QueryKey key, Set<String> spaces, SharedSessionContractImplementor session) {
      return isCacheable(key) ? cache.get(key, spaces, session) : null;
    }

    @Override
    public @Nullable List<?> get(
        QueryKey key, String[] spaces, SharedSessionContractImplementor session) {
      return isCacheable(key) ? cache.get(key, spaces, session) : null;
    }

    @Override
    public QueryResultsRegion getRegion() {
      return cache.getRegion();
    }

    @Override
    public void clear() {
      cache.clear();
    }

    @Override
    public void destroy() {
      cache.destroy();
    }
  }
}
