package dev.latchkey.r2dbc;

import static io.r2dbc.spi.ConnectionFactoryOptions.DRIVER;
import static io.r2dbc.spi.ConnectionFactoryOptions.PROTOCOL;

import dev.latchkey.client.ReplacingSecretClient;
import dev.latchkey.client.RotatingCredentials;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.ConnectionFactoryOptions;
import io.r2dbc.spi.Wrapped;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.r2dbc.ConnectionFactoryDecorator;
import org.springframework.boot.r2dbc.OptionsCapableConnectionFactory;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcProperties;
import reactor.core.Disposable;

/**
 * Builds Spring Boot's connection factory again, since its pool has no hook for evicting
 * connections. From the outside in: the pool, if it had one; the decorators; the rotating factory.
 */
final class R2dbcSecretClient implements ReplacingSecretClient<ConnectionFactory> {

  private final BootOptions boot;
  private final ObjectProvider<R2dbcProperties> properties;
  private final ObjectProvider<ConnectionFactoryDecorator> decorators;

  R2dbcSecretClient(
      BootOptions boot,
      ObjectProvider<R2dbcProperties> properties,
      ObjectProvider<ConnectionFactoryDecorator> decorators) {
    this.boot = boot;
    this.properties = properties;
    this.decorators = decorators;
  }

  @Override
  public String prefix() {
    return boot.prefix();
  }

  @Override
  public Class<ConnectionFactory> type() {
    return ConnectionFactory.class;
  }

  @Override
  public boolean accepts(ConnectionFactory factory) {
    return boot.isCaptured();
  }

  @Override
  public ConnectionFactory replace(
      ConnectionFactory original, String bean, RotatingCredentials credentials) {
    if (!bean.equals(BootOptions.BEAN)) {
      return original;
    }
    ConnectionFactoryOptions options = boot.options(credentials);
    dispose(original);
    if ("pool".equals(options.getValue(DRIVER))) {
      return PoolSettings.of(options).pool(decorated(belowPool(options), credentials), credentials);
    }
    ConnectionFactory factory = decorated(options, credentials);
    // by name, since r2dbc-pool is optional
    return original.getClass().getName().equals("io.r2dbc.pool.ConnectionPool")
        ? PoolSettings.of(properties.getObject().getPool()).pool(factory, credentials)
        : factory;
  }

  private ConnectionFactory decorated(
      ConnectionFactoryOptions options, RotatingCredentials credentials) {
    ConnectionFactory factory =
        new OptionsCapableConnectionFactory(
            options, new RotatingConnectionFactory(options, credentials));
    for (ConnectionFactoryDecorator decorator : decorators.orderedStream().toList()) {
      factory = decorator.decorate(factory);
    }
    return factory;
  }

  /**
   * Returns the options of the driver below a pool. In {@code r2dbc:pool:postgresql://}, the
   * protocol begins with the driver.
   */
  private static ConnectionFactoryOptions belowPool(ConnectionFactoryOptions options) {
    String[] parts = options.getRequiredValue(PROTOCOL).toString().split(":", 2);
    return options
        .mutate()
        .option(DRIVER, parts[0])
        .option(PROTOCOL, parts.length == 2 ? parts[1] : "")
        .build();
  }

  /** The original pool is empty, but may hold a name in JMX. */
  private static void dispose(Object factory) {
    if (factory instanceof Disposable pool) {
      pool.dispose();
    } else if (factory instanceof Wrapped<?> wrapper) {
      dispose(wrapper.unwrap());
    }
  }
}
