package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.annotation.internal.MissingKeyset;
import dev.latchkey.check.internal.ConfiguredPolicies;
import dev.latchkey.command.internal.OperatorStore;
import dev.latchkey.fields.internal.rollout.KeysetLoader;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.document.internal.KeysetReading;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.store.Backend;
import dev.latchkey.store.StorePolicies.Keyset;
import java.util.List;
import java.util.Map;
import org.springframework.core.env.ConfigurableEnvironment;

/** Reads the keysets of the application from its store. It creates none. */
record StoredKeysets(ConfigurableEnvironment environment, OperatorStore store)
    implements KeysetLoader {

  @Override
  public boolean needsPolicy() {
    return store.call(Backend::type).equals("vault");
  }

  @Override
  public KeysetRegistry load(String name, PrimitiveFamily family) {
    KeysetRegistry registry = new KeysetRegistry(Map.of(name, family));
    registry.publish(name, store.call(backend -> read(name, family, backend)).snapshot());
    return registry;
  }

  private KeysetReading read(String name, PrimitiveFamily family, Backend backend) {
    List<KeysetId> configured =
        ConfiguredPolicies.accessIn(environment, backend.shared()).keysets().stream()
            .map(Keyset::id)
            .toList();
    List<String> names = configured.stream().map(KeysetId::name).toList();
    MissingKeyset.check(name, family, names);
    KeysetId id = configured.get(names.indexOf(name));
    return new KeysetRepository(backend.keysets(), backend.keyEncryptionKeys())
        .load(id, null)
        .orElseThrow(
            () ->
                new LatchkeyException(
                    "Keyset %s does not exist yet".formatted(id),
                    "Start the application once, which creates it."));
  }
}
