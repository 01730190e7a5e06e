package dev.latchkey.secret.internal;

import dev.latchkey.secret.SecretValue;
import java.time.Duration;
import java.util.Optional;

/** A secret with a login for a replica that does not know the newest credentials yet. */
public interface FallbackLogin {

  /** How long a new user may take to reach a replica before its rejection counts. */
  Duration REPLICATION_TIME = Duration.ofSeconds(20);

  /** The oldest replaced value that is still within its overlap. Takes no lock. */
  Optional<SecretValue> fallback();
}
