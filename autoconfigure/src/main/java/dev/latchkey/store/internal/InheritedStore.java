package dev.latchkey.store.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.InMemory;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Refuses a store that a deployment has only inherited from the main file or from another profile.
 * A setting for another store shows that, if it takes precedence over {@code latchkey.store.type}.
 */
public final class InheritedStore {

  private static final String STORE = "latchkey.store.type";
  private static final String KMS = "latchkey.kms.type";
  private static final String VAULT = "latchkey.vault.uri";
  private static final String DIRECTORY = "latchkey.store.file.directory";

  private InheritedStore() {}

  /** Refuses the selected memory store, outside of tests. */
  public static void refuseMemory(ConfigurableEnvironment environment) {
    if (InMemory.isTestWithAnyStore(environment)) {
      return;
    }
    if (outranksType(VAULT, environment)) {
      throw inMemory(VAULT, "vault", environment);
    }
    if (!EffectiveProperty.existsBelow("latchkey.keysets", environment)) {
      return;
    }
    if (outranksTypeInFile(DIRECTORY, environment)) {
      throw inMemory(DIRECTORY, "file", environment);
    }
    if (outranksTypeInFile(KMS, environment)
        && !EffectiveProperty.text(KMS, environment).equalsIgnoreCase("memory")) {
      throw inMemory(KMS, "jdbc", environment);
    }
  }

  /**
   * Refuses the selected embedded store of a deployment. A directory next to Vault's address, or an
   * address from a variable, may belong to a server that reads only its secrets from Vault.
   */
  public static void refuseEmbedded(ConfigurableEnvironment environment) {
    if (outranksTypeInFile(VAULT, environment)
        && EffectiveProperty.outranks(VAULT, DIRECTORY, environment)) {
      throw refusal(
          "Keys would be stored on this machine, although latchkey.vault.uri is set",
          "file",
          VAULT,
          "vault",
          "If this environment already has keys in the embedded store, or reads only its secrets from Vault, set latchkey.store.type=file there instead. Latchkey's docs/stores/moving.md describes how to move keys.",
          environment);
    }
  }

  private static LatchkeyException inMemory(
      String setting, String type, ConfigurableEnvironment environment) {
    return refusal(
        "Keys would be lost at each restart: the store is 'memory', although %s is set"
            .formatted(setting),
        "memory",
        setting,
        type,
        "Set the memory store only in the configuration of your tests, in src/test/resources/config.",
        environment);
  }

  private static LatchkeyException refusal(
      String finding,
      String inherited,
      String setting,
      String type,
      String otherwise,
      ConfigurableEnvironment environment) {
    return new LatchkeyException(
        finding,
        "%s still applies. Add this line next to %s:\n\n    %s=%s\n\n%s"
            .formatted(
                EffectiveProperty.withOrigin(STORE + "=" + inherited, STORE, environment),
                EffectiveProperty.withOrigin(setting, setting, environment),
                STORE,
                type,
                otherwise));
  }

  /** An empty value turns a setting off. */
  private static boolean outranksType(String setting, ConfigurableEnvironment environment) {
    return EffectiveProperty.outranks(setting, STORE, environment)
        && !EffectiveProperty.text(setting, environment).isBlank();
  }

  private static boolean outranksTypeInFile(String setting, ConfigurableEnvironment environment) {
    return outranksType(setting, environment)
        && EffectiveProperty.find(setting, environment)
            .map(ConfigurationProperty::getSource)
            .filter(it -> it.getUnderlyingSource() instanceof OriginTrackedMapPropertySource)
            .isPresent();
  }
}
