package dev.latchkey.imports.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.store.StoreContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.StaticListableBeanFactory;

/**
 * Does with the source of an import what startup would do, and stores nothing. It opens only
 * properties, files that need no KMS, and embedded stores: other sources need the application's
 * archive, beans or logins.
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
   * @param doubts receives a warning for each guess
   * @return why that is not possible here, though startup may succeed; empty if it is
   * @throws LatchkeyException if startup would fail on this machine
   */
  public Optional<String> start(
      KeysetId keyset, KeysetTemplate template, Consumer<Problem> doubts) {
    if (!findsSource()) {
      throw new LatchkeyException(
          "%s.import-from: '%s' does not exist".formatted(from.property(), from),
          "Correct the property, or run the command where the application runs.");
    }
    if (!isOpenable()) {
      return Optional.of("only the application can open " + from);
    }
    try (ImportedStore store = store()) {
      Optional<String> obstacle = store == null ? Optional.empty() : store.whyUnreadable(keyset);
      if (obstacle.isEmpty()) {
        KeysetImport source = new KeysetImport(from, store, null, context.environment());
        KeysetEditor ignored = source.start(keyset, template, Duration.ZERO);
        source.doubts().forEach(doubts);
      }
      return obstacle;
    }
  }

  /**
   * Compares a keyset with the source; empty if that cannot be read here.
   *
   * @throws LatchkeyException if a sample token is set, and the source does not verify it
   */
  public Optional<ImportOutcome> compare(KeysetSnapshot held, KeysetTemplate template) {
    if (!isOpenable()) {
      return Optional.empty();
    }
    try (ImportedStore store = store()) {
      return Optional.of(
          new KeysetImport(from, store, null, context.environment()).compare(held, template));
    } catch (LatchkeyException ex) {
      if (from.options().sampleToken() != null) {
        throw ex;
      }
      return Optional.empty(); // startup only warns, since the keyset exists
    }
  }

  /** Returns false if the source is a file or a directory that this machine lacks. */
  public boolean findsSource() {
    return !from.hasPath() || from.exists(context.environment());
  }

  private boolean isOpenable() {
    return (from.hasPath() || from.kind() == ImportFrom.Kind.PROPERTY) && from.key() == null;
  }

  private @Nullable ImportedStore store() {
    return from.isStore()
        ? new ImportedStore(from, context, new StaticListableBeanFactory())
        : null;
  }
}
