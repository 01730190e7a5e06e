package dev.latchkey.r2dbc;

import dev.latchkey.LatchkeyException;
import dev.latchkey.client.RotatingCredentials;
import dev.latchkey.client.UsernamePassword;
import dev.latchkey.client.internal.PrivilegeWatch;
import dev.latchkey.client.internal.SessionFailures;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.ConnectionFactoryMetadata;
import io.r2dbc.spi.Wrapped;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Opens the connections of a pool, and knows which of them logged in before a rotation. */
final class PooledSessions implements ConnectionFactory, Wrapped<ConnectionFactory> {

  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

  private final ConnectionFactory factory;
  private final RotatingCredentials credentials;
  private final SessionFailures failures;
  private final PrivilegeWatch privileges;
  private final Map<Connection, UsernamePassword> logins =
      Collections.synchronizedMap(new WeakHashMap<>());

  /** The credentials of the last login. While they are the fallback, its connections stay. */
  private volatile @Nullable UsernamePassword working;

  PooledSessions(ConnectionFactory factory, RotatingCredentials credentials) {
    this.factory = factory;
    this.credentials = credentials;
    this.failures = new SessionFailures(credentials.secret(), Clock.systemUTC());
    this.privileges = new PrivilegeWatch(credentials.secret(), Clock.systemUTC(), this::probe);
  }

  /**
   * Opens a connection. If the secret rotates during a login, the connection counts as outdated.
   */
  @Override
  public Mono<Connection> create() {
    return Mono.defer(
        () -> {
          UsernamePassword before = credentials.current();
          AtomicBoolean usedCurrent = new AtomicBoolean();
          UsernamePassword fallback = credentials.fallback().orElse(before);
          return new LoginRequest(/* mayFallBack= */ true, () -> usedCurrent.set(true))
              .sendTo(factory)
              .map(connection -> opened(connection, usedCurrent.get() ? before : fallback));
        });
  }

  private Connection opened(Connection connection, UsernamePassword login) {
    Connection watched = StatementWatch.of(connection, ex -> failed(ex, login));
    logins.put(watched, login);
    working = login;
    return watched;
  }

  /**
   * Completes when the database accepts the current credentials, or the overlap of the old ones
   * ends. Any failure but a rejection, such as too many connections, ends the wait too.
   */
  Mono<Void> awaitNewLogin(BooleanSupplier hasConnections) {
    BooleanSupplier waits = () -> isKept(working) && hasConnections.getAsBoolean();
    if (!waits.getAsBoolean()) {
      return Mono.empty();
    }
    return Mono.usingWhen(create(), connection -> Mono.empty(), Connection::close)
        .then(Mono.defer(() -> waits.getAsBoolean() ? Mono.delay(PROBE_INTERVAL) : Mono.empty()))
        .repeat(waits)
        .doOnError(failure -> working = null)
        .onErrorComplete()
        .then();
  }

  private boolean isKept(@Nullable UsernamePassword login) {
    return login != null
        && login.equals(working)
        && credentials.fallback().filter(login::equals).isPresent();
  }

  private void failed(Throwable failure, UsernamePassword login) {
    if (R2dbcErrors.rejectsSession(failure)) {
      Schedulers.boundedElastic().schedule(() -> reject(login));
    } else if (R2dbcErrors.mayEndSession(failure)) {
      Schedulers.boundedElastic().schedule(this::doubt);
    }
  }

  /** A session outlasts versions of the secret that have the same credentials. */
  private void reject(UsernamePassword login) {
    UsernamePassword current = credentials.current();
    if (current.equals(login)) {
      credentials.reject(current);
    }
  }

  /** The factory reports the result of the login to the secret. */
  private void doubt() {
    if (failures.report()) {
      probe();
    }
  }

  private void probe() {
    LoginRequest request = new LoginRequest(/* mayFallBack= */ false, () -> {});
    Mono.fromSupplier(credentials.secret()::current)
        .zipWhen(
            value ->
                Mono.usingWhen(request.sendTo(factory), PooledSessions::tables, Connection::close))
        .publishOn(Schedulers.boundedElastic())
        .onErrorComplete()
        .subscribe(result -> privileges.loggedIn(result.getT1(), result.getT2()));
  }

  private static Mono<Long> tables(Connection connection) {
    return Flux.defer(() -> connection.createStatement(PrivilegeWatch.COUNT_TABLES).execute())
        .concatMap(result -> result.map(row -> Long.valueOf(String.valueOf(row.get(0)))))
        .single()
        .onErrorReturn(PrivilegeWatch.UNKNOWN);
  }

  boolean isOutdated(Connection connection) {
    try {
      UsernamePassword login = logins.get(connection);
      return !credentials.current().equals(login) && !isKept(login);
    } catch (LatchkeyException ex) {
      return false; // the secret is stale or incomplete, and no other connection could be opened
    }
  }

  @Override
  public ConnectionFactoryMetadata getMetadata() {
    return factory.getMetadata();
  }

  @Override
  public ConnectionFactory unwrap() {
    return factory;
  }
}
