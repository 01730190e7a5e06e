package dev.latchkey.secret.rotating.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.Printable;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.secret.RotatingValue;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.internal.SecretNeeds;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * @param field null for the only field
 */
record FieldOfSecret(RotatingSecret secret, @Nullable String field) implements RotatingValue {

  FieldOfSecret(RotatingSecret secret, @Nullable String field) {
    this.secret = secret;
    this.field = field;
    SecretNeeds.add(secret, this, this::in);
  }

  @Override
  public String get() {
    return in(secret.current());
  }

  private String in(SecretValue current) {
    return current.get(field != null ? field : onlyField(current));
  }

  private String onlyField(SecretValue current) {
    if (current.isText()) {
      return "";
    }
    Set<String> fields = current.fields();
    if (fields.isEmpty()) {
      throw new LatchkeyException(
          "A RotatingValue is one field, but secret '%s' has no fields".formatted(secret.name()),
          "Add a field to the secret.");
    }
    if (fields.size() > 1) {
      throw new LatchkeyException(
          "A RotatingValue is one field, but secret '%s' has %s and none is configured"
              .formatted(secret.name(), fields.size()),
          "Set the property 'field' of secret '%s' to one of %s, or use a RotatingSecret."
              .formatted(secret.name(), Printable.names(fields)));
    }
    return fields.iterator().next();
  }
}
