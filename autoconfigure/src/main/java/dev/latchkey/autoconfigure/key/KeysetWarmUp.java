package dev.latchkey.autoconfigure.key;

import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.annotation.internal.ConfiguredKeysets;
import dev.latchkey.autoconfigure.internal.StartupSummary;
import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.internal.SampleKeyset;
import dev.latchkey.key.rotation.internal.KeysetDefinition;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.memory.internal.MemorySecretSource;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.store.Backend;
import dev.latchkey.store.LatchkeyStoreProperties;
import dev.latchkey.store.StoreContext;
import dev.latchkey.warmup.internal.WarmUp;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/** Configures, opens and describes a keyset in memory. */
final class KeysetWarmUp implements WarmUp {

  @Override
  public boolean isUseful(Environment environment) {
    return EffectiveProperty.existsBelow("latchkey.keysets", environment);
  }

  @Override
  public void run() {
    ConfigurableEnvironment environment =
        WarmUp.environmentWith("latchkey.keysets.warm-up.template", "AES256_GCM");
    ConfiguredKeysets.from(environment);
    ApplicationTime time = new ApplicationTime();
    StoreContext context = new StoreContext(environment, time.clock(), null);
    KeysetProperties properties = context.bind("latchkey", KeysetProperties.class);
    LatchkeyStoreProperties store = context.bind("latchkey.store", LatchkeyStoreProperties.class);
    List<KeysetDefinition> keysets =
        new KeysetDefinitions(properties, Duration.ofMinutes(1), "latchkey", false).all();
    RotationService rotation =
        new KeysetOpener(memoryWith(keysets.get(0), time), properties, store, time, event -> {})
            .open(keysets);
    StartupSummary.rehearse(RotationDescriptor.of(rotation, Map.of(), List.of(), Optional.empty()));
  }

  /** Most startups read a keyset that exists, and creating one would be logged. */
  private static Backend memoryWith(KeysetDefinition keyset, ApplicationTime time) {
    KeysetStore store = new MemoryKeysetStore(time.clock());
    KeyEncryptionKeys keys = new MemoryKeyEncryptionKeys();
    SampleKeyset.save(keyset.id(), keyset.template(), store, keys);
    return new Backend("memory", false, store, keys, new MemorySecretSource());
  }
}
