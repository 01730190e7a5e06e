package dev.latchkey.vault.internal.client;

import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Warns once if leases belong to a token that Vault Agent or Vault Proxy will have to replace.
 * Latchkey does not see that replacement, so it cannot request new leases before Vault revokes the
 * old ones with their token.
 */
final class AgentToken {

  private static final Logger logger = LoggerFactory.getLogger(AgentToken.class);

  private final AtomicBoolean hasWarned = new AtomicBoolean();

  /** Reads the response to a lookup of the agent's token. */
  void notice(VaultAnswer lookup) {
    if (lookup.isSuccess()
        && mustExpire(lookup.body().path("data"))
        && !hasWarned.getAndSet(true)) {
      logger.warn(
          "The token of Vault Agent or Vault Proxy has a maximum lifetime, and leased credentials stop working when it expires. Give the agent a periodic token (token_period on its role, without an explicit maximum TTL), or replace latchkey.vault.authentication=none with latchkey.vault.token-file, set to the agent's sink");
    }
  }

  /** A lookup does not show the period that a token has from its token role. */
  private static boolean mustExpire(JsonNode token) {
    boolean mayBePeriodic =
        token.path("period").asLong(0) > 0 || !token.path("role").asString("").isEmpty();
    return token.path("ttl").asLong(0) > 0
        && (!mayBePeriodic
            || !token.path("renewable").asBoolean(true)
            || token.path("explicit_max_ttl").asLong(0) > 0);
  }
}
