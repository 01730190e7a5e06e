package dev.latchkey.command.internal;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import org.springframework.core.env.ConfigurableEnvironment;

/** Where a configuration stores its keysets, and which KMS wraps them. */
public final class KeysetPlace {

  private static final String STORE = "latchkey.store.type";
  private static final String KMS = "latchkey.kms.type";

  private KeysetPlace() {}

  /** The properties that must be equal for the same keys, with their values or defaults. */
  public static Map<String, String> of(ConfigurableEnvironment environment) {
    Map<String, String> place = new LinkedHashMap<>();
    BiConsumer<String, String> add =
        (property, fallback) -> {
          String text = Environments.text(property, environment).replaceAll("^/|/$", "");
          place.put(property, text.isEmpty() ? fallback : text);
        };
    add.accept(STORE, SecretStore.vault.isNamedIn(environment) ? "vault" : "file");
    add.accept(KMS, "vault".equalsIgnoreCase(place.get(STORE)) ? "transit" : "");
    place.replaceAll((property, type) -> type.toLowerCase(Locale.ROOT));
    if (place.containsValue("vault") || place.containsValue("transit")) {
      add.accept("latchkey.vault.uri", "");
      add.accept("latchkey.vault.namespace", "");
      add.accept("latchkey.store.vault.mount", "secret");
      add.accept("latchkey.store.vault.path", "latchkey");
      add.accept("latchkey.store.vault.transit-mount", "transit");
    }
    add.accept("latchkey.store.jdbc.table", "latchkey_keysets");
    add.accept("latchkey.kms.aws.key-id", "");
    return place;
  }
}
