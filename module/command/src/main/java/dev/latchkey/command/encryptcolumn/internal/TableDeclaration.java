package dev.latchkey.command.encryptcolumn.internal;

import static java.util.Objects.requireNonNullElse;

import dev.latchkey.command.encryptcolumn.internal.CompiledClass.Annotations;
import dev.latchkey.command.encryptcolumn.internal.CompiledClass.Field;
import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.mapping.AttributeDescription.History;
import dev.latchkey.fields.internal.mapping.AttributeDescription.Storage;
import dev.latchkey.fields.internal.mapping.PlaintextSize;
import dev.latchkey.fields.internal.value.StoredForm;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads what the annotations of an entity require of its table. */
final class TableDeclaration {

  private TableDeclaration() {}

  /**
   * Reads the length and the scale of an attribute.
   *
   * @param isShort whether the attribute is a number, a time, an enum or the like
   * @param padded the bytes to which the constants of an enum are padded; 0 for other types
   */
  static Storage storage(Field field, StoredForm form, boolean isShort, int padded) {
    Annotations annotations = field.annotations();
    // as at startup, a constraint of Bean Validation replaces what @Column says
    int length =
        first(
                annotations.value("Size", "max"),
                annotations.value("Length", "max"),
                annotations.value("Column", "length"))
            .orElse(PlaintextSize.DEFAULT_LENGTH);
    long bytes = PlaintextSize.inBytes(length, field.type().equals("byte[]"), isShort);
    boolean isDeclared =
        length != PlaintextSize.DEFAULT_LENGTH
            || first(annotations.value("Size", "max"), annotations.value("Length", "max"))
                .isPresent();
    return new Storage(
        form,
        new AttributeColumn.Mapping(
            /* isWritten= */ true,
            PlaintextSize.withPadding(bytes, padded),
            isDeclared ? bytes : 0,
            annotations.has("Lob")),
        DeclaredDigits.of(field));
  }

  /** A history table has the blind index only if an audited attribute maps it. */
  static History history(String table, Field field, List<Field> fields) {
    Annotations annotations = field.annotations();
    return new History(
        table,
        fields.stream()
            .filter(each -> each.name().equals(annotations.text("Encrypted", "index.attribute")))
            .map(Field::annotations)
            .anyMatch(
                index ->
                    annotations.has("Audited") ? index.has("Audited") : !index.has("NotAudited")));
  }

  private static Optional<Integer> first(@Nullable Object... values) {
    return Arrays.stream(values)
        .filter(Integer.class::isInstance)
        .map(Integer.class::cast)
        .findFirst();
  }

  static List<List<String>> uniqueKeys(Annotations entity, List<Field> fields) {
    List<List<String>> keys = new ArrayList<>();
    fields.stream()
        .filter(each -> Objects.equals(each.annotations().value("Column", "unique"), true))
        .forEach(each -> keys.add(List.of(column(each))));
    keys.add(
        fields.stream()
            .filter(each -> each.annotations().has("NaturalId"))
            .map(TableDeclaration::column)
            .toList());
    for (Object each : elements(entity.value("Table", "uniqueConstraints"))) {
      if (each instanceof Map<?, ?> key) {
        keys.add(
            elements(key.get("columnNames")).stream()
                .map(name -> physical(name.toString()))
                .toList());
      }
    }
    for (Object each : elements(entity.value("Table", "indexes"))) {
      if (each instanceof Map<?, ?> index && Objects.equals(index.get("unique"), true)) {
        keys.add(
            Stream.of(String.valueOf(index.get("columnList")).split(",", -1))
                .map(part -> physical(part.strip().replaceFirst("(?i)\\s+(asc|desc)$", "")))
                .toList());
      }
    }
    return keys;
  }

  private static List<?> elements(@Nullable Object array) {
    return array instanceof List<?> list ? list : List.of();
  }

  private static String column(Field field) {
    Annotations annotations = field.annotations();
    boolean isJoin = annotations.hasAny(List.of("ManyToOne", "OneToOne"));
    return physical(
        requireNonNullElse(
            annotations.text(isJoin ? "JoinColumn" : "Column", "name"),
            field.name() + (isJoin ? "_id" : "")));
  }

  /** Hibernate leaves a quoted name as it is. */
  private static String physical(String name) {
    return name.matches("(?s)[\"`\\[].+[\"`\\]]")
        ? name.substring(1, name.length() - 1)
        : Naming.underscored(name);
  }
}
