package dev.latchkey.secret.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.secret.SecretValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Merges fields into those that a path has. It compares them as readers do, for whom the field
 * {@code db.user} and the field {@code user} in the object {@code db} are the same.
 */
public final class SecretFields {

  private final SecretValue stored;
  private final Map<String, @Nullable Object> merged;

  public SecretFields(Map<String, @Nullable Object> stored) {
    this.stored = SecretValue.keyValue("", stored, 0);
    this.merged = new LinkedHashMap<>(stored);
  }

  /** Returns whether writing a field would replace or hide another value. */
  public boolean differs(String field, @Nullable Object value) {
    Map<String, String> texts = texts(field, value);
    if (stored.values().containsKey(field)) {
      Object held = stored.values().get(field);
      return !Objects.equals(held, value) && (texts.isEmpty() || !texts.equals(texts(field, held)));
    }
    return texts.entrySet().stream()
        .filter(it -> stored.has(it.getKey()))
        .anyMatch(it -> !storedText(it.getKey()).equals(Optional.of(it.getValue())));
  }

  /**
   * Adds what the path lacks of a field, and keeps every stored value.
   *
   * @return whether anything was missing
   */
  public boolean add(String field, @Nullable Object value) {
    Map<String, String> texts = texts(field, value);
    if (stored.values().containsKey(field)
        || (!texts.isEmpty() && texts.keySet().stream().allMatch(stored::has))) {
      return false;
    }
    Object added = value;
    for (String name : texts.keySet()) {
      Optional<String> kept = storedText(name);
      added = kept.isPresent() ? withText(field, added, name, kept.get()) : added;
    }
    merged.put(field, added);
    return true;
  }

  /** Gives a field a value. A nested value is replaced where it is, so that no old copy remains. */
  public void replace(String field, @Nullable Object value) {
    boolean isNew = add(field, value);
    if (differs(field, value)) {
      if (isNew || merged.containsKey(field)) {
        merged.put(field, value);
      }
      texts(field, value)
          .forEach((name, text) -> merged.replaceAll((key, it) -> withText(key, it, name, text)));
    }
  }

  /** Returns whether the path needs a write. */
  public boolean hasChanged() {
    return !merged.equals(stored.values());
  }

  /** Returns all fields to write. */
  public Map<String, @Nullable Object> values() {
    return new LinkedHashMap<>(merged);
  }

  private Optional<String> storedText(String name) {
    try {
      return stored.has(name) ? Optional.of(stored.get(name)) : Optional.empty();
    } catch (LatchkeyException ex) {
      return Optional.empty(); // null, an object, or a value that needs a key
    }
  }

  private static Map<String, String> texts(String field, @Nullable Object value) {
    return SecretValue.keyValue("", Collections.singletonMap(field, value), 0).texts();
  }

  /** Returns a copy of the value at a place, in which a name leads to a text. */
  private static @Nullable Object withText(
      String place, @Nullable Object value, String name, String text) {
    if (place.equals(name)) {
      return text.equals(texts(place, value).get(name)) ? value : text;
    }
    if (value instanceof Map<?, ?> object) {
      Map<Object, @Nullable Object> copy = new LinkedHashMap<>();
      object.forEach((key, it) -> copy.put(key, withText(place + "." + key, it, name, text)));
      return copy;
    }
    if (value instanceof List<?> list) {
      List<@Nullable Object> copy = new ArrayList<>();
      for (int i = 0; i < list.size(); i++) {
        copy.add(withText(place + "[" + i + "]", list.get(i), name, text));
      }
      return copy;
    }
    return value;
  }
}
