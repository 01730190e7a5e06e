package dev.latchkey.vault.internal.client;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.ValueTooLargeException;
import dev.latchkey.internal.AccessRefusedException;
import dev.latchkey.internal.problem.Outage;

/**
 * Turns an unexpected response into an error that names the fix.
 *
 * @param server the server that responded
 * @param attempt what was attempted, such as {@code read secret/orders-db}
 * @param policy the policy rule that allows it
 * @param mounting how to mount the secrets engine, in case it is missing
 * @param permissions says how to grant a rule
 */
public record VaultErrors(
    VaultAddress server,
    String attempt,
    PolicyLine policy,
    String mounting,
    MissingPermissions permissions) {

  public LatchkeyException of(VaultAnswer answer) {
    int status = answer.status();
    if (answer.isDeniedByAnother()) {
      return unavailable(
          "status 403, but not from Vault",
          "A proxy in front of it denies the request: check the proxy's rules and log.");
    }
    if (status == 403) {
      return denied();
    }
    if (answer.hasTooManyStrings()) {
      return new ValueTooLargeException(
          "%s: the request has more names and values than %s accepts".formatted(failure(), server),
          "OpenBao accepts 1,000 strings in a request by default, so a path holds fewer than 500"
              + " fields. Split the secrets into several paths, or raise max_request_json_strings"
              + " of the server's listener.");
    }
    if (answer.isTooLarge()) {
      return new ValueTooLargeException(
          "%s: %s refuses it because of its size (status %s)".formatted(failure(), server, status),
          "Store less data, or raise the limit: max_entry_size of the server's storage,"
              + " max_request_size, max_json_* or max_request_json_memory of its listener, or the size limit of a proxy"
              + " in front of it.");
    }
    if (answer.says("no handler for route")) {
      return new LatchkeyException(
          "%s: %s has no secrets engine at %s".formatted(failure(), server, policy.path()),
          mounting);
    }
    if (answer.says("namespace not found")) {
      return new LatchkeyException(
          "%s: the namespace does not exist in %s".formatted(failure(), server),
          "Correct latchkey.vault.namespace. `vault namespace list` lists the namespaces.");
    }
    if (answer.says("is sealed")) {
      return unavailable("sealed", "Unseal it: `vault operator unseal`.");
    }
    if (answer.says("Waiting for the primary") || answer.says("Upgrading from non-versioned")) {
      return unavailable(
          answer.words(), "The secrets engine was just mounted or moved. Try again.");
    }
    if (status == 429) {
      return unavailable(
          "rate limit exceeded", "Raise the quota: `vault list sys/quotas/rate-limit`.");
    }
    if (answer.isBehind()) {
      return unavailable(
          "status 412, " + answer.words(),
          "The node lags behind the active node. Check the replication, or set allow_forwarding_via_header in the server's replication stanza.");
    }
    if (status >= 500) {
      return unavailable(
          "status %s, %s".formatted(status, answer.words()),
          "Check the logs of the server and of any proxy in front of it.");
    }
    if (answer.body().isMissingNode() && status != 204) {
      return new LatchkeyException(
          "%s: the response at %s (status %s) is not from a Vault server"
              .formatted(failure(), server, status),
          "Correct latchkey.vault.uri: scheme, host, port, and the path if a proxy adds one.");
    }
    return new LatchkeyException(
        "%s: %s returned status %s, %s".formatted(failure(), server, status, answer.words()),
        "Check the path and the configuration of its secrets engine.");
  }

  public LatchkeyException denied() {
    return new AccessRefusedException(
        AccessRefusedException.Kind.PATH,
        "%s: permission denied by %s".formatted(failure(), server),
        permissions.howToGrant(policy));
  }

  public StoreUnavailableException unprovenAbsence() {
    return unavailable(
        "it has nothing at this path, but the read may be stale",
        "The log says why reads from this server may be out of date. Latchkey creates nothing after such"
            + " a read.");
  }

  private StoreUnavailableException unavailable(String why, String action) {
    return Outage.unavailable(server, why).failureOf(failure(), action);
  }

  public String failure() {
    return "Cannot " + attempt;
  }
}
