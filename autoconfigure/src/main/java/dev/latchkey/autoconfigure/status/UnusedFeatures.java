package dev.latchkey.autoconfigure.status;

import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.IgnoredSettings;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import java.util.ArrayList;
import java.util.List;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Warns of the settings of features that the application does not use. */
record UnusedFeatures(IgnoredSettings settings, RotatingSecrets secrets, boolean followsLookups)
    implements SmartInitializingSingleton {

  @Override
  public void afterSingletonsInstantiated() {
    if (!EffectiveProperty.existsBelow("latchkey", settings.environment())) {
      return;
    }
    if (StoreChoice.isInMemory(settings.environment())) {
      ofClients(); // a test has replaced the servers that the other settings are for
      return;
    }
    ofKeysets();
    ofVault();
    ofSecrets();
    ofClients();
  }

  private void ofKeysets() {
    if (!settings.groupsIn("latchkey.keysets").isEmpty()) {
      return;
    }
    String reason = "the application has no keysets. Add one under latchkey.keysets, or remove it";
    List<String> effective = new ArrayList<>();
    if (settings.isSet(StoreChoice.VAULT)) {
      effective.add("latchkey.rotation.max-staleness"); // limits the age of Vault's proofs
    }
    if (settings.isSetInAny("latchkey.secrets", "max-age")) {
      effective.add("latchkey.rotation.when-stale");
    }
    settings.warnOfGroup(reason, "latchkey.rotation", effective);
    settings.warn(reason, "latchkey.store", "max-document-size");
    settings.warnOfGroup(reason, "latchkey.store.vault");
  }

  /** An import may have an address of its own, and take the other settings from here. */
  private void ofVault() {
    if (!settings.isSet(StoreChoice.VAULT)
        && !settings.isSetInAny("latchkey.keysets", "import.vault.uri")) {
      settings.warnOfGroup(
          "latchkey.vault.uri is not set, so Latchkey does not use Vault. Set the address, or remove it",
          "latchkey.vault",
          List.of("latchkey.vault.require-external-credentials"));
    }
  }

  private void ofSecrets() {
    if (secrets.names().isEmpty() && !followsLookups) {
      settings.warn(
          "it applies to rotating secrets and followed lookups, and there are none. Remove it",
          "latchkey.refresh",
          "max-interval");
    }
    secrets
        .status()
        .forEach(
            (name, secret) -> {
              if (secret.kind() != SecretValue.Kind.LEASE) {
                settings.warn(
                    "the secret is not leased. Remove it", "latchkey.secrets." + name, "overlap");
              }
            });
  }

  private void ofClients() {
    for (String client : settings.groupsIn("latchkey")) {
      String prefix = "latchkey." + client;
      requires(prefix, "secret", "username-field", "password-field");
      // rotation is not a client, and latchkey.datasource.drain applies to latchkey.datasources too
      if (!client.equals("rotation") && settings.groupsIn(prefix + "s").isEmpty()) {
        requires(prefix, "secret", "drain");
      }
    }
    requires("latchkey.security.jwt", "keyset", "types");
  }

  /** An empty value of the main property turns a feature off on purpose, as in a profile. */
  private void requires(String prefix, String main, String... others) {
    ConfigurationPropertyName name = ConfigurationPropertyName.adapt(prefix + "." + main, '.');
    if (EffectiveProperty.find(name, settings.environment()).isEmpty()) {
      settings.warn(
          "%s is not set. Set that property, or remove this one".formatted(name), prefix, others);
    }
  }
}
