package dev.latchkey.secret.rotating.internal;

import dev.latchkey.internal.Durations;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.SecretValue.Kind;
import dev.latchkey.secret.internal.SecretProblems;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The clients of one secret whose last login was rejected. They are kept apart, since one server
 * may accept what another rejects.
 */
final class RejectedLogins {

  /** The name of all callers that do not name themselves, and never report a success. */
  static final String UNNAMED = "a client";

  /** A rotation changes the server a moment before the store. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private static final Duration MEMORY = Duration.ofHours(1);
  private static final Duration MEMORY_OF_UNNAMED = Duration.ofMinutes(1);

  private final Clock clock;
  private final Map<String, Series> clients = new ConcurrentHashMap<>();
  private final Map<String, SecretValue> accepted = new ConcurrentHashMap<>();

  RejectedLogins(Clock clock) {
    this.clock = clock;
  }

  void rejected(SecretValue value, String client) {
    Instant now = clock.instant();
    clients.compute(
        client,
        (name, before) ->
            before == null || !before.isRecent(now)
                ? new Series(
                    name, value, now, now, /* isRefreshed= */ false, /* continues= */ false)
                : before.and(value, now));
  }

  /** Records a successful login, which ends the client's rejections. */
  void accepted(SecretValue value, String client) {
    if (accepted.get(client) != value) {
      accepted.values().removeIf(older -> older != value);
      accepted.put(client, value);
    }
    if (!clients.isEmpty()) {
      clients.remove(client);
    }
  }

  /** The store has been asked for a remedy: rejections that follow show that it had none. */
  void refreshed() {
    clients.replaceAll((name, series) -> series.refreshed());
  }

  /** The store has a newer value, which no server has seen yet. */
  void clear() {
    clients.clear();
  }

  /** Whether a value has worked. A success on a primary does not count for a replica's client. */
  boolean wasAccepted(SecretValue value) {
    List<String> rejecting =
        recent().filter(series -> series.value == value).map(Series::client).toList();
    return (rejecting.isEmpty() || rejecting.contains(UNNAMED))
        ? accepted.values().stream().anyMatch(each -> each == value)
        : rejecting.stream().anyMatch(client -> accepted.get(client) == value);
  }

  /** Whether the last login of any client was rejected with this value. */
  boolean rejects(SecretValue value) {
    return recent().anyMatch(series -> series.value == value);
  }

  /** Which logins continue to be rejected, and the fix. */
  Optional<Problem> problem(RotatingSecretDefinition secret, Kind kind) {
    Instant now = clock.instant();
    return problem(
        secret, kind, series -> series.continues && !Durations.isWithin(GRACE, series.first, now));
  }

  /** Which clients' last login was rejected, even if only once. */
  Optional<Problem> lastRejections(RotatingSecretDefinition secret, Kind kind) {
    return problem(secret, kind, series -> true);
  }

  private Optional<Problem> problem(
      RotatingSecretDefinition secret, Kind kind, Predicate<Series> counts) {
    String names =
        recent().filter(counts).map(Series::client).sorted().collect(Collectors.joining(", "));
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            SecretProblems.REJECTED
                .of(
                    "the server rejects the logins of %s with the credentials from %s",
                    names, secret.reference())
                .act("%s", fix(kind)));
  }

  private static String fix(Kind kind) {
    return switch (kind) {
      case KV ->
          "Write the credentials that the server expects to the secret, or restore its user in the"
              + " server.";
      case STATIC_ROLE ->
          "Restore or unlock the user in the server, then rotate the static role in the store.";
      case LEASE ->
          "Check that the role creates its"
              + " users in the server that the client connects to, and allows them to log in.";
    };
  }

  private Stream<Series> recent() {
    Instant now = clock.instant();
    return clients.values().stream().filter(series -> series.isRecent(now));
  }

  /**
   * Rejections of one client, without a success in between.
   *
   * @param value the value that was rejected last
   * @param isRefreshed whether the secret has been refreshed since the first
   * @param continues whether there was another rejection after that refresh
   */
  private record Series(
      String client,
      SecretValue value,
      Instant first,
      Instant last,
      boolean isRefreshed,
      boolean continues) {

    Series and(SecretValue next, Instant at) {
      return new Series(client, next, first, at, isRefreshed, isRefreshed);
    }

    Series refreshed() {
      return new Series(client, value, first, last, true, continues);
    }

    boolean isRecent(Instant now) {
      return Durations.isWithin(client.equals(UNNAMED) ? MEMORY_OF_UNNAMED : MEMORY, last, now);
    }
  }
}
