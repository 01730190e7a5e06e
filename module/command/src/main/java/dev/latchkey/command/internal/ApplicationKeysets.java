package dev.latchkey.command.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.sealed.internal.SealedSettings;
import dev.latchkey.store.Backend;
import dev.latchkey.store.Connection;
import dev.latchkey.store.internal.DatabaseConnection;
import java.util.Optional;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Decides whether the command can reach the keysets of a configuration. Their store opens in any
 * case, since a subcommand may need only secrets.
 */
public record ApplicationKeysets(ConfigurableEnvironment environment) {

  /**
   * Prepares a store for its first read of a keyset.
   *
   * @param database asked only if the keysets are in the application's database
   * @throws LatchkeyException if the command cannot reach them, though the application may
   */
  public void connect(Backend store, Supplier<DataSource> database) {
    Optional<LatchkeyException> obstacle = obstacle();
    if (obstacle.isPresent()) {
      throw obstacle.get();
    }
    connectToRead(store, database);
  }

  /** Does the same for a caller that needs the documents, but not their KMS. */
  public void connectToRead(Backend store, Supplier<DataSource> database) {
    if (store.type().equals(MissingProviders.STAND_IN)) {
      throw missingProvider().orElseThrow();
    }
    for (Connection each : store.connections().all()) {
      if (each instanceof DatabaseConnection table) {
        table.connect(database.get());
      }
    }
  }

  private Optional<LatchkeyException> obstacle() {
    if (lacksMasterKey()) {
      return Optional.of(new LatchkeyException("No master key is set", SealedSecrets.SET_KEY));
    }
    return missingProvider();
  }

  private Optional<LatchkeyException> missingProvider() {
    return MissingProviders.replacedIn(environment)
        .map(
            setting ->
                new LatchkeyException(
                    "Only the application can open " + setting,
                    "Run its jar, with the profiles and the environment of its deployment:"
                        + " --latchkey.action=status checks keysets, and"
                        + " --latchkey.action=reencrypt rewrites rows."));
  }

  private boolean lacksMasterKey() {
    return StoreChoice.in(environment).kms().equals(SealedSettings.KMS)
        && SealedSettings.keys(environment).isEmpty();
  }
}
