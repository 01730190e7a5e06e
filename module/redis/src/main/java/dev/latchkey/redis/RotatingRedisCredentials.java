package dev.latchkey.redis;

import dev.latchkey.client.RotatingCredentials;
import dev.latchkey.client.UsernamePassword;
import io.lettuce.core.RedisCredentials;
import io.lettuce.core.RedisCredentialsProvider;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.data.redis.connection.RedisConfiguration;
import org.springframework.data.redis.connection.lettuce.RedisCredentialsProviderFactory;
import org.springframework.util.StringUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

/**
 * Gives Lettuce rotating credentials: for each new connection, and for open ones as soon as the
 * credentials rotate. No connection is closed for that.
 *
 * @since 0.1
 */
public final class RotatingRedisCredentials
    implements RedisCredentialsProvider, RedisCredentialsProviderFactory {

  private final RotatingCredentials credentials;
  private final @Nullable String defaultUsername;
  private final Sinks.Many<RotatingCredentials> rotations;
  private final AtomicReference<@Nullable UsernamePassword> given;

  /**
   * Creates credentials for a connection factory. If the secret holds no username, they have the
   * username of the factory's configuration, or else are those of Redis's default user.
   *
   * @param credentials used for every login
   */
  public RotatingRedisCredentials(RotatingCredentials credentials) {
    this.credentials = credentials;
    this.defaultUsername = null;
    this.rotations = Sinks.many().multicast().directBestEffort();
    this.given = new AtomicReference<>();
    credentials.onRotation(rotated -> rotations.tryEmitNext(credentials));
  }

  private RotatingRedisCredentials(RotatingRedisCredentials shared, String defaultUsername) {
    this.credentials = shared.credentials;
    this.defaultUsername = defaultUsername;
    this.rotations = shared.rotations;
    this.given = shared.given;
  }

  /** Returns the same credentials, with a username for a secret that holds none. */
  RotatingRedisCredentials withDefaultUsername(@Nullable String username) {
    return StringUtils.hasText(username) ? new RotatingRedisCredentials(this, username) : this;
  }

  @Override
  public RedisCredentialsProvider createCredentialsProvider(RedisConfiguration configuration) {
    return configuration instanceof RedisConfiguration.WithAuthentication login
        ? withDefaultUsername(login.getUsername())
        : this;
  }

  /** If Redis rejected the last credentials, waits for newer ones. */
  @Override
  public Mono<RedisCredentials> resolveCredentials() {
    return Mono.defer(
        () ->
            credentials.isRejected()
                ? Mono.fromSupplier(() -> give(credentials.next()))
                    .subscribeOn(Schedulers.boundedElastic())
                : Mono.just(give(credentials.current())));
  }

  /** The credentials that were given last. */
  Optional<UsernamePassword> given() {
    return Optional.ofNullable(given.get());
  }

  RotatingCredentials source() {
    return credentials;
  }

  @Override
  public boolean supportsStreaming() {
    return true;
  }

  /**
   * Starts with the current credentials, which may have rotated while the connection was opened.
   * Each signal gives the newest credentials, so that none is missed and none comes too late. A
   * secret without a password has none.
   */
  @Override
  public Flux<RedisCredentials> credentials() {
    return Flux.merge(rotations.asFlux(), Mono.just(credentials))
        .concatMap(each -> Mono.fromSupplier(() -> give(each.current())).onErrorComplete());
  }

  private RedisCredentials give(UsernamePassword current) {
    given.set(current);
    return RedisCredentials.just(
        current.hasUsername() ? current.username() : defaultUsername, current.password());
  }
}
