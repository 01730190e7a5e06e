package dev.latchkey.secret.internal;

import dev.latchkey.internal.Durations;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretValue;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What clients have reported about a user that logs in, but whose statements are denied. */
public final class LostPrivileges {

  /** While statements fail, a client repeats its report every minute. */
  private static final Duration MEMORY = Duration.ofSeconds(90);

  private final Clock clock;

  private volatile @Nullable SecretValue denied;
  private volatile @Nullable Report missing;

  private record Report(SecretValue value, Instant at) {}

  public LostPrivileges(Clock clock) {
    this.clock = clock;
  }

  public void denied(SecretValue value) {
    denied = value;
  }

  public boolean isDenied(SecretValue value) {
    return value.equals(denied);
  }

  public void areMissing(SecretValue value) {
    missing = new Report(value, clock.instant());
  }

  public Optional<Problem> problem(SecretReference secret, SecretValue inUse) {
    return Optional.ofNullable(missing)
        .filter(last -> last.value().equals(inUse))
        .filter(last -> Durations.isWithin(MEMORY, last.at(), clock.instant()))
        .map(
            last ->
                SecretProblems.REJECTED.of(
                    "the database denies statements: the user from %s has no privilege on any table",
                    secret))
        .map(
            found ->
                inUse.lease().isPresent()
                    ? found
                        .act(
                            "Grant the privileges in the creation_statements of the role. Then restart the instance, or request a new lease.")
                        .send(Request.rotate().onInstance())
                    : found.act("Grant the privileges to that user."));
  }
}
