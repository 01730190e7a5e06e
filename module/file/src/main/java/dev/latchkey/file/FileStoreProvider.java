package dev.latchkey.file;

import dev.latchkey.file.internal.FileStore;
import dev.latchkey.file.internal.Host;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.store.StoreContext;
import dev.latchkey.store.StoreProvider;
import java.nio.file.Files;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/** Opens the embedded store, an encrypted directory. */
@Order(Ordered.LOWEST_PRECEDENCE)
final class FileStoreProvider implements StoreProvider {

  private final Host host;
  private final boolean inContainer;

  FileStoreProvider() {
    this(Host.current(), Containers.surround(System.getenv(), Files::exists));
  }

  FileStoreProvider(Host host, boolean inContainer) {
    this.host = host;
    this.inContainer = inContainer;
  }

  @Override
  public String type() {
    return "file";
  }

  @Override
  public boolean isDefault(StoreContext context) {
    new EmbeddedStoreDefault(context.environment(), inContainer).check();
    return true;
  }

  @Override
  public boolean isShared() {
    return false;
  }

  @Override
  public String defaultKms() {
    return FileKmsProvider.TYPE;
  }

  @Override
  public KeysetStore open(StoreContext context) {
    return store(context).keysets();
  }

  @Override
  public @Nullable SecretSource secrets(StoreContext context, boolean storesKeysets) {
    return storesKeysets ? store(context).secrets() : null;
  }

  private FileStore store(StoreContext context) {
    return context.connect(FileStore.class, () -> connect(context));
  }

  private FileStore connect(StoreContext context) {
    FileStoreProperties properties =
        context.bind(FileStoreProperties.PREFIX, FileStoreProperties.class);
    return context.readOnly()
        ? FileStore.openExisting(
            properties.directoryPath(), properties.keyPath(), host, context.clock())
        : FileStore.open(properties.directoryPath(), properties.keyPath(), host, context.clock());
  }
}
