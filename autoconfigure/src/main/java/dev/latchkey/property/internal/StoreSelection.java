package dev.latchkey.property.internal;

import java.util.List;
import org.springframework.core.env.Environment;

/** The properties by which an application chooses a store other than the default one. */
public final class StoreSelection {

  public static final List<String> PROPERTIES =
      List.of("latchkey.store.type", "latchkey.vault.uri", "latchkey.sealed-file");

  private StoreSelection() {}

  /** Returns whether any of them is set, even to a placeholder without a value. */
  public static boolean isIn(Environment environment) {
    return PROPERTIES.stream().anyMatch(it -> EffectiveProperty.find(it, environment).isPresent());
  }
}
