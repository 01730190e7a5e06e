package dev.latchkey.command.check.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.internal.UnnamedApplication;
import dev.latchkey.command.internal.Project;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.store.Backend;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Determines where the keys of a keyset come from. Of the sources of an import, it opens only an
 * embedded store: the others need beans or logins of the application.
 */
record ImportedKeys(KeysetId keyset, Project project, ConfigurableEnvironment environment) {

  private static final String EMBEDDED = "file-store:";

  /** What the first startup does in the application's store. */
  String origin(Backend store) {
    if (source().isPresent()) {
      return "imported by the first startup";
    }
    return !store.type().equals("file") && keysIn(project.embeddedStore(environment)).isPresent()
        ? "created by the first startup, with other keys than the embedded store has. To keep those, set %s"
            .formatted(property())
        : "created by the first startup";
  }

  /**
   * A remark on the import into a keyset that exists; empty if there is none.
   *
   * @throws LatchkeyException if the keyset lacks keys of its source
   */
  String requireIn(KeysetMetadata held) {
    if (source().isEmpty()) {
      return "";
    }
    Optional<List<KeyMetadata>> keys =
        source()
            .filter(each -> each.startsWith(EMBEDDED))
            .map(
                each ->
                    project.directory().resolve(each.replaceFirst("^" + EMBEDDED + "(//)?", "")))
            .flatMap(this::keysIn);
    if (keys.isEmpty()) {
      return "; whether it has the keys of import-from is not checked";
    }
    if (keys.get().stream().anyMatch(key -> held.state(key.id()).isEmpty())) {
      throw new LatchkeyException(
          "it exists with other keys than those of %s, so nothing is imported"
              .formatted(property()),
          "Data of the embedded store's keys does not decrypt. Keep that store, and import into a"
              + " new path or table. If no such data is needed, remove the property.");
    }
    return "; it has the keys of import-from";
  }

  /** Empty if they cannot be read here, which does not keep the application from starting. */
  private Optional<List<KeyMetadata>> keysIn(Path directory) {
    try (Backend store = project.openEmbedded(directory)) {
      KeysetRepository keysets = new KeysetRepository(store.keysets(), store.keyEncryptionKeys());
      return keysets
          .load(keyset, null)
          .or(() -> keysets.load(new KeysetId(UnnamedApplication.OWNER, keyset.name()), null))
          .map(reading -> reading.snapshot().metadata().keys());
    } catch (LatchkeyException ex) {
      return Optional.empty();
    }
  }

  private Optional<String> source() {
    return EffectiveProperty.find(property(), environment)
        .map(each -> environment.resolvePlaceholders(each.getValue().toString()));
  }

  private String property() {
    return "latchkey.keysets.%s.import-from".formatted(keyset.name());
  }
}
