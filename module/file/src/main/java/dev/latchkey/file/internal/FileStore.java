package dev.latchkey.file.internal;

import dev.latchkey.internal.CommandName;
import dev.latchkey.internal.UserPaths;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.store.Connection;
import dev.latchkey.store.internal.PutCommand;
import dev.latchkey.store.internal.disk.StoreOnDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An encrypted directory that stores keysets and secrets on one machine, for one process, without a
 * server. Its key is stored elsewhere: a copy of the directory alone cannot be decrypted.
 */
public final class FileStore implements Connection, StoreOnDisk {

  private static final Logger logger = LoggerFactory.getLogger(FileStore.class);

  private final DirectoryLock lock;
  private final StoreFile file;
  private final KeysetStore keysets;
  private final FileSecretSource secrets;

  private FileStore(DirectoryLock lock, StoreFile file, Clock clock) {
    this.lock = lock;
    this.file = file;
    this.keysets = new FileKeysetStore(file, clock);
    this.secrets = new FileSecretSource(file, clock);
  }

  /**
   * Opens a store, and creates it if the directory does not exist or is empty. Everything in one
   * process that opens the same directory shares one lock; other processes are refused.
   *
   * @param directory directory of the store, relative to the working directory
   * @param keyFile absolute path of the file that contains the store's key, or null for {@code
   *     $CREDENTIALS_DIRECTORY/latchkey} if it exists, else {@code ~/.config/latchkey/[store
   *     id].key}
   * @throws dev.latchkey.StoreUnavailableException if the file system fails
   * @throws dev.latchkey.LatchkeyException if the directory, the key or the store's file is
   *     refused; no key and no document was created or changed
   */
  public static FileStore open(Path directory, @Nullable Path keyFile, Host host, Clock clock) {
    StoreDirectory storeDirectory =
        StoreDirectory.prepare(host.workingDirectory().resolve(directory).normalize());
    DirectoryLock lock = DirectoryLock.acquire(storeDirectory.path(), clock);
    try {
      synchronized (lock) {
        storeDirectory.clean();
        KeyFiles keys = new KeyFiles(keyFile, host, storeDirectory.path());
        StoreFile file =
            storeDirectory.holdsStore()
                ? StoreFile.open(storeDirectory, lock, keys)
                : create(directory, storeDirectory, lock, keys, host);
        return new FileStore(lock, file, clock);
      }
    } catch (RuntimeException ex) {
      lock.close();
      throw ex;
    }
  }

  private static StoreFile create(
      Path directory, StoreDirectory created, DirectoryLock lock, KeyFiles keys, Host host) {
    StoreFile file = StoreFile.create(created, lock, keys);
    elsewhere(directory, host.workingDirectory())
        .ifPresentOrElse(
            other ->
                logger.warn(
                    "Created an embedded store with new keys at {}, although there is one at {}. To"
                        + " decrypt what its keys encrypted, edit application.properties, and"
                        + " set latchkey.store.file.directory={}",
                    created.path(),
                    other,
                    UserPaths.asProperty(other)),
            () -> logger.info("Created an embedded store with new keys at {}", created.path()));
    return file;
  }

  /** Finds the store of an application that has run in a directory above or below this one. */
  private static Optional<Path> elsewhere(Path directory, Path workingDirectory) {
    if (directory.isAbsolute()) {
      return Optional.empty();
    }
    Stream<Path> above =
        Stream.iterate(workingDirectory, Objects::nonNull, Path::getParent).skip(1);
    try (Stream<Path> below = Files.list(workingDirectory)) {
      return Stream.concat(above, below)
          .map(each -> each.resolve(directory).normalize())
          .filter(each -> Files.isReadable(each) && new StoreDirectory(each).holdsStore())
          .findFirst();
    } catch (IOException ex) {
      return Optional.empty(); // only for a hint
    }
  }

  /**
   * Opens an existing store. Creates nothing.
   *
   * @throws MissingStoreException if the store does not exist
   */
  public static FileStore openExisting(
      Path directory, @Nullable Path keyFile, Host host, Clock clock) {
    Path path = host.workingDirectory().resolve(directory).normalize();
    if (!existsIn(path)) {
      throw new MissingStoreException(path);
    }
    return open(directory, keyFile, host, clock);
  }

  public static boolean existsIn(Path directory) {
    return new StoreDirectory(directory).holdsStore();
  }

  /** Returns the key file that a new store would create; empty if it would use an existing one. */
  public static Optional<Path> keyToCreate(@Nullable Path keyFile, Host host) {
    return Optional.of(new KeyFiles(keyFile, host, null).locate("new").path())
        .filter(Files::notExists);
  }

  @Override
  public Path directory() {
    return location().directory();
  }

  public StoreLocation location() {
    return file.location();
  }

  public KeysetStore keysets() {
    return keysets;
  }

  public KeyEncryptionKeys keyEncryptionKeys() {
    return file.keys().of(keysets);
  }

  public SecretSource secrets() {
    return secrets;
  }

  /** Returns the secrets for an application, whose messages advise a command with its profiles. */
  public SecretSource secrets(PutCommand put) {
    return secrets.advising(put);
  }

  /** Logs that the store is used for development, where its secrets need no warning. */
  public void announceForDevelopment() {
    secrets.doNotWarn();
    logger.info(
        "Using the {} for development. Before you deploy, set up a store for production with {}",
        file,
        CommandName.ofProjectIn("`latchkey init`"));
  }

  @Override
  public List<String> list(String path) {
    return file.read().secrets().keySet().stream()
        .filter(each -> path.isEmpty() || (each + "/").startsWith(path + "/"))
        .toList();
  }

  /** Closes this store. The last store that shares the directory's lock releases it. */
  @Override
  public void close() {
    if (file.close()) {
      lock.close();
    }
  }

  @Override
  public String toString() {
    return file.toString();
  }
}
