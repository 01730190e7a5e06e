package dev.latchkey.vault.internal.client;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.Causes;
import dev.latchkey.internal.problem.Outage;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.util.Objects;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Explains why a request got no response. */
final class Unreachable {

  private static final String CHECK =
      "Check latchkey.vault.uri, that the server is running, and that this machine can reach it.";

  private Unreachable() {}

  static LatchkeyException stopped() {
    return new LatchkeyException(
        "Vault is no longer available: the application has stopped",
        "Send requests only while the application is running.");
  }

  static StoreUnavailableException because(Throwable failure, VaultAddress address) {
    boolean isRefused = Causes.of(failure).anyMatch(ConnectException.class::isInstance);
    String otherwise = isRefused ? "connection refused" : "connection lost";
    return Causes.of(failure)
        .map(cause -> explained(cause, failure, address))
        .filter(Objects::nonNull)
        .findFirst()
        .orElseGet(() -> unavailable(address, otherwise, CHECK, failure));
  }

  private static @Nullable StoreUnavailableException explained(
      Throwable cause, Throwable failure, VaultAddress address) {
    return switch (cause) {
      case UnresolvedAddressException _, UnknownHostException _ ->
          unavailable(address, "unknown host", CHECK, failure);
      case InterruptedException _ ->
          new StoreUnavailableException(
              "A request to %s was interrupted".formatted(address),
              "Try again, unless the application is shutting down.",
              failure);
      case BoundedBody.TooLongException tooLong ->
          new StoreUnavailableException(
              "%s sends %s".formatted(address, tooLong.getMessage()),
              "Check that latchkey.vault.uri is the server's own address. " + tooLong.limit().fix(),
              failure);
      case SSLException _ ->
          unavailable(
              address,
              "TLS handshake failed (%s)".formatted(cause.getMessage()),
              "If the server's certificate is issued by your own authority, set"
                  + " latchkey.vault.ssl.bundle to a bundle that trusts it. If the server speaks"
                  + " plain http, start latchkey.vault.uri with http://.",
              failure);
      case HttpConnectTimeoutException _ ->
          unavailable(
              address,
              "connection timed out",
              CHECK + " latchkey.vault.connect-timeout sets the timeout.",
              failure);
      case HttpTimeoutException _ ->
          unavailable(
              address,
              "response timed out",
              CHECK + " latchkey.vault.read-timeout sets the timeout.",
              failure);
      default ->
          String.valueOf(cause.getMessage()).startsWith("too many authentication attempts")
              ? ProxyLogin.rejected(address, null, failure)
              : null;
    };
  }

  private static StoreUnavailableException unavailable(
      VaultAddress address, String why, String action, Throwable cause) {
    return new StoreUnavailableException(Outage.unreachable(address, why).text(), action, cause);
  }
}
