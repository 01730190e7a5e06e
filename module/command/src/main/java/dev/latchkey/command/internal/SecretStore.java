package dev.latchkey.command.internal;

import dev.latchkey.sealed.internal.SealedSettings;
import org.springframework.core.env.ConfigurableEnvironment;

/** The stores for {@code vault@} references. The constants are the values of options. */
public enum SecretStore {
  vault,
  /** The embedded store. */
  file,
  sealed;

  /**
   * The store that has the secrets of a configuration. During a move to Vault, that is the sealed
   * file until its property is removed.
   */
  public static SecretStore of(ConfigurableEnvironment environment) {
    if (sealed.isNamedIn(environment)) {
      return sealed;
    }
    return vault.isNamedIn(environment) ? vault : file;
  }

  /** Whether a configuration names this store. The embedded one can also be the default. */
  public boolean isNamedIn(ConfigurableEnvironment environment) {
    return switch (this) {
      case vault -> environment.containsProperty("latchkey.vault.uri");
      case file -> Environments.text("latchkey.store.type", environment).equalsIgnoreCase(name());
      case sealed -> !Environments.text(SealedSettings.FILE, environment).isEmpty();
    };
  }
}
