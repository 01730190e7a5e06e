package dev.latchkey.env.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.env.internal.imports.SecretConfigDataResource;
import dev.latchkey.env.internal.imports.SecretImport;
import dev.latchkey.env.internal.raw.RawProperties;
import dev.latchkey.env.internal.raw.ReferenceUse;
import dev.latchkey.env.internal.raw.ReferenceUses;
import dev.latchkey.env.internal.text.SecretLookupException;
import dev.latchkey.env.internal.text.SecretLookupException.Failure;
import dev.latchkey.secret.AbsentSecretException;
import dev.latchkey.secret.SecretReference;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Reads the imports and references of an environment, with paths in parallel. */
final class Reading {

  private final RawProperties properties;
  private final LazyLookups lookups;
  private final Imports imports;
  private final Set<SecretReference> read = new LinkedHashSet<>();
  private final Map<SecretReference, LatchkeyException> unread = new LinkedHashMap<>();
  private final List<Failure> failures = new ArrayList<>();

  Reading(RawProperties properties, LazyLookups lookups, Imports imports) {
    this.properties = properties;
    this.lookups = lookups;
    this.imports = imports;
  }

  /**
   * Reads imports first, since imported properties may contain references, then references.
   *
   * @param generates whether to generate the missing values that references ask for
   * @throws SecretLookupException if a required import or reference was not read
   */
  void readAll(List<SecretConfigDataResource> unknown, boolean generates) {
    if (!properties.isEnabled()) {
      forEachImport(unknown, this::refuse);
      failIfIncomplete();
      return;
    }
    readImports(unknown, () -> needed(new ArrayList<>()).keySet());
    readReferences(each -> generates);
  }

  /** Reads imports, together with references that are known before the imports are read. */
  void readImports(
      List<SecretConfigDataResource> unknown, Supplier<Set<SecretReference>> references) {
    if (unknown.isEmpty()) {
      return;
    }
    List<SecretConfigDataResource> needed = new ArrayList<>();
    forEachImport(
        unknown,
        each -> {
          if (!imports.takeOverridden(each, properties)) {
            needed.add(each);
          }
        });
    Set<SecretReference> together = new LinkedHashSet<>();
    needed.forEach(each -> together.add(each.imported().path()));
    references.get().forEach(each -> together.add(each.generating(null)));
    read(together);
    forEachImport(needed, this::take);
    failIfIncomplete();
  }

  private void take(SecretConfigDataResource resource) {
    SecretReference path = resource.imported().path();
    LatchkeyException failure = unread.get(path);
    if (failure == null) {
      imports.take(resource, lookups.getAll(path));
    } else if (!imports.takeNothing(resource, failure, properties.insteadOf(path).isPresent())) {
      throw failure;
    }
  }

  /** Returns what can be read before the environment is complete. Generates nothing. */
  Set<SecretReference> neededSoon() {
    Set<SecretReference> soon = new LinkedHashSet<>();
    try {
      properties.imports().stream()
          .map(each -> each.getSource().imported().path())
          .filter(path -> properties.overrides(path).isEmpty())
          .forEach(soon::add);
      needed(new ArrayList<>()).keySet().forEach(each -> soon.add(each.generating(null)));
    } catch (LatchkeyException ex) {
      soon.clear(); // reported when the environment is complete, if it still fails
    }
    return soon;
  }

  private void refuse(SecretConfigDataResource resource) {
    LatchkeyException reason =
        new LatchkeyDisabledException(resource.imported().path() + "#password");
    if (!imports.takeOverridden(resource, properties)
        && !imports.takeNothing(resource, reason, false)) {
      throw reason;
    }
  }

  /** Collects the failures, so that one startup reports all of them. */
  private void forEachImport(
      List<SecretConfigDataResource> resources, Consumer<SecretConfigDataResource> action) {
    for (SecretConfigDataResource each : resources) {
      try {
        action.accept(each);
      } catch (LatchkeyException ex) {
        failures.add(new Failure(each.toString(), SecretImport.PROPERTY, each.origin(), ex));
      }
    }
  }

  /**
   * Reads the required references that were not read together with the imports. Values are
   * generated last, and only if everything else was read, so that a startup that fails leaves none.
   *
   * @param generates which of the missing values to generate now
   * @throws SecretLookupException if a required reference was not read
   */
  void readReferences(Predicate<SecretReference> generates) {
    Map<SecretReference, ReferenceUse> needed = needed(failures);
    Map<SecretReference, SecretReference> generating = new LinkedHashMap<>();
    Set<SecretReference> rest = new LinkedHashSet<>();
    for (SecretReference each : needed.keySet()) {
      rest.add(each.generating(null));
      if (each.generate() != null) {
        generating.put(each.generating(null), each);
      }
    }
    rest.removeAll(read);
    read(rest);
    needed.forEach(
        (reference, use) -> {
          LatchkeyException failure = unread.get(reference.generating(null));
          boolean isTolerated =
              failure instanceof AbsentSecretException
                  && (use.hasFallback()
                      || generating.containsKey(reference.generating(null))
                      || properties.insteadOf(reference).isPresent());
          if (failure != null && !isTolerated) {
            failures.add(use.failure(failure));
          }
        });
    generating.keySet().removeIf(generates.negate());
    if (failures.isEmpty() && !generating.isEmpty()) {
      read(Set.copyOf(generating.values()));
      needed.forEach(
          (reference, use) -> {
            LatchkeyException failure = unread.get(reference);
            if (failure != null && generating.containsValue(reference)) {
              failures.add(use.failure(failure));
            }
          });
    }
    failIfIncomplete();
  }

  private void failIfIncomplete() {
    if (!failures.isEmpty()) {
      throw new SecretLookupException(failures);
    }
  }

  private void read(Set<SecretReference> references) {
    unread.putAll(lookups.readAll(references));
    read.addAll(references);
  }

  /** Returns references that are not overridden, with a use without fallback if there is one. */
  private Map<SecretReference, ReferenceUse> needed(List<Failure> invalid) {
    Map<SecretReference, ReferenceUse> needed = new LinkedHashMap<>();
    ReferenceUses uses = ReferenceUses.in(properties);
    uses.refuseMistakes();
    for (ReferenceUse use : uses.all()) {
      try {
        SecretReference reference = SecretReference.parse(use.reference());
        if (properties.override(reference) == null) {
          needed.merge(reference, use, (first, second) -> first.hasFallback() ? second : first);
        }
      } catch (LatchkeyException mistyped) {
        invalid.add(use.failure(mistyped));
      }
    }
    return needed;
  }
}
