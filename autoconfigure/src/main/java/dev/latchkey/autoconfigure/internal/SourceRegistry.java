package dev.latchkey.autoconfigure.internal;

import dev.latchkey.env.internal.raw.SuppliedSecrets;
import dev.latchkey.internal.Purpose;
import dev.latchkey.memory.internal.MemorySecretSource;
import dev.latchkey.property.internal.ProcessPurpose;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.store.Backend;
import dev.latchkey.store.SecretSources;
import dev.latchkey.store.StoreContext;
import dev.latchkey.store.internal.SecretsWithoutStore;
import dev.latchkey.store.internal.UnansweredReferences;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Decides which source answers each prefix in one application, and opens it on first need. The
 * first of these that has the prefix answers:
 *
 * <ol>
 *   <li>a {@link SecretSource} bean, for rotating secrets only: properties are read before beans
 *       exist
 *   <li>what a test or a training run {@linkplain SuppliedSecrets supplies}
 *   <li>a source that the application or a module {@linkplain SecretSources registers}
 *   <li>for {@code vault@}, a {@linkplain SecretsWithoutStore sealed file}
 *   <li>for {@code vault@}, the first {@linkplain dev.latchkey.store.StoreProvider#secrets store}
 *       that has secrets: Vault if it is configured, wherever the keysets are
 * </ol>
 */
public final class SourceRegistry {

  private final Supplier<StoreContext> contexts;

  private final Supplier<Backend> store;

  private final Map<String, Entry> entries = new HashMap<>();

  private volatile @Nullable SecretSource ofStore;

  private volatile @Nullable SecretSource withoutStore;

  /**
   * @param contexts creates the context in which a source is opened; not that of the store, whose
   *     connections may need beans that log in with a secret
   * @param store returns the application's store, and opens it on first need
   */
  public SourceRegistry(Supplier<StoreContext> contexts, Supplier<Backend> store) {
    this.contexts = contexts;
    this.store = store;
  }

  /** Returns the source of a prefix for references in properties. */
  public SecretSource get(String prefix) {
    return entry(prefix).source().orElseGet(() -> use(store));
  }

  /**
   * Returns the source of a prefix for rotating secrets. It may use beans from now on, such as the
   * application's own client of AWS.
   *
   * @param own the beans that are sources
   * @param backend the bean of the store, which may be the application's own
   */
  public SecretSource get(
      String prefix,
      Stream<SecretSource> own,
      Supplier<Backend> backend,
      ListableBeanFactory beans,
      ConfigurableEnvironment environment) {
    if (ProcessPurpose.in(environment) == Purpose.TRAINING) {
      return new InventedSecrets(
          new RotatingOverrides(prefix, environment).writeTo(new MemorySecretSource()));
    }
    if (storeHas(prefix) && !beans.containsBean("latchkeyBackend")) {
      use(backend); // the application's own store is reported even if a bean replaces it
    }
    return own.filter(each -> each.prefix().equals(prefix))
        .findFirst()
        .orElseGet(() -> forRotating(prefix, backend, beans, environment));
  }

  private SecretSource forRotating(
      String prefix,
      Supplier<Backend> backend,
      ListableBeanFactory beans,
      ConfigurableEnvironment environment) {
    RotatingOverrides overrides = new RotatingOverrides(prefix, environment);
    boolean isInMemory = StoreChoice.isInMemory(environment);
    if (isInMemory
        && !storeHas(prefix)
        && !SuppliedSecrets.in(environment).replacesSources()
        && overrides.areComplete()) {
      return overrides.writeTo(new MemorySecretSource());
    }
    Optional<SecretSource> other = entry(prefix).sourceWith(beans);
    SecretSource source = other.orElseGet(() -> use(backend));
    return isInMemory
            && (other.isEmpty() ? backend.get().isInMemory() : source instanceof MemorySecretSource)
        ? overrides.writeTo(source)
        : source;
  }

  /** Returns the source of a prefix if it is open, and is not the store. */
  synchronized Optional<SecretSource> ifOpen(String prefix) {
    return Optional.ofNullable(entries.get(prefix)).flatMap(Entry::source);
  }

  /** Forgets the sources, so that they are opened again. */
  synchronized void clear() {
    entries.clear();
    ofStore = null;
    withoutStore = null;
  }

  private synchronized Entry entry(String prefix) {
    Entry entry = entries.get(prefix); // not computeIfAbsent: opening one may open another
    if (entry == null) {
      StoreContext context = contexts.get();
      entry = new Entry(open(prefix, context), context);
      entries.put(prefix, entry);
    }
    return entry;
  }

  private Optional<SecretSource> open(String prefix, StoreContext context) {
    if (SuppliedSecrets.in(context.environment()).replacesSources()) {
      return storeHas(prefix)
          ? Optional.empty()
          : Optional.of(SecretSources.inMemory(prefix, context.environment()));
    }
    return Optional.of(SecretSources.find(prefix, context))
        .filter(found -> !(found instanceof UnansweredReferences && storeHas(prefix)))
        .or(() -> openWithoutStore(context.environment()));
  }

  private Optional<SecretSource> openWithoutStore(ConfigurableEnvironment environment) {
    Optional<SecretSource> source =
        SecretsWithoutStore.in(environment).map(it -> it.open(environment));
    withoutStore = source.orElse(null);
    return source;
  }

  private SecretSource use(Supplier<Backend> backend) {
    SecretSource source = backend.get().secrets();
    ofStore = source;
    return source;
  }

  /** Whether the store answers a prefix that no other source has. */
  public static boolean storeHas(String prefix) {
    return prefix.equals(SecretReference.VAULT);
  }

  /** Whether a secret was requested from the store. */
  public boolean usesStore() {
    return ofStore != null;
  }

  /** Names the source of a prefix for the startup summary. Opens nothing. */
  public String describe(String prefix) {
    SecretSource source = withoutStore != null ? withoutStore : ofStore;
    return source != null && storeHas(prefix) ? source.description() : prefix + "@";
  }

  /**
   * The source and the context of a prefix.
   *
   * @param source empty if the store answers
   */
  private record Entry(Optional<SecretSource> source, StoreContext context) {

    Optional<SecretSource> sourceWith(ListableBeanFactory beans) {
      source.ifPresent(found -> context.connections().useBeans(beans));
      return source;
    }
  }
}
