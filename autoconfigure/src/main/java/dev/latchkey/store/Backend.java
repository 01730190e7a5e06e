package dev.latchkey.store;

import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.secret.SecretSource;
import io.micrometer.observation.ObservationRegistry;
import java.time.Clock;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Where an application's keysets, key-encryption keys and secrets are. An application has one,
 * opened on first need and shared by lookups and keysets.
 *
 * @param type type of the store, as in {@code latchkey.store.type}
 * @param shared whether several processes use the store at the same time
 * @param keysets stores keyset documents
 * @param keyEncryptionKeys wraps keyset documents
 * @param secrets reads secrets
 * @param policies renders the access policies that the application needs
 * @param connections what the application is connected to
 * @since 0.1
 */
public record Backend(
    String type,
    boolean shared,
    KeysetStore keysets,
    KeyEncryptionKeys keyEncryptionKeys,
    SecretSource secrets,
    StorePolicies policies,
    Connections connections)
    implements AutoCloseable {

  /** What needs neither connection nor policies. */
  public Backend(
      String type,
      boolean shared,
      KeysetStore keysets,
      KeyEncryptionKeys keyEncryptionKeys,
      SecretSource secrets) {
    this(type, shared, keysets, keyEncryptionKeys, secrets, StorePolicies.NONE, new Connections());
  }

  /**
   * Opens what the environment configures.
   *
   * @throws dev.latchkey.LatchkeyException if no store is configured, or it can't be opened
   */
  public static Backend create(ConfigurableEnvironment environment) {
    return create(new StoreContext(environment, Clock.systemUTC(), null));
  }

  /**
   * Opens what the properties of an application configure.
   *
   * @throws dev.latchkey.LatchkeyException if no store is configured, or it can't be opened
   */
  public static Backend create(StoreContext context) {
    return StoreProviders.load().open(context);
  }

  /** Access policies for an application that is configured, but not running. */
  public static StorePolicies policiesFor(StoreContext context) {
    return StoreProviders.load().policies(context);
  }

  /** Called before the first keyset is read, on the thread that creates beans. */
  public void useBeans(ListableBeanFactory beans) {
    connections.useBeans(beans);
  }

  /** Reports calls to the store and the KMS from now on. */
  public void observe(ObservationRegistry registry) {
    connections.observe(registry);
  }

  /** Called once the application has started. */
  public void startupIsOver() {
    connections.startupIsOver();
  }

  /** Whether its keysets are lost when the process ends. */
  public boolean isInMemory() {
    return type.equals(MemoryStoreProvider.TYPE);
  }

  @Override
  public void close() {
    connections.close();
  }
}
