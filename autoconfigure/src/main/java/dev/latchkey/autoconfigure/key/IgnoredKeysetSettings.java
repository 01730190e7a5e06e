package dev.latchkey.autoconfigure.key;

import dev.latchkey.autoconfigure.key.KeysetProperties.Create;
import dev.latchkey.autoconfigure.key.KeysetProperties.Keyset;
import dev.latchkey.check.internal.FirstKeys;
import dev.latchkey.imports.internal.ImportFrom;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.property.internal.IgnoredSettings;
import dev.latchkey.property.internal.InMemory;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.store.Backend;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Warns of the settings of keysets, of their store and of their KMS that have no effect.
 *
 * @param imports the imports, by keyset
 */
record IgnoredKeysetSettings(
    IgnoredSettings settings, KeysetProperties properties, Map<String, ImportFrom> imports) {

  private static final String ROTATION = "latchkey.rotation";
  private static final String STORE = "latchkey.store";
  private static final String KMS = "latchkey.kms";

  /** The KMSs that have a property among those of a store. */
  private static final Map<String, String> KMS_IN_STORE =
      Map.of("transit", STORE + ".vault.transit-mount", "file", STORE + ".file.key");

  void warn(Backend backend) {
    properties.keysets().forEach(this::ofKeyset);
    if (properties.keysets().values().stream().noneMatch(each -> each.access().owns())) {
      String reason = "this application owns no keyset. Set it in the owner of the keysets";
      settings.warn(reason, ROTATION, "recent-use", "max-clock-difference");
      settings.warn(reason, STORE, "max-document-size");
    }
    if (backend.isInMemory()) {
      return; // a test has replaced the store that the settings are for
    }
    if (!backend.shared()) {
      ofUnsharedStore(backend.type());
    }
    // Without an import, the method reference must not load the classes of imports.
    if (imports.isEmpty()
        || imports.values().stream().noneMatch(IgnoredKeysetSettings::opensStoreOrKms)) {
      ofOtherStores(backend.type());
    }
  }

  private void ofUnsharedStore(String store) {
    settings.warn(
        ("the store '%s' uses a new key immediately. To wait for a backup, set"
                + " latchkey.keysets.<name>.rotation.propagation instead")
            .formatted(store),
        ROTATION,
        "backup-interval");
    settings.warn(
        "only one process uses the store '%s'. Remove it".formatted(store),
        ROTATION,
        "max-staleness",
        "drain",
        "clock-skew");
    if (!settings.isSetInAny("latchkey.secrets", "max-age")) {
      settings.warn(
          "keysets in this store never become stale, and no secret has a max-age. Remove it",
          ROTATION,
          "when-stale");
    }
  }

  private void ofOtherStores(String store) {
    String kms = StoreChoice.in(settings.environment()).kms();
    String own = STORE + "." + store;
    String otherKms = "it is for a KMS that latchkey.kms.type does not select. Remove it";
    List<String> effective =
        new ArrayList<>(
            List.of(own, STORE + ".type", STORE + ".max-document-size", FirstKeys.PROPERTY));
    effective.add(InMemory.SAME_KEYS); // for those tests of the application that are in memory
    if (KMS_IN_STORE.containsKey(kms)) {
      effective.add(KMS_IN_STORE.get(kms));
    }
    settings.warnOfGroup(
        "the keysets are in the store '%s'. Remove it, or move them with import-from"
            .formatted(store),
        STORE,
        effective);
    settings.warnOfGroup(
        otherKms, KMS, kms.isEmpty() ? List.of() : List.of(KMS + ".type", KMS + "." + kms));
    if (!kms.isEmpty() && !effective.contains(own + ".transit-mount")) {
      settings.warn(otherKms, own, "transit-mount");
    }
  }

  private void ofKeyset(String name, Keyset keyset) {
    String prefix = "latchkey.keysets." + name;
    if (keyset.create() != Create.NEVER && !keyset.access().owns()) {
      settings.warn("only the owner creates a keyset. Remove it", prefix, "create");
    } else if (keyset.create() != Create.NEVER && !keyset.mayBeCreated()) {
      settings.warn(
          "a keyset with a minimum-generation is not created. Remove it", prefix, "create");
    }
    ImportFrom from = imports.get(name);
    if (from == null) {
      settings.warn(
          "import-from is not set. Remove it",
          prefix,
          "import-short-secret",
          "import-sample-token");
    } else {
      ofImport(from, KeysetTemplate.of(String.valueOf(keyset.template())).family());
    }
  }

  private void ofImport(ImportFrom from, PrimitiveFamily family) {
    String prefix = from.property();
    if (!opensStoreOrKms(from)) {
      for (String group : List.of("store", "kms", "vault")) {
        settings.warnOfGroup(
            "import-from does not name a store. Remove it", prefix + ".import." + group);
      }
    }
    if (from.key() == null) {
      settings.warn(
          "without import-key, nothing is decrypted. Remove it", prefix, "import-associated-data");
    }
    boolean isForTokens =
        family == PrimitiveFamily.JWT_MAC || family == PrimitiveFamily.JWT_SIGNATURE;
    if (from.isStore() || from.key() != null || !isForTokens) {
      settings.warn(
          "it describes a key for tokens, and import-from names a keyset. Remove it",
          prefix,
          "import-encoding",
          "import-password",
          "import-alias",
          "import-kid",
          "import-short-secret");
    } else if (family == PrimitiveFamily.JWT_SIGNATURE) {
      settings.warn(
          "the keyset has private keys, not secrets. Remove it", prefix, "import-short-secret");
    }
  }

  /**
   * Whether an import opens a store or a KMS. Such an import takes the application's settings for
   * any store or KMS as its defaults.
   */
  private static boolean opensStoreOrKms(ImportFrom from) {
    return from.isStore() || String.valueOf(from.key()).startsWith("transit:");
  }
}
