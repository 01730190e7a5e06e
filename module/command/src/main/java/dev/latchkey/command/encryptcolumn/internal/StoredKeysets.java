package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.internal.ConfiguredPolicies;
import dev.latchkey.command.internal.OperatorStore;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.document.internal.KeysetReading;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.store.Backend;
import dev.latchkey.store.StorePolicies.Keyset;
import java.util.Map;
import org.springframework.core.env.ConfigurableEnvironment;

/** Reads the keysets of the application from its store. It creates none. */
record StoredKeysets(ConfigurableEnvironment environment, OperatorStore store) {

  /**
   * A registry with one keyset.
   *
   * @throws LatchkeyException if the keyset is not configured, does not exist, or cannot be read
   */
  KeysetRegistry load(String name, PrimitiveFamily family) {
    KeysetRegistry registry = new KeysetRegistry(Map.of(name, family));
    registry.publish(name, store.call(backend -> read(name, family, backend)).snapshot());
    return registry;
  }

  private KeysetReading read(String name, PrimitiveFamily family, Backend backend) {
    KeysetId id =
        ConfiguredPolicies.accessIn(environment, backend.shared()).keysets().stream()
            .map(Keyset::id)
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElseThrow(
                () ->
                    new LatchkeyException(
                        "There is no keyset '%s'".formatted(name),
                        "Add latchkey.keysets.%s.template=%s."
                            .formatted(
                                name,
                                family == PrimitiveFamily.PRF ? "HMAC_SHA256_PRF" : "AES256_GCM")));
    return new KeysetRepository(backend.keysets(), backend.keyEncryptionKeys())
        .load(id, null)
        .orElseThrow(
            () ->
                new LatchkeyException(
                    "Keyset %s does not exist yet".formatted(id),
                    "Start the application once, which creates it."));
  }
}
