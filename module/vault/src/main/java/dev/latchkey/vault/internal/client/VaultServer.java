package dev.latchkey.vault.internal.client;

import dev.latchkey.store.Connections;
import java.util.Optional;

/** The application's connection to Vault. */
public interface VaultServer {

  /** The connection with the application's login; empty if the application does not use Vault. */
  Optional<VaultConnection> connection();

  /** Finds an application's connection to Vault. */
  static Optional<VaultConnection> of(Connections connections) {
    return connections.all().stream()
        .filter(VaultServer.class::isInstance)
        .flatMap(each -> ((VaultServer) each).connection().stream())
        .findFirst();
  }
}
