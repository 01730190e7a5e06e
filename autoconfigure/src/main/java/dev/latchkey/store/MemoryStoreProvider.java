package dev.latchkey.store;

import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.memory.internal.MemorySecretSource;
import dev.latchkey.property.internal.InMemory;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.store.internal.InheritedStore;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;

/**
 * Stores keysets and secrets in memory until the process ends, for tests. Asked first, so that no
 * test reaches the server that the application is configured for.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class MemoryStoreProvider implements StoreProvider {

  static final String TYPE = "memory";

  @Override
  public String type() {
    return TYPE;
  }

  @Override
  public boolean isShared() {
    return false;
  }

  @Override
  public String defaultKms() {
    return TYPE;
  }

  @Override
  public KeysetStore open(StoreContext context) {
    InheritedStore.refuseMemory(context.environment());
    return new MemoryKeysetStore(context.clock());
  }

  @Override
  public @Nullable SecretSource secrets(StoreContext context, boolean storesKeysets) {
    return storesKeysets ? secrets(SecretReference.VAULT, context.environment()) : null;
  }

  /**
   * The secrets with a prefix, beginning with those that {@code @LatchkeyTest} gives, which also
   * override lookups.
   */
  static MemorySecretSource secrets(String prefix, ConfigurableEnvironment environment) {
    Map<String, Map<String, @Nullable Object>> paths = new LinkedHashMap<>();
    if (environment.getPropertySources().get(StoreContext.TEST)
        instanceof EnumerablePropertySource<?> test) {
      for (String name : test.getPropertyNames()) {
        if (SecretReference.isReference(name)) {
          SecretReference reference = SecretReference.parse(name);
          if (reference.prefix().equals(prefix)) {
            paths
                .computeIfAbsent(reference.path(), path -> new LinkedHashMap<>())
                .put(String.valueOf(reference.field()), test.getProperty(name));
          }
        }
      }
    }
    MemorySecretSource secrets = new MemorySecretSource();
    paths.forEach((path, fields) -> secrets.write(path, fields, 0));
    return secrets;
  }

  static final class Kms implements KmsProvider {

    @Override
    public String type() {
      return TYPE;
    }

    @Override
    public KeyEncryptionKeys open(StoreContext context) {
      return new MemoryKeyEncryptionKeys(InMemory.hasSameKeys(context.environment()));
    }
  }
}
