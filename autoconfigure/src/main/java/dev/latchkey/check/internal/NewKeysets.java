package dev.latchkey.check.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.internal.ListingKeysetStore;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetOrigin;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.store.Backend;
import dev.latchkey.store.internal.disk.ProcessKind;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.function.SingletonSupplier;

/**
 * Refuses to create an owner's first keyset without the lines of {@link FirstKeys}, and a keyset
 * that cannot be opened again. It is asked only about an absent keyset, so other startups pay
 * nothing.
 */
public final class NewKeysets {

  private final ConfigurableEnvironment environment;
  private final Backend backend;
  private final FirstKeys first;

  /** Judged once, before this startup has imported or created any keyset. */
  private final SingletonSupplier<Boolean> isRefused;

  /**
   * Reads nothing yet.
   *
   * @param owned the configured keysets that the application owns
   */
  public NewKeysets(ConfigurableEnvironment environment, Backend backend, List<KeysetId> owned) {
    FirstKeys first = new FirstKeys(backend.type(), environment);
    this.environment = environment;
    this.backend = backend;
    this.first = first;
    this.isRefused =
        SingletonSupplier.of(() -> !first.missingLines().isEmpty() && !hasKeysets(backend, owned));
  }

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
    requireLastingKms(keyset);
    // after an import, the next startup would find a keyset of the owner, and create the others
    if (isRefused.obtain() && (!isImported || first.hasNewKeysets())) {
      throw first.refusal();
    }
  }

  /** A test may throw its store away, even a server. */
  private void requireLastingKms(KeysetId keyset) {
    if (!backend.isInMemory()
        && StoreChoice.in(environment).kms().equals("memory")
        && ProcessKind.of(environment) != ProcessKind.TEST) {
      throw new LatchkeyException(
          "Keyset %s could not be opened after a restart: its store lasts, but latchkey.kms.type is memory"
              .formatted(keyset.name()),
          EffectiveProperty.withOrigin(
                  "Remove latchkey.kms.type=memory", StoreChoice.KMS, environment)
              + ", or name a KMS that lasts, such as transit or master-key. For keys that may be lost"
              + " at each restart, also set latchkey.store.type=memory. No keyset was created.");
    }
  }

  /**
   * Returns whether a store shows a keyset of an owner, which may then add further ones.
   *
   * @param owned keysets of that owner, since not every store can be listed
   */
  public static boolean hasKeysets(Backend backend, List<KeysetId> owned) {
    return owned.stream().anyMatch(each -> backend.keysets().load(each).isPresent())
        || (!owned.isEmpty()
            && backend.keysets() instanceof ListingKeysetStore store
            && store.showsKeysetOf(owned.getFirst().owner()));
  }
}
