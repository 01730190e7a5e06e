package dev.latchkey.backup.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.check.internal.ConfiguredPolicies;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.internal.ListingKeysetStore;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.store.Backend;
import dev.latchkey.store.internal.UnnamedApplication;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/**
 * The keysets of an application that a command leaves out. Compares the command's own list with the
 * configuration, and with the keysets that the store has for the owner, such as those that only a
 * worker's profile declares. A failed comparison never fails the command.
 *
 * @param ids sorted by name
 * @param isComplete whether the store has listed all its keysets
 */
public record OtherKeysets(List<KeysetId> ids, boolean isComplete) {

  /** Has no command, because the keyset of a worker looks the same as an unused keyset. */
  public static final String IF_UNUSED =
      "If nothing uses the keyset, see Latchkey's docs/operate/destroy.md#remove-a-keyset";

  private static final Logger logger = LoggerFactory.getLogger(OtherKeysets.class);

  /** Finds the keysets that an action misses, because its process does not own them. */
  public static OtherKeysets in(ConfigurableApplicationContext context) {
    RotationService rotation = context.getBean(RotationService.class);
    Environment environment = context.getEnvironment();
    if (rotation.store().isEmpty()
        && StoreChoice.in(environment).named().isEmpty()
        && !StoreChoice.hasVault(environment)) {
      return new OtherKeysets(List.of(), true);
    }
    return besides(
        rotation.owners().stream().map(KeysetOwner::name).toList(),
        ConfiguredPolicies.owner(environment).orElse(UnnamedApplication.OWNER),
        environment,
        () -> {
          Backend backend = context.getBean(Backend.class);
          if (rotation.registry().names().isEmpty()) { // no keyset has connected the store
            backend.useBeans(context);
          }
          return backend.keysets();
        });
  }

  /**
   * Finds the configured and the stored keysets of an owner that are not among the handled ones.
   */
  static OtherKeysets besides(
      Collection<String> handled,
      String owner,
      Environment configuration,
      Supplier<KeysetStore> store) {
    Set<String> names = new TreeSet<>();
    boolean isComplete = false;
    try {
      names.addAll(ConfiguredPolicies.ownedKeysets(configuration));
    } catch (LatchkeyException | IllegalArgumentException ex) {
      logger.debug("The configured keysets are unknown: {}", ex.getClass().getName());
    }
    try {
      if (store.get() instanceof ListingKeysetStore listing) {
        Optional<List<String>> stored = listing.documentNames(owner);
        stored.ifPresent(names::addAll);
        isComplete = stored.isPresent();
      }
    } catch (RuntimeException ex) {
      logger.debug("The store did not list its keysets: {}", ex.getClass().getName());
    }
    handled.forEach(names::remove);
    return new OtherKeysets(
        names.stream().flatMap(name -> keyset(owner, name)).toList(), isComplete);
  }

  private static Stream<KeysetId> keyset(String owner, String document) {
    try {
      KeysetId.requireName(document);
      return Stream.of(new KeysetId(owner, document));
    } catch (LatchkeyException ex) {
      return Stream.empty(); // a document next to a keyset, or a folder
    }
  }

  /** The lines {@code Left out} and {@code Not checked} for the report of an action. */
  public List<String> lines(String action) {
    return Stream.concat(
            leftOut(action).stream().map("Left out: "::concat),
            notChecked(action).stream().map("Not checked: "::concat))
        .toList();
  }

  /** Names each keyset, and says how to include it in an action. */
  public List<String> leftOut(String action) {
    return ids.stream().map(id -> leftOut(id, action)).toList();
  }

  static String leftOut(KeysetId id, String action) {
    return "keyset %s (the store has it, but the active profiles do not own it: run '%s' with its profile too. %s)"
        .formatted(id.name(), action, IF_UNUSED);
  }

  /** Says that there may be further keysets; empty if the store has listed all. */
  public List<String> notChecked(String action) {
    return isComplete
        ? List.of()
        : List.of(
            "other keysets, which the store did not list. Run '%s' with each profile that has keysets."
                .formatted(action));
  }
}
