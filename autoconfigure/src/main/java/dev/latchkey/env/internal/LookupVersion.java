package dev.latchkey.env.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.env.internal.imports.SecretConfigDataResource;
import dev.latchkey.env.internal.imports.SecretImport;
import dev.latchkey.secret.AbsentSecretException;
import dev.latchkey.secret.LookupStatus;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretValue;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A version of a path that replaces the version read at startup. */
final class LookupVersion {

  private final SecretValue value;
  private final boolean isNumbered;
  private final Map<SecretImport, Map<String, Imports.Text>> imports = new ConcurrentHashMap<>();

  /**
   * @param isNumbered whether the source keeps versions
   */
  LookupVersion(SecretValue value, boolean isNumbered) {
    this.value = value;
    this.isNumbered = isNumbered;
  }

  /** Returns the text of a field, or empty if there is none. */
  static Optional<String> textIn(@Nullable SecretValue value, SecretReference reference) {
    String field = String.valueOf(reference.field());
    try {
      return value != null && value.has(field) ? Optional.of(value.get(field)) : Optional.empty();
    } catch (LatchkeyException notAText) {
      return Optional.empty();
    }
  }

  /** Whether the fallback of a reference applies. */
  static boolean isAbsent(SecretValue value, SecretReference reference) {
    return !value.has(String.valueOf(reference.field())) && !value.isText();
  }

  SecretValue value() {
    return value;
  }

  /**
   * Whether this version resolves a reference. A missing value is generated as it is at startup.
   */
  boolean answers(SecretReference reference) {
    return reference.generate() == null || value.has(String.valueOf(reference.field()));
  }

  String get(SecretReference reference) {
    String field = String.valueOf(reference.field());
    try {
      return value.get(field);
    } catch (LatchkeyException ex) {
      throw isAbsent(value, reference)
          ? new AbsentSecretException(String.valueOf(ex.getMessage()), ex.action())
          : ex;
    }
  }

  /**
   * Returns the properties of an import.
   *
   * @param isFixed which properties keep what they were at startup
   * @throws LatchkeyException if startup would refuse them
   */
  Map<String, Imports.Text> imported(
      SecretConfigDataResource resource,
      Map<String, Imports.Text> atStartup,
      Predicate<String> isFixed) {
    return imports.computeIfAbsent(
        resource.imported(),
        imported -> {
          Imports taken = new Imports();
          taken.take(resource, value);
          Map<String, Imports.Text> properties = Objects.requireNonNull(taken.get(imported));
          properties.keySet().removeIf(isFixed);
          atStartup.entrySet().stream()
              .filter(each -> isFixed.test(each.getKey()))
              .forEach(each -> properties.put(each.getKey(), each.getValue()));
          return properties;
        });
  }

  /** Returns the status of a lookup, or empty if this version lacks the field. */
  Optional<LookupStatus> status(String property, SecretReference reference, boolean generated) {
    String field = reference.field();
    return field != null && !value.has(field)
        ? Optional.empty()
        : Optional.of(
            new LookupStatus(
                property,
                reference,
                isNumbered ? value.version() : null,
                value.changedAt().orElse(null),
                value.readAt(),
                generated));
  }
}
