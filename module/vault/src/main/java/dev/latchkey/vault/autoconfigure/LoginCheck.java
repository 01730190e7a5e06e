package dev.latchkey.vault.autoconfigure;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.DurationText;
import dev.latchkey.vault.internal.client.VaultAnswer;
import dev.latchkey.vault.internal.client.VaultConnection;
import java.time.Duration;
import tools.jackson.databind.JsonNode;

/** Looks up the application's own token. */
record LoginCheck(VaultConnection connection) {

  private static final String LOOKUP = "auth/token/lookup-self";

  String run() {
    VaultAnswer answer = connection.get(LOOKUP);
    if (answer.isDenied()) {
      return "token accepted; its policy does not allow a lookup of the token, so its"
          + " remaining life is unknown";
    }
    if (answer.status() != 200) {
      throw connection.errors("look up the token", LOOKUP, "", "read").of(answer);
    }
    JsonNode token = answer.body().path("data");
    Duration ttl = Duration.ofSeconds(token.path("ttl").asLong(0));
    if (ttl.isZero()) {
      return "the token never expires";
    }
    boolean isRenewable = token.path("renewable").asBoolean(false);
    if (!isRenewable && token.path("path").asString("").startsWith("auth/token/")) {
      throw new LatchkeyException(
          "The token expires in %s and cannot be renewed".formatted(DurationText.of(ttl)),
          "Provide a renewable token: `vault token create -period=24h -policy=...`.");
    }
    return "the token is valid for %s, and Latchkey %s it in time"
        .formatted(DurationText.of(ttl), isRenewable ? "renews" : "replaces");
  }
}
