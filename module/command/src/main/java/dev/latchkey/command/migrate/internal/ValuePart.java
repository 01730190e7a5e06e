package dev.latchkey.command.migrate.internal;

import dev.latchkey.property.internal.Placeholders;
import dev.latchkey.property.internal.Placeholders.Placeholder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The part of a property's value that is a secret. */
record ValuePart(String value, int start, int end) {

  private static final Placeholder REFERENCE = new Placeholder("vault@moved#moved", null);

  private static final String REFERENCE_TEXT = "${" + REFERENCE.text() + "}";

  static ValuePart whole(String value) {
    return new ValuePart(value, 0, value.length());
  }

  String text() {
    return value.substring(start, end);
  }

  String replacedBy(String reference) {
    return value.substring(0, start) + reference + value.substring(end);
  }

  /** Returns whether the value resolves to this part alone, if only through defaults. */
  boolean isWhole() {
    return isOnlyReference(replacedBy(REFERENCE_TEXT).strip());
  }

  private static boolean isOnlyReference(String text) {
    return text.equals(REFERENCE_TEXT)
        || Placeholders.in(text).stream()
            .filter(each -> text.equals("${" + each.text() + "}"))
            .flatMap(each -> Stream.ofNullable(each.fallback()))
            .anyMatch(each -> isOnlyReference(each.strip()));
  }

  /**
   * Whether Spring would resolve a reference in its place, and read the rest as before. It does not
   * if the part is in the name of a placeholder, follows an escape, or has a brace that ends one.
   */
  boolean canBeAReference() {
    if (text().contains("${")
        || text().contains("#{")
        || Placeholders.isTooDeep(replacedBy(REFERENCE_TEXT))) {
      return false;
    }
    List<Placeholder> after = placeholders(replacedBy(REFERENCE_TEXT));
    return after.remove(REFERENCE)
        && after.stream().map(this::resolved).toList().equals(placeholders(value));
  }

  private Placeholder resolved(Placeholder placeholder) {
    String fallback = placeholder.fallback();
    return fallback == null
        ? placeholder
        : new Placeholder(placeholder.name(), fallback.replace(REFERENCE_TEXT, text()));
  }

  /** Finds the outermost placeholders, and the placeholders in their fallbacks. */
  private static List<Placeholder> placeholders(String text) {
    List<Placeholder> all = new ArrayList<>();
    for (Placeholder each : Placeholders.in(text)) {
      all.add(each);
      if (each.fallback() != null) {
        all.addAll(placeholders(each.fallback()));
      }
    }
    return all;
  }

  @Override
  public String toString() {
    return "ValuePart[%s to %s]".formatted(start, end);
  }
}
