package dev.latchkey.command.internal;

import static dev.latchkey.command.internal.MissingProviders.STAND_IN;

import dev.latchkey.LatchkeyException;
import dev.latchkey.check.internal.FirstKeys;
import dev.latchkey.command.internal.VaultVariables.Role;
import dev.latchkey.command.internal.build.Build;
import dev.latchkey.internal.UserPaths;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.sealed.internal.SealedSettings;
import dev.latchkey.store.Backend;
import dev.latchkey.store.StoreContext;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.springframework.core.env.ConfigurableEnvironment;

/** Opens the stores of the application in a directory. */
record Backends(Build build, VaultVariables shell, Advice advice) {

  /** Opens one store of secrets for an operator, wherever the application has its keysets. */
  Backend open(SecretStore store, boolean create, ConfigurableEnvironment environment) {
    return switch (store) {
      case vault -> openVault(create, environment);
      case file -> openEmbedded(environment, embeddedStore(build.directory(), environment), create);
      case sealed -> openSealed(environment, only(STAND_IN, STAND_IN), false, Role.OPERATOR);
    };
  }

  private Backend openVault(boolean create, ConfigurableEnvironment environment) {
    if (!SecretStore.vault.isNamedIn(environment)) {
      throw new LatchkeyException(
          "latchkey.vault.uri is not set",
          "Name the profile that sets it with --profiles, or set the variable LATCHKEY_VAULT_URI.");
    }
    return open(environment, only("vault", "transit"), create, Role.OPERATOR);
  }

  Backend openEmbedded(ConfigurableEnvironment environment, Path store, boolean create) {
    Map<String, Object> properties = only("file", "file");
    properties.put(StoreChoice.DIRECTORY, store.toString());
    properties.put("spring.main.cloud-platform", "none"); // the store is in a project, as in CI
    return open(environment, properties, create, Role.OPERATOR);
  }

  /** The configured directory of the embedded store. */
  static Path embeddedStore(Path project, ConfigurableEnvironment environment) {
    return UserPaths.in(project, environment.getProperty(StoreChoice.DIRECTORY, ".latchkey"));
  }

  /** The properties that select a store and a KMS, and no other place for secrets. */
  static Map<String, Object> only(String store, String kms) {
    Map<String, Object> properties =
        new HashMap<>(Map.of(StoreChoice.STORE, store, StoreChoice.KMS, kms));
    properties.put(SealedSettings.FILE, "");
    if (!store.equals(SecretStore.vault.name())) {
      properties.put(StoreChoice.VAULT, "");
    }
    return properties;
  }

  /** Opens the configured store, with other values for some properties. */
  Backend open(
      ConfigurableEnvironment environment,
      Map<String, Object> properties,
      boolean create,
      Role role) {
    ConfigurableEnvironment used = Environments.overridden(environment, properties);
    return SecretStore.sealed.isNamedIn(used)
        ? openSealed(used, Map.of(), create, role)
        : Backend.create(context(used, create, role));
  }

  /** The application reads the file from its class path, and cannot write to it. */
  private Backend openSealed(
      ConfigurableEnvironment environment,
      Map<String, Object> properties,
      boolean create,
      Role role) {
    ProjectSealedFile location = new ProjectSealedFile(build, environment);
    SealedSecrets secrets = location.open(advice);
    Map<String, Object> all = new HashMap<>(properties);
    all.putIfAbsent(SealedSettings.FILE, location.file().toUri().toString());
    StoreContext context = context(Environments.overridden(environment, all), create, role);
    Backend store = Backend.create(context);
    return new Backend(
        store.type(),
        store.shared(),
        store.keysets(),
        store.keyEncryptionKeys(),
        context.connect(SealedSecrets.class, () -> secrets),
        store.policies(),
        store.connections());
  }

  /** The user's token is in no other environment than that of this connection. */
  private StoreContext context(ConfigurableEnvironment environment, boolean create, Role role) {
    ConfigurableEnvironment used =
        create
            ? Environments.overridden(environment, Map.of(FirstKeys.PROPERTY, FirstKeys.ANYWHERE))
            : environment;
    StoreContext context = shell.forConnection(MissingProviders.openable(used), role);
    return create ? context : context.ofAnotherStore(Map.of());
  }
}
