package dev.latchkey.secret;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * The former name of {@link SecretValue}.
 *
 * @deprecated use {@link SecretValue}
 */
@Deprecated(since = "0.1")
public interface SecretVersion {

  /** Returns the text of a field. */
  String get(String field);

  /** Returns the names of the secret's fields. */
  Set<String> fields();

  /**
   * Returns the version number in the store. If the store has no versions, Latchkey numbers the
   * values that it reads.
   */
  long version();

  /** Returns when a rotating secret read this version, by this machine's clock. */
  Instant readAt();

  /** Returns the lease as it was granted, or empty unless the credentials are leased. */
  Optional<Lease> lease();
}
