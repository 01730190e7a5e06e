package dev.latchkey.file;

import static java.util.Objects.requireNonNull;

import dev.latchkey.file.internal.FileKeyEncryptionKeys;
import dev.latchkey.file.internal.FileStore;
import dev.latchkey.file.internal.Host;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.property.internal.InMemory;
import dev.latchkey.store.KmsProvider;
import dev.latchkey.store.StoreContext;
import dev.latchkey.store.internal.DatabaseConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.util.ClassUtils;

/** Uses the key of the embedded store, or a key file of the same kind with another store. */
final class FileKmsProvider implements KmsProvider {

  static final String TYPE = "file";

  @Override
  public String type() {
    return TYPE;
  }

  @Override
  public KeyEncryptionKeys open(StoreContext context) {
    return context
        .connected(FileStore.class)
        .map(FileStore::keyEncryptionKeys)
        .orElseGet(() -> ofAnotherStore(context));
  }

  private static KeyEncryptionKeys ofAnotherStore(StoreContext context) {
    Path key = context.bind(FileStoreProperties.PREFIX, FileStoreProperties.class).keyPath();
    Host host = Host.current();
    Mounts mounts = Mounts.current();
    boolean inContainer = Containers.discardDisk(host.variables(), Files::exists, mounts);
    ClassLoader application = requireNonNull(ClassUtils.getDefaultClassLoader());
    EmbeddedStoreDefault process =
        new EmbeddedStoreDefault(
            context.environment(), inContainer, BuildDirectory.isUsedBy(application));
    if (process.isDevelopment()
        || InMemory.isTestWithAnyStore(context.environment())
        || BuildDirectory.hasTestsOf(application)) {
      return new FileKeyEncryptionKeys(key, host);
    }
    KeyFileGuard guard =
        new KeyFileGuard(
            process.platform(), inContainer, mounts, () -> usesDatabaseServer(context));
    return new FileKeyEncryptionKeys(key, host, context.connect(KeyFileGuard.class, () -> guard));
  }

  private static boolean usesDatabaseServer(StoreContext context) {
    return context.connections().all().stream()
        .anyMatch(each -> each instanceof DatabaseConnection database && database.isServer());
  }
}
