package dev.latchkey.imports.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.internal.KeysetReading;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.document.internal.ReferenceNames;
import dev.latchkey.key.document.internal.ReferenceNames.Names;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.store.Backend;
import dev.latchkey.store.StoreContext;
import dev.latchkey.store.internal.UnnamedApplication;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.beans.factory.ListableBeanFactory;

/** A store and its KMS that a keyset is moved out of. Nothing is changed there. */
final class ImportedStore implements AutoCloseable {

  private final ImportFrom from;
  private final StoreContext context;
  private final Supplier<Backend> backend;

  /**
   * Opens the store on the thread that creates beans, since it may need some. A failure matters
   * only if the keyset is read.
   */
  ImportedStore(ImportFrom from, StoreContext application, ListableBeanFactory beans) {
    this.from = from;
    this.context = application.ofAnotherStore(from.storeProperties());
    this.backend = open(beans);
  }

  private Supplier<Backend> open(ListableBeanFactory beans) {
    try {
      Backend opened = Backend.create(context);
      opened.useBeans(beans);
      return () -> opened;
    } catch (LatchkeyException ex) {
      return () -> {
        throw ex;
      };
    }
  }

  /**
   * @throws LatchkeyException if the store can't be opened, or does not contain the keyset
   */
  KeysetSnapshot load(KeysetId keyset) {
    try {
      return find(keyset)
          .or(
              () ->
                  backend.get().shared()
                      ? Optional.empty()
                      : find(new KeysetId(UnnamedApplication.OWNER, keyset.name())))
          .orElseThrow(
              () ->
                  new LatchkeyException(
                      "%s does not contain keyset %s".formatted(from, keyset),
                      "Name the store that the application used. The name of the keyset and"
                          + " spring.application.name must not change. A keyset of another owner"
                          + " cannot be imported: to take over a table of another service, see"
                          + " Latchkey's docs/start/workers.md."));
    } catch (LatchkeyException ex) {
      throw new LatchkeyException(
          from.named(String.valueOf(ex.getMessage())), from.named(ex.action()), ex);
    }
  }

  /** Why it cannot be read; empty if it can, whatever it contains. */
  Optional<String> whyUnreadable(KeysetId keyset) {
    try {
      Optional<KeysetSnapshot> ignored = find(keyset);
      return Optional.empty();
    } catch (LatchkeyException ex) {
      return Optional.of(from.named(String.valueOf(ex.getMessage())));
    }
  }

  /**
   * The names of the data that was registered for a keyset.
   *
   * @throws LatchkeyException if they can't be read
   */
  Names references(KeysetId keyset) {
    ReferenceNames names = new ReferenceNames(backend.get().keysets());
    Names own = names.load(keyset);
    return !own.equals(Names.NONE) || backend.get().shared()
        ? own
        : names.load(new KeysetId(UnnamedApplication.OWNER, keyset.name()));
  }

  private Optional<KeysetSnapshot> find(KeysetId keyset) {
    return new KeysetRepository(backend.get().keysets(), backend.get().keyEncryptionKeys())
        .load(keyset, null)
        .map(KeysetReading::snapshot);
  }

  /**
   * @throws LatchkeyException if a keyset of the template can't hold the keys
   */
  void requireSamePrimitives(KeysetSnapshot moved, KeysetTemplate template) {
    for (KeyMetadata key : moved.metadata().keys()) {
      if (KeysetTemplate.of(key.template()).family() != template.family()) {
        throw new LatchkeyException(
            "%s contains keys of template %s, which has other primitives than %s"
                .formatted(from, key.template(), template.name()),
            "Set the keyset's template to %s.".formatted(key.template()));
      }
    }
  }

  @Override
  public void close() {
    context.connections().close();
  }
}
