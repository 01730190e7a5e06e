package dev.latchkey.env.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.DaemonThreads;
import dev.latchkey.internal.Parallel;
import dev.latchkey.secret.LookupStatus;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.internal.LineBreaks;
import dev.latchkey.secret.internal.SecretLookups;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Lookups in sources that are opened for their first lookup. References that are needed soon can be
 * read ahead in the background.
 */
final class LazyLookups {

  private final Function<String, SecretSource> sources;
  private final Map<String, SecretLookups> lookups = new ConcurrentHashMap<>();
  private final ThreadFactory threads = DaemonThreads.named("latchkey-lookups");
  private final ScopedValue<Boolean> inSource = ScopedValue.newInstance();
  private final Set<String> opening = new HashSet<>();
  private final Set<SecretReference> examined = ConcurrentHashMap.newKeySet();
  private final LineBreaks lineBreaks = LineBreaks.logged();

  private Begun begun = new Begun(Set.of(), CompletableFuture.completedFuture(Map.of()));

  /**
   * @param sources opens the source of a prefix
   */
  LazyLookups(Function<String, SecretSource> sources) {
    this.sources = sources;
  }

  String get(SecretReference reference) {
    String text = open(reference.prefix()).get(reference);
    examine(reference);
    return text;
  }

  SecretValue getAll(SecretReference path) {
    return open(path.prefix()).getAll(path);
  }

  /**
   * Starts reading in the background. {@link #readAll} reports failures of references that are
   * still needed.
   */
  void begin(Set<SecretReference> references) {
    if (references.isEmpty()) {
      return;
    }
    begun =
        new Begun(
            references,
            CompletableFuture.supplyAsync(
                () -> read(references), task -> threads.newThread(inSource(task)).start()));
  }

  void clear() {
    lookups.clear();
  }

  boolean hasRead(SecretReference reference) {
    SecretLookups open = lookups.get(reference.prefix());
    return open != null && open.hasRead(reference);
  }

  Optional<SecretValue> found(SecretReference reference) {
    return Optional.ofNullable(lookups.get(reference.prefix()))
        .flatMap(open -> open.found(reference));
  }

  Optional<LookupStatus> status(String property, SecretReference reference) {
    return Optional.ofNullable(lookups.get(reference.prefix()))
        .flatMap(open -> open.status(property, reference));
  }

  /**
   * Returns whether the current thread is opening or reading a source. A source may use properties,
   * and lookups in other sources: if that waited for all reads, it would wait for itself.
   */
  boolean isInSource() {
    return inSource.isBound() || Thread.holdsLock(this);
  }

  /** Marks the thread of a task while the task runs. */
  private Runnable inSource(Runnable task) {
    return () -> ScopedValue.where(inSource, true).run(task);
  }

  /** Reads paths in parallel, unless they are being read already, and returns failures. */
  Map<SecretReference, LatchkeyException> readAll(Set<SecretReference> references) {
    Map<SecretReference, LatchkeyException> failures = new LinkedHashMap<>();
    if (!Collections.disjoint(begun.references(), references)) {
      failures.putAll(begun.failures());
      failures.keySet().retainAll(references);
    }
    Set<SecretReference> rest = new LinkedHashSet<>(references);
    rest.removeAll(begun.references());
    failures.putAll(read(rest));
    references.forEach(this::examine);
    return failures;
  }

  private void examine(SecretReference reference) {
    found(reference)
        .filter(value -> examined.add(reference))
        .ifPresent(value -> lineBreaks.examine(reference, value));
  }

  private Map<SecretReference, LatchkeyException> read(Set<SecretReference> references) {
    Map<String, List<SecretReference>> byPrefix =
        references.stream().collect(Collectors.groupingBy(SecretReference::prefix));
    byPrefix.keySet().forEach(this::open);
    Map<SecretReference, LatchkeyException> failures = new HashMap<>();
    Parallel.withThreads(
        executor -> {
          Executor readers = task -> executor.execute(inSource(task));
          byPrefix.forEach((prefix, all) -> failures.putAll(open(prefix).readAll(all, readers)));
        });
    return failures;
  }

  private SecretLookups open(String prefix) {
    SecretLookups open = lookups.get(prefix);
    return open != null ? open : openFirst(prefix);
  }

  private synchronized SecretLookups openFirst(String prefix) {
    SecretLookups open = lookups.get(prefix);
    if (open == null) {
      if (!opening.add(prefix)) {
        throw new LatchkeyException(
            "The property configures the connection to the store that would resolve it",
            "Properties that configure the store's location and authentication cannot contain"
                + " references. Set a literal value, for example with an environment variable.");
      }
      try {
        open = new SecretLookups(sources.apply(prefix), new SecureRandom(), Clock.systemUTC());
        lookups.put(prefix, open);
      } finally {
        opening.remove(prefix);
      }
    }
    return open;
  }

  private record Begun(
      Set<SecretReference> references,
      CompletableFuture<Map<SecretReference, LatchkeyException>> outcome) {

    Map<SecretReference, LatchkeyException> failures() {
      try {
        return outcome.join();
      } catch (CompletionException ex) {
        throw ex.getCause() instanceof RuntimeException failure ? failure : ex;
      }
    }
  }
}
