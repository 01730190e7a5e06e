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

  /** The text of a field. */
  String get(String field);

  /** The names of its fields. */
  Set<String> fields();

  /** The store's version number, or a count if the store keeps no versions. */
  long version();

  /** Returns when a rotating secret read this version, by this machine's clock. */
  Instant readAt();

  /** The lease as it was granted; empty unless the credentials are leased. */
  Optional<Lease> lease();
}
