package dev.latchkey.store.internal;

import static dev.latchkey.property.internal.StoreChoice.DIRECTORY;
import static dev.latchkey.property.internal.StoreChoice.KMS;
import static dev.latchkey.property.internal.StoreChoice.STORE;
import static dev.latchkey.property.internal.StoreChoice.VAULT;

import dev.latchkey.LatchkeyException;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.store.internal.disk.ProcessKind;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Refuses a memory store that a deployment has only inherited from the main file or from another
 * profile. A setting for another store shows that, if it takes precedence over {@code
 * latchkey.store.type}.
 */
public final class InheritedStore {

  private InheritedStore() {}

  /** Refuses the selected memory store, outside of tests. */
  public static void refuseMemory(ConfigurableEnvironment environment) {
    if (ProcessKind.of(environment) == ProcessKind.TEST) {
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
        && !StoreChoice.in(environment).kms().equals("memory")) {
      throw inMemory(KMS, "jdbc", environment);
    }
  }

  private static LatchkeyException inMemory(
      String setting, String type, ConfigurableEnvironment environment) {
    return new LatchkeyException(
        "Keys would be lost at each restart: the store is 'memory', although %s is set"
            .formatted(setting),
        "%s still applies. Add this line next to %s:\n\n    %s=%s\n\nSet the memory store only in the configuration of your tests, in src/test/resources/config."
            .formatted(
                EffectiveProperty.withOrigin(STORE + "=memory", STORE, environment),
                EffectiveProperty.withOrigin(setting, setting, environment),
                STORE,
                type));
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
