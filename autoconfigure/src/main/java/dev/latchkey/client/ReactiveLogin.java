package dev.latchkey.client;

import java.util.function.Function;
import java.util.function.Predicate;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Logs in with {@link RotatingCredentials} without blocking the calling thread, which may be an
 * event loop. Requires Reactor.
 *
 * @since 0.1
 */
public final class ReactiveLogin {

  private ReactiveLogin() {}

  /**
   * Logs in on each subscription, as {@link RotatingCredentials#login} does.
   *
   * @param rejects returns whether an exception means that the server has rejected the credentials;
   *     also called for the causes and the suppressed exceptions of a failure
   */
  public static <C> Mono<C> with(
      RotatingCredentials credentials,
      Function<UsernamePassword, ? extends Publisher<? extends C>> login,
      Predicate<Exception> rejects) {
    return Mono.defer(
        () ->
            attempt(
                credentials, credentials.current(), login, rejects, RotatingCredentials.RETRIES));
  }

  private static <C> Mono<C> attempt(
      RotatingCredentials credentials,
      UsernamePassword used,
      Function<UsernamePassword, ? extends Publisher<? extends C>> login,
      Predicate<Exception> rejects,
      int retries) {
    return Mono.<C>defer(() -> Mono.from(login.apply(used)))
        .doOnSuccess(result -> credentials.accept(used))
        .onErrorResume(
            failure -> RotatingCredentials.anyCause(failure, rejects),
            failure ->
                retries == 0
                    ? reject(credentials, used).then(Mono.error(failure))
                    : afterRejection(credentials, used)
                        .flatMap(next -> attempt(credentials, next, login, rejects, retries - 1)));
  }

  /**
   * Calls {@link RotatingCredentials#reject} on another thread, because that method takes a lock.
   */
  public static Mono<Void> reject(RotatingCredentials credentials, UsernamePassword rejected) {
    return Mono.<Void>fromRunnable(() -> credentials.reject(rejected))
        .subscribeOn(Schedulers.boundedElastic());
  }

  /**
   * Calls {@link RotatingCredentials#afterRejection} on another thread, because that method waits
   * until the secret has been read again.
   */
  public static Mono<UsernamePassword> afterRejection(
      RotatingCredentials credentials, UsernamePassword rejected) {
    return Mono.fromSupplier(() -> credentials.afterRejection(rejected))
        .subscribeOn(Schedulers.boundedElastic());
  }
}
