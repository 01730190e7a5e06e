package dev.latchkey.command.internal;

import dev.latchkey.property.internal.StoreChoice;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.springframework.core.env.ConfigurableEnvironment;

/** Where a configuration stores its keysets, and which KMS wraps them. */
public final class KeysetPlace {

  private KeysetPlace() {}

  /** The properties that must be equal for the same keys, with their values or defaults. */
  public static Map<String, String> of(ConfigurableEnvironment environment) {
    Map<String, String> place = new LinkedHashMap<>();
    BiConsumer<String, String> add =
        (property, fallback) -> {
          String text = Environments.text(property, environment).replaceAll("^/|/$", "");
          place.put(property, text.isEmpty() ? fallback : text);
        };
    StoreChoice store = StoreChoice.in(environment);
    place.put(StoreChoice.STORE, store.type());
    place.put(
        StoreChoice.KMS,
        store.kms().isEmpty() && store.type().equals("vault") ? "transit" : store.kms());
    if (place.containsValue("vault") || place.containsValue("transit")) {
      add.accept(StoreChoice.VAULT, "");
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
