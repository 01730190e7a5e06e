package dev.latchkey.vault.internal.client;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import tools.jackson.databind.JsonNode;

/**
 * Learns from Vault's responses whether the application has leases, and whether its token has a
 * limited number of uses. Each request counts as a use, and after the last one Vault revokes the
 * token with its leases. An application without leases only has to log in again.
 */
final class UseLimit {

  static final String LOOKUP = "auth/token/lookup-self";

  /** Part of Vault's error if the last use of a token requests a lease. */
  private static final String LAST_USE = "token had one use left";

  private final VaultAddress address;
  private final AtomicBoolean hasLeases = new AtomicBoolean();
  private volatile boolean wasAsked;
  private volatile boolean isLimited;

  /** The limit of the last login, or 0. A lookup only shows how many uses are left. */
  private volatile long usesOfLogin;

  UseLimit(VaultAddress address) {
    this.address = address;
  }

  /** Reads the response to any request of a login, which may only prepare that login. */
  void noticeLogin(VaultAnswer answer) {
    JsonNode uses = answer.body().path("auth").path("num_uses");
    if (uses.isNumber()) {
      usesOfLogin = uses.asLong(0);
      isLimited = uses.asLong(0) != 0;
      wasAsked = true;
    }
  }

  /** Reads the response to a request that was sent with the application's token. */
  void notice(String path, VaultAnswer answer) {
    if (path.equals(LOOKUP) && (answer.isSuccess() || answer.isDenied())) {
      JsonNode uses = answer.body().path("data").path("num_uses");
      if (uses.isNumber()) {
        isLimited = uses.asLong(0) != 0; // negative during the last use
      }
      wasAsked = true;
    } else if (!answer.isSuccess() && answer.says(LAST_USE)) {
      isLimited = true;
      hasLeases.set(true);
    }
  }

  /** Whether a response has the application's first lease. */
  boolean noticeFirstLease(VaultAnswer answer) {
    return !answer.body().path("lease_id").asString("").isEmpty() && !hasLeases.getAndSet(true);
  }

  boolean hasLeases() {
    return hasLeases.get();
  }

  /** Whether the limit matters, and neither a login nor a lookup has shown it. */
  boolean needsLookup() {
    return hasLeases.get() && !wasAsked;
  }

  /** The finding, and in a second line its fix; empty if no lease is at risk. */
  Optional<String> problem() {
    if (!isLimited || !hasLeases.get()) {
      return Optional.empty();
    }
    long uses = usesOfLogin;
    return Optional.of(
        """
        The Vault token has a limited number of uses%s, and Vault revokes its leases after the last one.
        Each request counts, so leased credentials will stop working. Set token_num_uses=0 on the \
        role or user that logs in, as in `%s`, or provide a token that was created without \
        -use-limit. Then restart the application."""
            .formatted(
                uses > 0 ? " (%s)".formatted(uses) : "",
                address.command("write", "auth/approle/role/NAME token_num_uses=0")));
  }
}
