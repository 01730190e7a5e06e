package dev.latchkey.env.internal.raw;

import dev.latchkey.env.internal.text.SecretLookupException;
import dev.latchkey.env.internal.text.SecretLookupException.Place;
import dev.latchkey.property.internal.Placeholders;
import dev.latchkey.secret.SecretReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.AbstractPropertyResolver;
import org.springframework.util.PlaceholderResolutionException;
import org.springframework.util.PropertyPlaceholderHelper;

/** Resolves a property with Spring's own parser, and records where its text comes from. */
final class Resolution {

  private final PropertyLayers layers;
  private final RawProperties properties;
  private final Function<SecretReference, Optional<String>> secrets;
  private final List<RawValue> values = new ArrayList<>();
  private final List<SecretReference> references = new ArrayList<>();

  private @Nullable SecretReference absent;

  /**
   * @param secrets returns the text of a secret, or empty if it does not exist
   */
  Resolution(
      PropertyLayers layers,
      RawProperties properties,
      Function<SecretReference, Optional<String>> secrets) {
    this.layers = layers;
    this.properties = properties;
    this.secrets = secrets;
  }

  /**
   * @throws NotComparableException if the text is unknown
   */
  String textOf(String property) {
    try {
      RawValue value = layers.property(property).orElseThrow(this::unresolved);
      return new PropertyPlaceholderHelper(
              "${", "}", ":", AbstractPropertyResolver.getDefaultEscapeCharacter(), false)
          .replacePlaceholders(use(value), this::answer);
    } catch (PlaceholderResolutionException | SecretLookupException ex) {
      throw unresolved(); // their messages quote values
    }
  }

  private @Nullable String answer(String name) {
    if (Spellings.isForeignSecret(name)) {
      throw new NotComparableException("The property needs a secret from another library");
    }
    if (Placeholders.separator(name) >= 0) {
      return null; // Spring asks again without the fallback
    }
    if (!SecretReference.isReference(name)) {
      return layers.placeholder(name).map(this::use).orElse(null);
    }
    SecretReference reference = SecretReference.parse(name);
    if (properties.override(reference) != null) {
      throw new NotComparableException("A property overrides " + reference);
    }
    Optional<String> secret = secrets.apply(reference);
    if (secret.isPresent()) {
      references.add(reference);
      return Placeholders.quote(secret.get());
    }
    absent = reference;
    if (reference.generate() != null) {
      throw unresolved();
    }
    return null;
  }

  private String use(RawValue value) {
    properties.refuseMisuse(value.text(), Place.OUTSIDE_PROPERTIES);
    values.add(value);
    return properties.decrypted(value.text(), value.origin());
  }

  NotComparableException unresolved() {
    return new NotComparableException(
        absent != null
            ? "The secret %s does not exist".formatted(absent)
            : "The property has a placeholder that could not be resolved");
  }

  boolean lacksASecret() {
    return absent != null;
  }

  /** The values that were used, in order. */
  List<RawValue> values() {
    return values;
  }

  /** The references that have supplied text, once for each use. */
  List<SecretReference> references() {
    return references;
  }
}
