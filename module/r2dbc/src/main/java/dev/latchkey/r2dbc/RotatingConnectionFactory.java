package dev.latchkey.r2dbc;

import static io.r2dbc.spi.ConnectionFactoryOptions.PASSWORD;
import static io.r2dbc.spi.ConnectionFactoryOptions.USER;

import dev.latchkey.client.ReactiveLogin;
import dev.latchkey.client.RotatingCredentials;
import dev.latchkey.client.UsernamePassword;
import dev.latchkey.internal.Causes;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.ConnectionFactoryMetadata;
import io.r2dbc.spi.ConnectionFactoryOptions;
import java.util.Objects;
import java.util.function.Function;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Opens R2DBC connections with rotating credentials. Each version of the secret gets a factory of
 * the driver, so username and password always belong together. If the database rejects a login,
 * Latchkey reads the secret again and retries. While a replica does not know new credentials yet,
 * it gets the replaced ones. Nothing blocks the subscribing thread.
 *
 * <p>To pool the connections, use {@link RotatingConnectionPool}.
 *
 * @since 0.1
 */
public final class RotatingConnectionFactory implements ConnectionFactory {

  private final ConnectionFactoryOptions options;
  private final RotatingCredentials credentials;
  private volatile Driver driver;

  /**
   * Reads the secret, and opens no connection.
   *
   * @param options of the driver, without a pool; their user is the default for a secret that holds
   *     no username
   * @throws dev.latchkey.LatchkeyException if there is no username or no password
   */
  public RotatingConnectionFactory(
      ConnectionFactoryOptions options, RotatingCredentials credentials) {
    this.options = options;
    this.credentials =
        options.hasOption(USER)
            ? credentials.withDefaultUsername(Objects.toString(options.getValue(USER)))
            : credentials;
    this.driver = Driver.of(options, this.credentials.current());
  }

  @Override
  public Mono<Connection> create() {
    return Mono.deferContextual(context -> logIn(LoginRequest.in(context)));
  }

  /** A rejection asks for a newer user, so it is only reported if the fallback is rejected too. */
  private Mono<Connection> logIn(LoginRequest request) {
    Function<UsernamePassword, Mono<Connection>> withCurrent =
        used -> connect(used).doOnNext(connection -> request.usedCurrent().run());
    Mono<Connection> reporting =
        ReactiveLogin.with(credentials, withCurrent, R2dbcErrors::rejectsLogin);
    UsernamePassword fallback = credentials.fallback().orElse(null);
    if (fallback == null || !request.mayFallBack()) {
      return reporting;
    }
    UsernamePassword current = credentials.current();
    return withCurrent
        .apply(current)
        .doOnNext(connection -> credentials.accept(current))
        .onErrorResume(RotatingConnectionFactory::isRejection, failure -> connect(fallback))
        .onErrorResume(RotatingConnectionFactory::isRejection, failure -> reporting);
  }

  private static boolean isRejection(Throwable failure) {
    return Causes.of(failure)
        .anyMatch(each -> each instanceof Exception ex && R2dbcErrors.rejectsLogin(ex));
  }

  private Mono<Connection> connect(UsernamePassword used) {
    return factory(used).flatMap(factory -> Mono.from(factory.create()));
  }

  /** Building a factory reads files: the class path's services, and certificates. */
  private Mono<ConnectionFactory> factory(UsernamePassword used) {
    Driver last = driver;
    return last.credentials().equals(used)
        ? Mono.just(last.factory())
        : Mono.fromSupplier(() -> build(used)).subscribeOn(Schedulers.boundedElastic());
  }

  private synchronized ConnectionFactory build(UsernamePassword used) {
    if (!driver.credentials().equals(used)) {
      driver = Driver.of(options, used);
    }
    return driver.factory();
  }

  @Override
  public ConnectionFactoryMetadata getMetadata() {
    return driver.factory().getMetadata();
  }

  /** The factory stays unprinted: some drivers include their configuration. */
  @Override
  public String toString() {
    return "RotatingConnectionFactory[%s]".formatted(credentials);
  }

  private record Driver(UsernamePassword credentials, ConnectionFactory factory) {

    static Driver of(ConnectionFactoryOptions options, UsernamePassword credentials) {
      return new Driver(
          credentials,
          ConnectionFactories.get(
              options
                  .mutate()
                  .option(USER, credentials.username())
                  .option(PASSWORD, credentials.password())
                  .build()));
    }
  }
}
