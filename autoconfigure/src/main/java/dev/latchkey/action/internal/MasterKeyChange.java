package dev.latchkey.action.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.actuate.internal.text.CompromiseRisks;
import dev.latchkey.actuate.internal.text.JarCommands;
import dev.latchkey.backup.internal.OtherKeysets;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.store.Backend;
import dev.latchkey.store.internal.MasterKeyIds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/**
 * Says how far the replacement of a master key has come, and what to do next.
 *
 * @param given the IDs of this process's master keys, beginning with the new key
 * @param sealedFor the key of the sealed file, or null without such a file
 * @param ofOtherProfiles the owner's stored keysets that this process does not own
 * @param isComplete whether the master keys of all those keysets are known
 */
record MasterKeyChange(
    List<String> given,
    @Nullable String sealedFor,
    List<Wrapped> keysets,
    List<Wrapped> ofOtherProfiles,
    boolean isComplete) {

  private static final String DO = "          Do: ";

  private static final String OLD_KEY =
      " The old key may leave the servers when no keyset and no sealed file needs it. Then keep it offline.";

  MasterKeyChange(List<String> given, @Nullable String sealedFor, List<Wrapped> keysets) {
    this(given, sealedFor, keysets, List.of(), true);
  }

  /** A keyset, and the ID of its master key. */
  record Wrapped(String name, String key, boolean isOwn) {}

  /** The lines for an application; none unless it has several master keys. */
  static List<String> linesFor(
      Map<String, KeysetStatus> keysets, ConfigurableApplicationContext context) {
    Environment environment = context.getEnvironment();
    List<Wrapped> wrapped = new ArrayList<>();
    new TreeMap<>(keysets)
        .forEach(
            (name, keyset) -> {
              KeysetStatus.Wrapping by = keyset.wrapping();
              if (by != null && by.document().kms().equals("master-key")) {
                wrapped.add(new Wrapped(name, by.document().key(), keyset.access().owns()));
              }
            });
    MasterKeyIds ids = MasterKeyIds.find().orElse(null);
    try {
      String sealedFor = ids == null ? null : ids.ofSealedFile(environment).orElse(null);
      return ids == null || (sealedFor == null && wrapped.isEmpty())
          ? List.of()
          : new MasterKeyChange(ids.given(environment), sealedFor, wrapped)
              .withOtherProfiles(context)
              .lines(JarCommands.in(environment));
    } catch (LatchkeyException ex) {
      return List.of("Master key: unknown. " + ex.getMessage());
    }
  }

  /**
   * What to do first, if a master key that is being replaced would wrap new keys of the keysets.
   */
  static Optional<String> beforeCompromise(List<KeysetOwner> keysets, Environment environment) {
    List<Wrapped> old = new ArrayList<>();
    for (KeysetOwner each : keysets) {
      KeysetStatus.Wrapping by = each.status().wrapping();
      if (by != null
          && by.document().kms().equals("master-key")
          && (!by.isCurrent() || isSealedForAnother(by.document().key(), environment))) {
        old.add(new Wrapped(each.name(), by.document().key(), true));
      }
    }
    return old.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "The master key is half replaced.%s Put the new master key first, %s.\n          Run: %s"
                .formatted(
                    named(old), CompromiseRisks.ORDER, JarCommands.in(environment).rewrapAll()));
  }

  /** The sealed file shows the new key even if the process has its keys in the wrong order. */
  private static boolean isSealedForAnother(String key, Environment environment) {
    try {
      return MasterKeyIds.find()
          .flatMap(ids -> ids.ofSealedFile(environment))
          .filter(id -> !id.equals(key))
          .isPresent();
    } catch (LatchkeyException ex) {
      return false; // an unreadable file must not delay the replacement of keys
    }
  }

  /** Reads the store only while a master key is being replaced. */
  private MasterKeyChange withOtherProfiles(ConfigurableApplicationContext context) {
    if (given.size() < 2
        || (keysets.isEmpty()
            && !StoreChoice.in(context.getEnvironment()).kms().equals("master-key"))) {
      return this;
    }
    OtherKeysets others = OtherKeysets.in(context);
    List<Wrapped> found = new ArrayList<>();
    boolean hasAll = others.isComplete();
    for (KeysetId id : others.ids()) {
      Backend store = context.getBean(Backend.class);
      KeysetRepository repository =
          new KeysetRepository(store.keysets(), store.keyEncryptionKeys());
      try {
        store
            .keysets()
            .load(id)
            .map(document -> repository.wrappedBy(id, document))
            .filter(by -> given.contains(by.key()))
            .ifPresent(by -> found.add(new Wrapped(id.name(), by.key(), true)));
      } catch (LatchkeyException | IllegalArgumentException ex) {
        hasAll = false;
      }
    }
    return new MasterKeyChange(given, sealedFor, keysets, found, hasAll);
  }

  List<String> lines(JarCommands commands) {
    if (given.size() < 2) {
      return List.of();
    }
    String first = given.get(0);
    String others = String.join(", ", given.subList(1, given.size()));
    List<Wrapped> waiting =
        Stream.concat(keysets.stream(), ofOtherProfiles.stream())
            .filter(it -> !it.key.equals(first))
            .toList();
    if (sealedFor != null && !sealedFor.equals(first)) {
      return List.of(
          "Master key: half replaced. The first key is %s, but the sealed file needs %s.%s%s"
              .formatted(first, sealedFor, named(waiting), bothNeeded()),
          DO
              + "Keep both keys on the servers. Put the new key first, and deploy the file that `latchkey secret rekey` has sealed for it. Rewrap only after that, once every instance has both keys."
              + OLD_KEY);
    }
    if (waiting.isEmpty() && !isComplete) {
      return List.of(
          "Master key: the active profiles use only %s. Other keysets were not checked, and may still need %s."
              .formatted(first, others),
          DO + "Run 'rewrap' with every profile that declares a keyset." + OLD_KEY);
    }
    if (waiting.isEmpty()) {
      return List.of(
          "Master key: only %s is in use. No keyset and no sealed file of this application needs %s."
              .formatted(first, others),
          DO
              + "Once every instance runs this version, remove the old key %s from the servers. Keep it offline, for older jars and dumps. If it is the new key instead, put it first."
                  .formatted(others));
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "Master key: half replaced by %s.%s%s".formatted(first, named(waiting), bothNeeded()));
    lines.add(DO + "Rewrap only once every instance has restarted with both keys." + OLD_KEY);
    if (waiting.stream().filter(keysets::contains).anyMatch(Wrapped::isOwn)) {
      lines.add("          Run: " + commands.rewrapAll());
    }
    waiting.stream()
        .filter(ofOtherProfiles::contains)
        .forEach(
            it ->
                lines.add(
                    DO
                        + "The active profiles do not own the keyset %s. Run 'rewrap' with its profile too. %s."
                            .formatted(it.name, OtherKeysets.IF_UNUSED)));
    return Collections.unmodifiableList(lines);
  }

  private String bothNeeded() {
    Stream<String> inUse =
        Stream.concat(Stream.ofNullable(sealedFor), keysets.stream().map(Wrapped::key));
    return inUse.distinct().count() > 1 ? " Neither key alone starts the application." : "";
  }

  private static String named(List<Wrapped> waiting) {
    return waiting.stream()
        .collect(
            Collectors.groupingBy(
                Wrapped::key,
                TreeMap::new,
                Collectors.mapping(
                    it -> it.name + (it.isOwn ? "" : " (its owner rewraps it)"),
                    Collectors.joining(", "))))
        .entrySet()
        .stream()
        .map(it -> " Keysets that still need %s: %s.".formatted(it.getKey(), it.getValue()))
        .collect(Collectors.joining());
  }
}
