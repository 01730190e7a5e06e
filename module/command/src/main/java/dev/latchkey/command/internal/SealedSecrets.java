package dev.latchkey.command.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.sealed.internal.MasterKeys;
import dev.latchkey.sealed.internal.SealedFile;
import dev.latchkey.sealed.internal.SealedFileWriter;
import dev.latchkey.sealed.internal.SealedSecretSource;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.store.Connection;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The sealed file as a store of the command. Only reading a value needs the master key. */
public final class SealedSecrets implements SecretSource, Connection {

  static final String SET_KEY =
      "Set the variable LATCHKEY_MASTER_KEY_FILE to the file with the master key.";

  private final Path location;
  private final String description;
  private final MasterKeys keys;

  /** The file as this command has read and changed it, without the changes of other processes. */
  private SealedFile known;

  /** Decrypts the whole file on first need, as the application does. */
  private SecretSource opened;

  SealedSecrets(Path location, String description, SealedFile content, MasterKeys keys) {
    this.location = location;
    this.description = description;
    this.known = content;
    this.keys = keys;
    this.opened = new SealedSecretSource(content, keys);
  }

  /** The configured keys, which need not open the file. */
  public MasterKeys keys() {
    return keys;
  }

  public synchronized String keyId() {
    return known.keyId();
  }

  /** Fails unless all values can be read. */
  public synchronized void requireKey() {
    if (!known.isOpenedBy(keys)) {
      throw missingKey();
    }
    opened.open();
  }

  private LatchkeyException missingKey() {
    return new LatchkeyException(
        "The %s needs the master key %s (found %s)"
            .formatted(
                description, keyId(), keys.isEmpty() ? "none" : String.join(", ", keys.ids())),
        SET_KEY);
  }

  /** Reads the names of the fields, with masked values. Needs no key. */
  public synchronized Optional<SecretValue> readMasked(String path, @Nullable String version) {
    return version != null ? opened.read(path, version) : withEachField(path, "******");
  }

  @Override
  public synchronized Optional<SecretValue> read(String path, @Nullable String version) {
    requireKey();
    return opened.read(path, version);
  }

  /** Reads before a write. Without the key, each value is the exception that asks for the key. */
  @Override
  public synchronized Optional<SecretValue> readNewest(String path) {
    return known.isOpenedBy(keys)
        ? value(path, known.open(path, keys))
        : withEachField(path, missingKey());
  }

  private Optional<SecretValue> withEachField(String path, Object value) {
    Map<String, Object> fields = new TreeMap<>();
    known.fields(path).forEach(field -> fields.put(field, value));
    return value(path, fields);
  }

  private static Optional<SecretValue> value(String path, Map<String, ?> fields) {
    return fields.isEmpty() ? Optional.empty() : Optional.of(SecretValue.keyValue(path, fields, 0));
  }

  /**
   * Changes only the lines that differ from what {@link #readNewest} returns. The file has no
   * versions, so a conflict is a new field that another process has added too.
   */
  @Override
  public synchronized void write(
      String path, Map<String, @Nullable Object> fields, long expectedVersion) {
    Set<String> before = known.fields(path);
    Map<String, String> changed = SecretValue.keyValue(path, fields, 0).texts();
    Set<String> removed = new HashSet<>(before);
    removed.removeIf(field -> fields.containsKey(field) || changed.containsKey(field));
    readNewest(path).ifPresent(held -> held.texts().forEach(changed::remove));
    SealedFile ignored =
        SealedFileWriter.update(
            location,
            current -> {
              if (current.fields(path).stream()
                  .anyMatch(field -> changed.containsKey(field) && !before.contains(field))) {
                throw new WriteConflictException(path, expectedVersion);
              }
              return current.without(path, removed).with(path, changed);
            });
    known = known.without(path, removed).with(path, changed);
    opened = new SealedSecretSource(known, keys);
  }

  @Override
  public boolean mayWrite(String path) {
    return true;
  }

  @Override
  public synchronized Optional<String> howToGenerate(String path, String field) {
    return opened.howToGenerate(path, field);
  }

  @Override
  public synchronized List<String> list(String path) {
    String parent = path.isEmpty() || path.endsWith("/") ? path : path + "/";
    return known.paths().stream().filter(each -> (each + "/").startsWith(parent)).sorted().toList();
  }

  @Override
  public String description() {
    return description;
  }

  @Override
  public void close() {}
}
