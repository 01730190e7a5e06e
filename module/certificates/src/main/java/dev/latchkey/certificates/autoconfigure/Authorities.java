package dev.latchkey.certificates.autoconfigure;

import dev.latchkey.LatchkeyException;
import dev.latchkey.certificates.internal.issuing.CertificateAuthority;
import dev.latchkey.certificates.internal.issuing.DevelopmentCa;
import dev.latchkey.certificates.internal.issuing.PkiEngine;
import dev.latchkey.internal.Purpose;
import dev.latchkey.internal.Shell;
import dev.latchkey.property.internal.ProcessPurpose;
import dev.latchkey.store.Backend;
import dev.latchkey.store.internal.disk.StoreOnDisk;
import dev.latchkey.vault.internal.client.VaultConnection;
import dev.latchkey.vault.internal.client.VaultServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.ConfigurableEnvironment;

/** Chooses who signs: Vault if the application uses it, or else a development CA. */
final class Authorities {

  private static final Logger logger = LoggerFactory.getLogger(Authorities.class);
  private static final String EMBEDDED = "file";

  /**
   * The types of store that may hold the development CA. No other store is encrypted as a whole and
   * belongs to one process.
   */
  private static final Set<String> FOR_DEVELOPMENT = Set.of(EMBEDDED, "memory");

  private Authorities() {}

  static CertificateAuthority open(Backend backend, ConfigurableEnvironment environment) {
    Optional<VaultConnection> vault = vault(backend);
    if (vault.isPresent()) {
      return new PkiEngine(vault.get());
    }
    if (ProcessPurpose.in(environment) != Purpose.SERVICE) {
      return DevelopmentCa.storedIn(backend.keysets())
          .orElseGet(() -> DevelopmentCa.create("Latchkey CA of an action"));
    }
    DevelopmentCa ca = DevelopmentCa.in(backend.keysets());
    logger.warn(
        "Certificates are signed by a development CA, because Vault is not in use. {}",
        backend.type().equals(EMBEDDED)
            ? "To trust it: " + Shell.command("curl --cacert %s", export(ca, backend))
            : "The CA exists only until this process stops.");
    return ca;
  }

  /**
   * The application's connection to Vault; empty if a development CA signs.
   *
   * @throws LatchkeyException if there is neither
   */
  static Optional<VaultConnection> vault(Backend backend) {
    Optional<VaultConnection> vault = VaultServer.of(backend.connections());
    if (vault.isEmpty() && !FOR_DEVELOPMENT.contains(backend.type())) {
      throw new LatchkeyException(
          "latchkey.certificates requires Vault, but latchkey.vault.uri is not set",
          "Set latchkey.vault.uri to a server with a PKI engine. A development CA signs only on the embedded store, not on the store '%s'."
              .formatted(backend.type()));
    }
    return vault;
  }

  /** Writes the public certificate next to the store's file. */
  private static Path export(DevelopmentCa ca, Backend backend) {
    Path file =
        backend.connections().all().stream()
            .filter(StoreOnDisk.class::isInstance)
            .map(store -> ((StoreOnDisk) store).directory())
            .findFirst()
            .orElseThrow()
            .resolve("development-ca.pem");
    try {
      Files.deleteIfExists(file); // does not write through a link
      return Files.writeString(file, ca.pem());
    } catch (IOException ex) {
      throw new LatchkeyException(
          "Cannot write the certificate of the development CA to " + file,
          "Remove the file or directory at that path, and make its directory writable.",
          ex);
    }
  }
}
