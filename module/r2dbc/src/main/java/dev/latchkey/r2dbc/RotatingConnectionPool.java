package dev.latchkey.r2dbc;

import dev.latchkey.client.RotatingCredentials;
import io.r2dbc.pool.ConnectionPool;
import io.r2dbc.pool.ConnectionPoolConfiguration;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactory;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import reactor.core.publisher.Mono;
import reactor.pool.Pool;
import reactor.pool.PoolBuilder;
import reactor.pool.PooledRefMetadata;

/**
 * An R2DBC pool that replaces its connections after the credentials have rotated. Once a login with
 * the new credentials has succeeded, the pool closes its old idle connections immediately, and the
 * other old connections when they are returned. The pool's limits for idle time and lifetime still
 * apply.
 *
 * @since 0.1
 */
public final class RotatingConnectionPool extends ConnectionPool implements DisposableBean {

  private static final Logger logger = LoggerFactory.getLogger(RotatingConnectionPool.class);

  private RotatingConnectionPool(ConnectionPoolConfiguration configuration) {
    super(configuration);
  }

  /**
   * Creates a pool. Opens no connection.
   *
   * @param factory a {@link RotatingConnectionFactory} with the same credentials, or a decorator of
   *     one
   * @param settings configures the pool's sizes and limits; Latchkey sets the connection factory
   *     and the customizer
   */
  public static RotatingConnectionPool of(
      ConnectionFactory factory,
      RotatingCredentials credentials,
      Consumer<ConnectionPoolConfiguration.Builder> settings) {
    PooledSessions sessions = new PooledSessions(factory, credentials);
    ConnectionPoolConfiguration.Builder builder = ConnectionPoolConfiguration.builder();
    settings.accept(builder);
    builder.connectionFactory(sessions).customizer(pool -> evictOutdated(pool, sessions));
    RotatingConnectionPool pool = new RotatingConnectionPool(builder.build());
    credentials
        .secret()
        .onRotation(
            value ->
                sessions
                    .awaitNewLogin(pool::hasConnections)
                    .doOnTerminate(pool::retireIdle)
                    .subscribe());
    return pool;
  }

  /**
   * Lets a pool evict outdated connections. A builder has only one eviction predicate, and only a
   * pool exposes the predicate with its limits.
   */
  private static void evictOutdated(PoolBuilder<Connection, ?> builder, PooledSessions sessions) {
    Pool<Connection> empty = builder.buildPool();
    BiPredicate<Connection, PooledRefMetadata> limits = empty.config().evictionPredicate();
    empty.dispose();
    builder.evictionPredicate(limits.or((connection, metadata) -> sessions.isOutdated(connection)));
  }

  private boolean hasConnections() {
    return !isDisposed() && getMetrics().filter(metrics -> metrics.allocatedSize() > 0).isPresent();
  }

  /** The pool tests idle connections only while it looks for one to hand out. */
  private void retireIdle() {
    if (!isDisposed() && getMetrics().filter(metrics -> metrics.idleSize() > 0).isPresent()) {
      Mono.usingWhen(create(), connection -> Mono.empty(), Connection::close)
          .subscribe(null, failure -> logger.debug("Could not connect after a rotation", failure));
    }
  }

  @Override
  public void destroy() {
    dispose();
  }
}
