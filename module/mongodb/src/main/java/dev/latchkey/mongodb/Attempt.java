package dev.latchkey.mongodb;

import com.mongodb.MongoException;
import com.mongodb.MongoSecurityException;
import com.mongodb.session.ClientSession;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One try of an operation, on the client of one generation.
 *
 * @param resolver finds the object that the last of the calls is made on
 * @param calls the calls that lead from the client to the operation
 * @param retries how often it may still be repeated
 * @param completed how many commands the generation had completed when it began
 * @param mayFallBack whether it may still be repeated with replaced credentials
 */
record Attempt(
    Generations generations,
    Generation generation,
    Function<Generation, Object> resolver,
    List<Call> calls,
    int retries,
    long completed,
    boolean mayFallBack) {

  /** The error code that is the only sign, on an open connection, that its user was dropped. */
  private static final int UNAUTHORIZED = 13;

  /** Vault changes a password in the server an instant before it does in its own storage. */
  private static final int RETRIES = 2;

  /**
   * The operations that may send several commands. Repeating them halfway would write twice, or
   * miss events.
   */
  private static final Set<String> IN_STEPS =
      Set.of("insertMany", "bulkWrite", "aggregate", "mapReduce", "watch");

  /**
   * Creates the first attempt. A session belongs to its client, so its operations cannot move to
   * another client.
   */
  static Attempt first(
      Generations generations,
      Function<Generation, Object> resolver,
      List<Call> calls,
      @Nullable ClientSession session) {
    Generation generation = session == null ? generations.current() : generations.of(session);
    int retries = session == null ? RETRIES : 0;
    return new Attempt(
        generations, generation, resolver, calls, retries, generation.completed(), session == null);
  }

  static boolean isRejection(Throwable failure) {
    return isFailedLogin(failure)
        || causes(failure)
            .anyMatch(e -> e instanceof MongoException m && m.getCode() == UNAUTHORIZED);
  }

  /** The code is the same as for a dropped user, whose command "requires authentication". */
  private static boolean lacksPrivilege(Throwable failure) {
    return String.valueOf(failure.getMessage()).contains("not authorized on");
  }

  private static boolean isFailedLogin(Throwable failure) {
    return causes(failure).anyMatch(MongoSecurityException.class::isInstance);
  }

  private static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
  }

  Object target() {
    return resolver.apply(generation);
  }

  boolean hasCall(String name) {
    return calls.stream().anyMatch(it -> it.name().equals(name));
  }

  boolean hasSession() {
    return calls.stream()
        .flatMap(it -> it.arguments().stream())
        .anyMatch(ClientSession.class::isInstance);
  }

  /** Returns this attempt for a stream that knows its position, so that it is safe to repeat. */
  Attempt ofStream(Function<Generation, Object> resumed) {
    return new Attempt(
        generations, generation, resumed, List.of(), retries, completed, mayFallBack);
  }

  /**
   * Returns the attempt with which a stream continues after it has lost its client or its user.
   * Empty if the stream must fail. A stream that has worked gets new retries with each rotation.
   */
  Optional<Attempt> afterInterruption(Throwable failure) {
    boolean isRejected = isRejection(failure);
    Optional<Attempt> retry = isRejected ? afterRejection(failure) : Optional.empty();
    boolean mayMove =
        isRejected ? generation.completed() != completed : !generations.isOpen(generation);
    return retry.isEmpty() && mayMove && generation != generations.latest()
        ? Optional.of(first(generations, resolver, calls, null))
        : retry;
  }

  /** Waits until the secret has been read again. Empty if the operation must fail. */
  Optional<Attempt> afterRejection(Throwable failure) {
    boolean mayHaveBegun =
        generation.completed() != completed
            && calls.stream().map(Call::name).anyMatch(IN_STEPS::contains);
    Optional<Generation> older = generations.fallback().filter(each -> each != generation);
    if (mayFallBack && !mayHaveBegun && isFailedLogin(failure) && older.isPresent()) {
      return Optional.of(on(older.get(), retries + 1)); // one more, to return if that fails too
    }
    Generation next =
        lacksPrivilege(failure)
            ? generations.afterDenial()
            : generations.afterRejection(generation);
    return retries == 0 || mayHaveBegun || (next == generation && !isFailedLogin(failure))
        ? Optional.empty()
        : Optional.of(on(next, retries - 1));
  }

  private Attempt on(Generation next, int retriesLeft) {
    return new Attempt(
        generations,
        next,
        resolver,
        calls,
        retriesLeft,
        next.completed(),
        /* mayFallBack= */ false);
  }
}
