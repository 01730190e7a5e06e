package dev.latchkey.check.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.internal.ListingKeysetStore;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetOrigin;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.InMemory;
import dev.latchkey.store.Backend;
import dev.latchkey.store.internal.disk.BuildDirectory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Refuses to create a keyset next to keys that the application probably meant, or one that cannot
 * be opened again. It is asked only about an absent keyset, so other startups pay nothing.
 *
 * @param owned the configured keysets that the application owns
 * @see DerivedOwner
 */
public record NewKeysets(
    ConfigurableEnvironment environment, Backend backend, List<KeysetId> owned) {

  private static final String KMS = "latchkey.kms.type";

  /** Returns an origin that calls {@link #requireSafe} before it supplies keys. */
  public KeysetOrigin guarding(KeysetOrigin origin, boolean isImported) {
    return new KeysetOrigin() {

      @Override
      public KeysetEditor start(KeysetId keyset, KeysetTemplate template, Duration propagation) {
        requireSafe(keyset, isImported);
        return origin.start(keyset, template, propagation);
      }

      @Override
      public Set<Long> importedKeys() {
        return origin.importedKeys();
      }
    };
  }

  /**
   * Checks that an absent keyset may be created.
   *
   * @param isImported whether the keyset starts with existing keys
   * @throws LatchkeyException if its creation would probably lose data
   */
  void requireSafe(KeysetId keyset, boolean isImported) {
    if (backend.isInMemory() || InMemory.isTestWithAnyStore(environment)) {
      return;
    }
    requireLastingKms(keyset);
    if (!isImported && DerivedOwner.owns(keyset, environment) && !hasKeysets(keyset.owner())) {
      new DerivedOwner(keyset.owner(), environment)
          .requireOnlyOwner(keyset.name(), listing().flatMap(it -> it.ownersOf(keyset.name())));
    }
  }

  /** A test without Spring's test framework may throw its store away, even a server. */
  private void requireLastingKms(KeysetId keyset) {
    if (EffectiveProperty.text(KMS, environment).equalsIgnoreCase("memory")
        && !BuildDirectory.hasTestsOfThisProcess()) {
      throw new LatchkeyException(
          "Keyset %s could not be opened after a restart: its store lasts, but latchkey.kms.type is memory"
              .formatted(keyset.name()),
          EffectiveProperty.withOrigin("Remove latchkey.kms.type=memory", KMS, environment)
              + ", or name a KMS that lasts, such as transit or master-key. For keys that may be lost"
              + " at each restart, also set latchkey.store.type=memory. No keyset was created.");
    }
  }

  /** An owner that has a keyset was not renamed, and may add further ones. */
  private boolean hasKeysets(String owner) {
    return owned.stream().anyMatch(each -> backend.keysets().load(each).isPresent())
        || listing().flatMap(it -> it.documentNames(owner)).orElse(List.of()).stream()
            .anyMatch(name -> !name.contains("."));
  }

  private Optional<ListingKeysetStore> listing() {
    return backend.keysets() instanceof ListingKeysetStore store
        ? Optional.of(store)
        : Optional.empty();
  }
}
