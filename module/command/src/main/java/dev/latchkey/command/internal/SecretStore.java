package dev.latchkey.command.internal;

import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.sealed.internal.SealedSettings;
import dev.latchkey.store.internal.disk.ProcessKind;
import java.util.Optional;
import org.springframework.core.env.ConfigurableEnvironment;

/** The stores for {@code vault@} references. The constants are the values of options. */
public enum SecretStore {
  vault,
  /** The embedded store. */
  file,
  sealed;

  /**
   * Returns the store in which the application looks for its secrets; empty if it has none, or one
   * that the command cannot open. During a move to Vault, that is the sealed file until its
   * property is removed. Opening Vault without an address fails as startup does.
   */
  public static Optional<SecretStore> of(ConfigurableEnvironment environment) {
    if (sealed.isNamedIn(environment)) {
      return Optional.of(sealed);
    }
    StoreChoice store = StoreChoice.in(environment);
    if (StoreChoice.hasVault(environment) || store.type().equals(vault.name())) {
      return Optional.of(vault);
    }
    return Optional.of(file)
        .filter(
            it ->
                store.named().isEmpty()
                    ? ProcessKind.allowsDevelopment(environment)
                    : it.isNamedIn(environment));
  }

  /** Returns the application's store if the configuration says where it is. */
  public static Optional<SecretStore> namedIn(ConfigurableEnvironment environment) {
    return of(environment).filter(it -> it.isNamedIn(environment));
  }

  /**
   * Returns whether the application has its secrets at an address of Vault, or in a sealed file.
   */
  public static boolean isForServers(ConfigurableEnvironment environment) {
    return namedIn(environment).filter(it -> it != file).isPresent();
  }

  /** Returns whether the application looks for its secrets in this store. */
  public boolean isUsedIn(ConfigurableEnvironment environment) {
    return of(environment).equals(Optional.of(this));
  }

  /** Whether a configuration names this store. The embedded one can also be the default. */
  public boolean isNamedIn(ConfigurableEnvironment environment) {
    return switch (this) {
      case vault -> StoreChoice.in(environment).namesVault();
      case file -> StoreChoice.in(environment).named().equals(name());
      case sealed -> !Environments.text(SealedSettings.FILE, environment).isEmpty();
    };
  }
}
