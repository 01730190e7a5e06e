package dev.latchkey.secret.rotating.internal;

import dev.latchkey.secret.SecretValue;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The leases and static passwords that were replaced, for as long as a client may still use them.
 */
final class ReplacedLogins {

  /** The time that a pool needs to close its connections before their user is dropped. */
  private static final Duration MARGIN = Duration.ofSeconds(2);

  private final Leases leases;
  private final Clock clock;
  private final List<Replaced> replaced = new CopyOnWriteArrayList<>();

  private record Replaced(SecretValue value, Instant until) {}

  ReplacedLogins(Leases leases, Clock clock) {
    this.leases = leases;
    this.clock = clock;
  }

  void add(SecretValue value, Duration overlap) {
    replaced.removeIf(each -> !isUsable(each));
    replaced.add(new Replaced(value, clock.instant().plus(overlap)));
  }

  void clear() {
    replaced.clear();
  }

  /** The value that a lagging replica is most likely to know. */
  Optional<SecretValue> oldest() {
    return replaced.stream().filter(this::isUsable).map(Replaced::value).findFirst();
  }

  private boolean isUsable(Replaced login) {
    Instant soon = clock.instant().plus(MARGIN);
    return soon.isBefore(login.until())
        && login.value().lease().map(lease -> leases.isKept(lease, soon)).orElse(true);
  }
}
