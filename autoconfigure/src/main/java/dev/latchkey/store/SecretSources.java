package dev.latchkey.store;

import dev.latchkey.internal.NearestName;
import dev.latchkey.property.internal.Modules;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.store.internal.ForgottenPrefix;
import dev.latchkey.store.internal.UnansweredReferences;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.core.io.support.SpringFactoriesLoader.ArgumentResolver;
import org.springframework.util.ClassUtils;

/**
 * Finds the source of references with a prefix. Sources of modules are registered in {@code
 * META-INF/spring.factories}; their constructor may take the {@link StoreContext}. It is called
 * even if no reference has the source's prefix, so a source binds its properties in {@link
 * SecretSource#open()}.
 *
 * @since 0.1
 */
public final class SecretSources {

  private SecretSources() {}

  /** The source of a prefix, or one that refuses every reference with the reason. */
  public static SecretSource find(String prefix, StoreContext context) {
    Map<String, SecretSource> all = all(context);
    SecretSource source = all.get(prefix);
    if (source == null) {
      return unanswered(prefix, all.keySet());
    }
    ForgottenPrefix.warnOf(source, context.environment());
    source.open();
    return context.connections().calls().observe(SecretSource.class, prefix, source);
  }

  /**
   * The prefixes of the registered sources, and of Latchkey's own modules. Opens no source.
   *
   * @since 0.1
   */
  public static Set<String> prefixes(StoreContext context) {
    return withOwn(all(context).keySet());
  }

  private static Set<String> withOwn(Collection<String> registered) {
    Set<String> names = new TreeSet<>(registered);
    names.addAll(SecretReference.BUILT_IN_PREFIXES);
    return names;
  }

  /** A source of a prefix for tests that have all secrets in memory. */
  public static SecretSource inMemory(String prefix, ConfigurableEnvironment environment) {
    return MemoryStoreProvider.secrets(prefix, environment);
  }

  private static Map<String, SecretSource> all(StoreContext context) {
    Map<String, SecretSource> all = new LinkedHashMap<>();
    SecretSource registered = context.registered(SecretSource.class);
    if (registered != null) {
      all.put(registered.prefix(), registered);
    }
    SpringFactoriesLoader.forDefaultResourceLocation(ClassUtils.getDefaultClassLoader())
        .load(SecretSource.class, ArgumentResolver.of(StoreContext.class, context))
        .forEach(each -> all.putIfAbsent(each.prefix(), each));
    return all;
  }

  /** Access policies for the secrets that the sources answer. */
  static StorePolicies policies(StoreContext context) {
    return all(context).values().stream()
        .filter(StorePolicies.class::isInstance)
        .map(StorePolicies.class::cast)
        .reduce(StorePolicies.NONE, StorePolicies::and);
  }

  private static SecretSource unanswered(String prefix, Collection<String> known) {
    String module = Modules.of(prefix + "@").orElse(null);
    if (module != null) {
      return new UnansweredReferences(
          prefix,
          "it needs a module that is not on the class path",
          "Add the dependency %s.".formatted(module));
    }
    Set<String> names = withOwn(known);
    return new UnansweredReferences(
        prefix,
        "no source answers the prefix '%s@'".formatted(prefix),
        NearestName.of(prefix, names)
            .map("Did you mean '%s@'?"::formatted)
            .orElse(
                "Use one of %s@, or register a SecretSource with this prefix. A SecretSource bean serves"
                        .formatted(String.join("@, ", names))
                    + " rotating secrets only: for properties, use a"
                    + " BootstrapRegistryInitializer."));
  }
}
