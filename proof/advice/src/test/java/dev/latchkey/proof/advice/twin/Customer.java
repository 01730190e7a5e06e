package dev.latchkey.proof.advice.twin;

import static java.util.Objects.requireNonNull;

import dev.latchkey.proof.advice.schema.Attribute;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The values of a customer, by the names of the attributes. */
record Customer(Map<String, @Nullable Object> values) {

  /** A customer whose keys follow from its ID, as in the generated rows. */
  static Customer numbered(long id) {
    return new Customer(
        new HashMap<>(
            Map.of(
                "id",
                id,
                "city",
                "Bonn",
                "team",
                "retail",
                "email",
                "Anne%s@example.org".formatted(id),
                "phone",
                "+49" + id,
                "note",
                "")));
  }

  Customer with(String attribute, @Nullable Object value) {
    Map<String, @Nullable Object> changed = new HashMap<>(values);
    changed.put(attribute, value);
    return new Customer(changed);
  }

  /** Fills each attribute to its length, with characters of four bytes. */
  Customer filled(List<Attribute> attributes) {
    Customer filled = this;
    for (Attribute each : attributes) {
      String start = text(each.name());
      filled = filled.with(each.name(), start + "🔑".repeat(each.length() - start.length()));
    }
    return filled;
  }

  Object id() {
    return requireNonNull(values.get("id"));
  }

  String email() {
    return text("email");
  }

  String text(String attribute) {
    return Objects.toString(values.get(attribute), "");
  }
}
