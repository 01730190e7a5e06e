package dev.latchkey.actuate.internal;

import dev.latchkey.secret.SecretStatus;
import dev.latchkey.secret.SecretStatus.LeaseStatus;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Clock;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Meters of the rotating secrets that have been read, each tagged with the {@code secret}'s name:
 *
 * <ul>
 *   <li>{@code latchkey.secret.age}: time since the store last confirmed the version in use
 *   <li>{@code latchkey.secret.lease}: remaining time of the lease, if the secret is leased
 *   <li>{@code latchkey.secret.stale}: 1 if the secret is stale
 *   <li>{@code latchkey.secret.refreshes}: number of refreshes, by {@code outcome} ({@code success}
 *       or {@code failure})
 *   <li>{@code latchkey.secret.rotations}: number of rotations to another version
 * </ul>
 */
public final class SecretMetrics implements MeterBinder {

  private final RotatingSecrets secrets;
  private final Clock clock;

  public SecretMetrics(RotatingSecrets secrets, Clock clock) {
    this.secrets = secrets;
    this.clock = clock;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    secrets.onOpen(
        name ->
            secrets.status(name).ifPresent(status -> bind(registry, name, status.lease() != null)));
  }

  private void bind(MeterRegistry registry, String name, boolean leased) {
    StatusMeters<SecretStatus> meters =
        new StatusMeters<>(registry, Tags.of("secret", name), () -> secrets.status(name));
    meters.time(
        "latchkey.secret.age",
        "Time since the store last confirmed the secret",
        status -> Duration.between(status.confirmedAt(), clock.instant()));
    meters.number(
        "latchkey.secret.stale",
        "1 if the secret was not confirmed within its max-age, and is not served",
        status -> status.stale() ? 1 : 0);
    if (leased) {
      meters.time("latchkey.secret.lease", "Remaining time of the secret's lease", this::leaseLeft);
    }
    meters.count("latchkey.secret.refreshes", it -> it.counts().refreshes(), "outcome", "success");
    meters.count("latchkey.secret.refreshes", it -> it.counts().failures(), "outcome", "failure");
    meters.count("latchkey.secret.rotations", it -> it.counts().rotations());
  }

  private @Nullable Duration leaseLeft(SecretStatus status) {
    LeaseStatus lease = status.lease();
    return lease == null ? null : Duration.between(clock.instant(), lease.endsAt());
  }
}
