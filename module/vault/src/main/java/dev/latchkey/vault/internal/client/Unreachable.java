package dev.latchkey.vault.internal.client;

import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.problem.Outage;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import javax.net.ssl.SSLException;

/** Explains why a request got no response. */
final class Unreachable {

  private static final String CHECK =
      "Check latchkey.vault.uri, that the server is running, and that this machine can reach it.";

  private Unreachable() {}

  static StoreUnavailableException because(Throwable failure, VaultAddress address) {
    String why = "connection lost";
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof UnresolvedAddressException || cause instanceof UnknownHostException) {
        return unavailable(address, "unknown host", CHECK, failure);
      }
      if (cause instanceof InterruptedException) {
        return new StoreUnavailableException(
            "A request to %s was interrupted".formatted(address),
            "Try again, unless the application is shutting down.",
            failure);
      }
      if (cause instanceof BoundedBody.TooLongException tooLong) {
        return new StoreUnavailableException(
            "%s sends %s".formatted(address, tooLong.getMessage()),
            "Check that latchkey.vault.uri is the server's own address. " + tooLong.limit().fix(),
            failure);
      }
      if (String.valueOf(cause.getMessage()).startsWith("too many authentication attempts")) {
        return ProxyLogin.rejected(address, null, failure);
      }
      if (cause instanceof SSLException) {
        return unavailable(
            address,
            "TLS handshake failed (%s)".formatted(cause.getMessage()),
            "If the server's certificate is issued by your own authority, set"
                + " latchkey.vault.ssl.bundle to a bundle that trusts it. If the server speaks"
                + " plain http, start latchkey.vault.uri with http://.",
            failure);
      }
      if (cause instanceof HttpConnectTimeoutException) { // caused by a ConnectException
        return unavailable(
            address,
            "connection timed out",
            CHECK + " latchkey.vault.connect-timeout sets the timeout.",
            failure);
      }
      if (cause instanceof HttpTimeoutException) {
        return unavailable(
            address,
            "response timed out",
            CHECK + " latchkey.vault.read-timeout sets the timeout.",
            failure);
      }
      if (cause instanceof ConnectException) { // its cause may say more
        why = "connection refused";
      }
    }
    return unavailable(address, why, CHECK, failure);
  }

  private static StoreUnavailableException unavailable(
      VaultAddress address, String why, String action, Throwable cause) {
    return new StoreUnavailableException(Outage.unreachable(address, why).text(), action, cause);
  }
}
