package dev.latchkey.jpa.internal;

import dev.latchkey.reencryption.internal.TenantDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.hibernate.StatelessSession;
import org.hibernate.StatelessSessionBuilder;
import org.hibernate.boot.spi.SessionFactoryOptions;
import org.hibernate.engine.jdbc.connections.spi.ConnectionProvider;
import org.hibernate.engine.jdbc.connections.spi.JdbcConnectionAccess;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.type.descriptor.java.JavaType;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.jdbc.datasource.AbstractDataSource;

/** The connections of a session factory that has no data source, or one for each tenant. */
class FactoryDataSource extends AbstractDataSource {

  final SessionFactoryImplementor factory;

  private FactoryDataSource(SessionFactoryImplementor factory) {
    this.factory = factory;
  }

  /** The application's own data source if there is one, since it may route. */
  static DataSource of(SessionFactoryImplementor factory) {
    if (isPerTenant(factory)) {
      return new OfTenants(factory);
    }
    ConnectionProvider provider = factory.getServiceRegistry().getService(ConnectionProvider.class);
    return provider != null && provider.isUnwrappableAs(DataSource.class)
        ? provider.unwrap(DataSource.class)
        : new FactoryDataSource(factory);
  }

  /** Whether each tenant has a database, a schema or a user of its own. */
  static boolean isPerTenant(SessionFactoryImplementor factory) {
    SessionFactoryOptions options = factory.getSessionFactoryOptions();
    return options.isMultiTenancyEnabled()
        || options.getTenantSchemaMapper() != null
        || options.getTenantCredentialsMapper() != null;
  }

  @Override
  public Connection getConnection() throws SQLException {
    JdbcConnectionAccess access = factory.getJdbcServices().getBootstrapJdbcConnectionAccess();
    Connection connection = access.obtainConnection();
    return releasing(connection, () -> access.releaseConnection(connection));
  }

  @Override
  public Connection getConnection(String username, String password) throws SQLException {
    throw new SQLFeatureNotSupportedException("Hibernate chooses the user");
  }

  private interface Release {
    void run() throws SQLException;
  }

  /** A connection that is returned to Hibernate when it is closed. */
  private static Connection releasing(Connection connection, Release release) {
    ProxyFactory proxy = new ProxyFactory();
    proxy.setInterfaces(Connection.class);
    proxy.setTarget(connection);
    proxy.addAdvice(
        (MethodInterceptor)
            call -> {
              if (!call.getMethod().getName().equals("close")) {
                return call.proceed();
              }
              release.run();
              return null;
            });
    return (Connection) proxy.getProxy(FactoryDataSource.class.getClassLoader());
  }

  /** Asks a session of the tenant, which knows its database, its schema and its user. */
  private static final class OfTenants extends FactoryDataSource implements TenantDataSource {

    OfTenants(SessionFactoryImplementor factory) {
      super(factory);
    }

    @Override
    public Connection getConnection(String tenant) throws SQLException {
      JavaType<Object> type = factory.getTenantIdentifierJavaType();
      Object id = type.getJavaTypeClass().isInstance(tenant) ? tenant : type.fromString(tenant);
      try {
        return connectionOf(factory.withStatelessOptions().tenantIdentifier(id));
      } catch (RuntimeException ex) {
        throw new SQLException("No connection for tenant " + tenant, "08001", ex);
      }
    }

    /** Counts run outside of requests, where a resolver returns its default. */
    @Override
    public @Nullable DataSource ofDefaultTenant() {
      if (factory.getCurrentTenantIdentifierResolver() == null) {
        return null;
      }
      return new FactoryDataSource(factory) {
        @Override
        public Connection getConnection() {
          return connectionOf(factory.withStatelessOptions());
        }
      };
    }

    private static Connection connectionOf(StatelessSessionBuilder builder) {
      StatelessSession session = builder.openStatelessSession();
      try {
        return releasing(
            Sessions.connection((SharedSessionContractImplementor) session), session::close);
      } catch (RuntimeException ex) {
        session.close();
        throw ex;
      }
    }
  }
}
