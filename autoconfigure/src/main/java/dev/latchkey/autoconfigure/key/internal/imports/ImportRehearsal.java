package dev.latchkey.autoconfigure.key.internal.imports;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.store.StoreContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.springframework.beans.factory.support.StaticListableBeanFactory;

/**
 * Does with the source of an import what startup would do, and stores nothing. It opens only files
 * in cleartext and embedded stores: other sources need the application's archive, beans or logins.
 */
public final class ImportRehearsal {

  private final ImportFrom from;
  private final StoreContext context;

  /**
   * @param directory the application's working directory
   */
  public ImportRehearsal(ImportFrom from, Path directory, StoreContext application) {
    this.from = from.startedIn(directory);
    this.context = application;
  }

  /**
   * Starts a keyset with the imported keys.
   *
   * @return false if the source cannot be opened here
   * @throws LatchkeyException if startup would fail on this machine
   */
  public boolean start(KeysetId keyset, KeysetTemplate template) {
    if (from.hasPath() && !from.exists()) {
      throw new LatchkeyException(
          "%s.import-from: %s does not exist".formatted(from.property(), from),
          "Correct the property, or run the command where the application runs.");
    }
    Optional<KeysetEditor> started = with(keyset, it -> it.start(keyset, template, Duration.ZERO));
    return started.isPresent();
  }

  /** The IDs of the source's keys that a keyset lacks; empty if they cannot be read here. */
  public Optional<Set<Long>> missingIn(KeysetMetadata held) {
    try {
      return with(new KeysetId(held.owner(), held.name()), it -> it.missingIn(held));
    } catch (LatchkeyException ex) {
      return Optional.empty(); // startup only warns, since the keyset exists
    }
  }

  private <T> Optional<T> with(KeysetId keyset, Function<KeysetImport, T> use) {
    if (!from.hasPath() || from.key() != null) {
      return Optional.empty();
    }
    if (!from.isStore()) {
      return Optional.of(use.apply(new KeysetImport(from, null, null)));
    }
    try (ImportedStore store = new ImportedStore(from, context, new StaticListableBeanFactory())) {
      return store.opens(keyset)
          ? Optional.of(use.apply(new KeysetImport(from, store, null)))
          : Optional.empty();
    }
  }
}
