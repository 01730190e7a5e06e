package dev.latchkey.imports.internal;

import com.google.crypto.tink.Aead;
import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetOrigin;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.rotation.internal.KeysetDefinition;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.property.internal.InMemory;
import dev.latchkey.store.StoreContext;
import dev.latchkey.store.internal.ImportProblems;
import dev.latchkey.store.internal.disk.ProcessKind;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;

/**
 * Lets keysets start with imported keys. {@link KeysetImport} and what it needs are loaded only
 * while a keyset does not exist, or while the source of an import still exists.
 */
public final class KeysetImports implements AutoCloseable {

  private static final Logger logger = LoggerFactory.getLogger(KeysetImports.class);

  private static final String TRANSIT = "transit:";

  private static final Pattern TRANSIT_NAME = Pattern.compile("[A-Za-z0-9._-]{1,128}");

  private final Map<String, ImportFrom> sources;
  private final KeyEncryptionKeys keys;
  private final ListableBeanFactory beans;
  private final StoreContext context;
  private final Map<String, Origin> origins = new LinkedHashMap<>();

  public KeysetImports(
      Map<String, ImportFrom> sources,
      KeyEncryptionKeys keys,
      ListableBeanFactory beans,
      StoreContext context) {
    this.sources = sources;
    this.keys = keys;
    this.beans = beans;
    this.context = context;
  }

  /**
   * Lets a keyset start with the keys of its source, if it has one and does not exist. A test in
   * memory reads no other store.
   */
  public KeysetDefinition add(KeysetDefinition definition) {
    ImportFrom from = sources.get(definition.id().name());
    if (from == null
        || (from.isStore() && ProcessKind.isSpringTestInMemory(context.environment()))) {
      return definition;
    }
    Origin origin =
        new Origin(
            from,
            from.isStore() ? new ImportedStore(from, context, beans) : null,
            key(from),
            definition.template());
    origins.put(definition.id().name(), origin);
    return definition.startingFrom(origin);
  }

  /** Reports the outcome of each import once the keysets are open. */
  public void report(Function<String, KeysetSnapshot> held, ImportProblems problems) {
    origins.forEach((name, origin) -> origin.report(held.apply(name), problems));
  }

  /** Takes along the names of the data of each keyset that has just moved out of another store. */
  public void moveReferences(RotationService rotation) {
    origins.forEach((name, origin) -> origin.moveReferences(rotation.owned(name).orElseThrow()));
  }

  @Override
  public void close() {
    origins.values().forEach(Origin::close);
  }

  /**
   * Finds the key here, on the thread that creates beans. An invalid key is refused only when it is
   * used.
   */
  private @Nullable Supplier<Aead> key(ImportFrom from) {
    String key = from.key();
    if (key == null) {
      return null;
    }
    String name = key.startsWith(TRANSIT) ? key.substring(TRANSIT.length()) : "";
    if (TRANSIT_NAME.matcher(name).matches()) {
      return () -> keys.named(name).orElseThrow(() -> noServer(from));
    }
    if (beans.containsBean(key) && beans.isTypeMatch(key, Aead.class)) {
      Aead bean = beans.getBean(key, Aead.class);
      return () -> bean;
    }
    return () -> {
      throw new LatchkeyException(
          "Invalid %s.import-key: neither a Transit key nor a bean of type Aead"
              .formatted(from.property()),
          "Set it to 'transit:' and the name of a Transit key, or to the name of a bean of type"
              + " com.google.crypto.tink.Aead, such as one backed by a KMS. Never set it to a key"
              + " itself.");
    };
  }

  private static LatchkeyException noServer(ImportFrom from) {
    return new LatchkeyException(
        "%s.import-key names a Transit key, but the KMS is not Vault's Transit engine"
            .formatted(from.property()),
        "Set latchkey.kms.type=transit, or name a bean of type com.google.crypto.tink.Aead.");
  }

  private final class Origin implements KeysetOrigin {

    private final ImportFrom from;
    private final @Nullable ImportedStore store;
    private final @Nullable Supplier<Aead> key;
    private final KeysetTemplate configured;
    private volatile @Nullable KeysetImport started;
    private volatile boolean skipped;
    private volatile Set<Long> importedKeys = Set.of();

    Origin(
        ImportFrom from,
        @Nullable ImportedStore store,
        @Nullable Supplier<Aead> key,
        KeysetTemplate configured) {
      this.configured = configured;
      this.from = from;
      this.store = store;
      this.key = key;
    }

    @Override
    public KeysetEditor start(KeysetId id, KeysetTemplate template, Duration propagation) {
      KeysetImport starting = open();
      try {
        KeysetEditor imported = starting.start(id, template, propagation);
        started = starting;
        return imported;
      } catch (LatchkeyException ex) {
        boolean mayBeMadeUp =
            ProcessKind.isSpringTestInMemory(context.environment())
                || InMemory.isSlice(context.environment());
        if (from.kind() != ImportFrom.Kind.PROPERTY || !mayBeMadeUp) {
          throw ex;
        }
        logger.info("Keyset {} starts with new keys in this test: {}", id.name(), ex.getMessage());
        skipped = true;
        return KeysetEditor.create(id, template, propagation);
      }
    }

    private KeysetImport open() {
      return new KeysetImport(from, store, key, context.environment());
    }

    void report(KeysetSnapshot held, ImportProblems problems) {
      if (skipped) {
        return;
      }
      KeysetImport done = started;
      if (done != null || from.exists(context.environment())) {
        KeysetImport source = done != null ? done : open();
        source.report(held, configured, problems);
        importedKeys = source.importedKeys();
      } else {
        logger.info(
            "Keyset {} already exists: ignoring {}.import-from; remove it once every environment has imported the keys",
            held.metadata().name(),
            from.property());
      }
    }

    @Override
    public Set<Long> importedKeys() {
      return importedKeys;
    }

    void moveReferences(KeysetOwner moved) {
      if (store == null || started == null) {
        return;
      }
      try {
        moved.data().inherit(store.references(moved.definition().id()));
      } catch (LatchkeyException ex) {
        logger.warn(
            "Keyset {}: could not read which data was registered in {}: {}. Start every variant of"
                + " the application once before you disable or destroy a key",
            moved.name(),
            from,
            ex.getMessage());
      }
    }

    void close() {
      if (store != null) {
        store.close();
      }
    }
  }
}
