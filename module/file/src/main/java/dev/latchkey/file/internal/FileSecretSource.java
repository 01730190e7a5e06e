package dev.latchkey.file.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.file.internal.PendingChanges.Change;
import dev.latchkey.file.internal.StoreContents.Secret;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.internal.IssuedCredentials;
import dev.latchkey.store.internal.PutCommand;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores secrets in the store's file: the ten newest versions of each path, like Vault. */
final class FileSecretSource implements SecretSource {

  private static final Logger logger = LoggerFactory.getLogger(FileSecretSource.class);

  private final StoreFile file;
  private final Clock clock;
  private final AtomicBoolean warned;
  private final PutCommand put;

  FileSecretSource(StoreFile file, Clock clock) {
    this(file, clock, new AtomicBoolean(), PutCommand.PLAIN);
  }

  private FileSecretSource(StoreFile file, Clock clock, AtomicBoolean warned, PutCommand put) {
    this.file = file;
    this.clock = clock;
    this.warned = warned;
    this.put = put;
  }

  /** Returns the same secrets, with another command as the advice for a missing field. */
  FileSecretSource advising(PutCommand put) {
    return new FileSecretSource(file, clock, warned, put);
  }

  @Override
  public Optional<SecretValue> read(String path, @Nullable String version) {
    warnOnce();
    List<Secret> versions = file.read().versions(path);
    if (versions.isEmpty()) {
      return Optional.empty();
    }
    Secret newest = versions.getLast();
    if (version == null) {
      return Optional.of(value(path, newest));
    }
    return Optional.of(
        versions.stream()
            .filter(secret -> String.valueOf(secret.version()).equals(version))
            .findFirst()
            .map(secret -> value(path, secret))
            .orElseThrow(() -> versionMissing(path, version, versions.get(0), newest)));
  }

  @Override
  public void write(String path, Map<String, @Nullable Object> fields, long expectedVersion) {
    file.update(
        contents -> {
          List<Secret> versions = contents.versions(path);
          long version = versions.isEmpty() ? 0 : versions.getLast().version();
          if (version != expectedVersion) {
            throw new WriteConflictException(path, expectedVersion);
          }
          Secret next = new Secret(fields, version + 1, clock.instant());
          return new Change<>(contents.with(path, next), next);
        });
  }

  @Override
  public boolean mayWrite(String path) {
    return true;
  }

  @Override
  public Optional<String> howToWrite(String path, String field, boolean isFirst) {
    return IssuedCredentials.howToGet(path).isPresent()
        ? Optional.empty()
        : Optional.of(put.advice(path, field));
  }

  /** Whether a restart would find the secrets. If the store has keysets, they report that. */
  @Override
  public Optional<String> problem() {
    try {
      StoreContents contents = file.read();
      if (contents.documents().isEmpty() && !contents.secrets().isEmpty()) {
        file.keys().requireInFile("the " + file);
      }
      return Optional.empty();
    } catch (LatchkeyException ex) {
      return Optional.of(ex.getMessage() + ".\n" + ex.action());
    }
  }

  @Override
  public String description() {
    return file.toString();
  }

  void doNotWarn() {
    warned.set(true);
  }

  /** Waits until logging is initialized, since the first reads come before that. */
  private void warnOnce() {
    if (logger.isWarnEnabled() && warned.compareAndSet(false, true)) {
      logger.warn(
          "Reading secrets from the {}, which is local to this machine and user. For shared or"
              + " protected secrets, set latchkey.store.type=vault, or use a master key with"
              + " latchkey.sealed-file",
          file);
    }
  }

  private static SecretValue value(String path, Secret secret) {
    return SecretValue.keyValue(path, secret.fields(), secret.version(), secret.createdAt(), true);
  }

  private LatchkeyException versionMissing(
      String path, String version, Secret oldest, Secret newest) {
    return new LatchkeyException(
        "%s has no version %s in the %s".formatted(path, version, file),
        "Use a version from %s to %s, or omit it for the newest."
            .formatted(oldest.version(), newest.version()));
  }
}
