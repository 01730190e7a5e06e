package dev.latchkey.command.encryptcolumn.internal;

import static java.util.Objects.requireNonNull;

import dev.latchkey.command.encryptcolumn.internal.CompiledClass.Annotations;
import dev.latchkey.command.encryptcolumn.internal.CompiledClass.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives entities the fields of their embeddables, each with the column that JPA assigns to it. */
record Embeddables(Map<String, CompiledClass> classes) {

  /** The annotations with which the fields of an embeddable get other columns, keys or values. */
  private static final List<String> MAPPED_OTHERWISE =
      List.of(
          "EmbeddedId",
          "Id",
          "NaturalId",
          "Column",
          "Convert",
          "Converts",
          "Type",
          "CompositeType",
          "JdbcType",
          "JdbcTypeCode",
          "Struct",
          "EmbeddedColumnNaming",
          "EmbeddedTable",
          "TargetEmbeddable",
          "AuditOverride",
          "AuditOverrides");

  /** The same classes, in which {@code Customer} also has a field {@code address.street}. */
  Map<String, CompiledClass> inlined() {
    Map<String, CompiledClass> all = new HashMap<>(classes);
    all.replaceAll(
        (name, type) ->
            type.annotations().hasAny(List.of("Entity", "MappedSuperclass"))
                ? type.with(type.fields().stream().flatMap(it -> below(List.of(it))).toList())
                : type);
    return all;
  }

  /** The fields below the last one of a path; none unless that field is embedded. */
  private Stream<Field> below(List<Field> path) {
    Field last = path.getLast();
    CompiledClass type = classOf(last);
    if (type == null
        || !isMapped(last)
        || !(last.annotations().has("Embedded") || type.annotations().has("Embeddable"))
        || path.indexOf(last) < path.size() - 1) {
      return Stream.empty();
    }
    return fields(type)
        .filter(Embeddables::isMapped)
        .map(each -> Stream.concat(path.stream(), Stream.of(each)).toList())
        .flatMap(longer -> Stream.concat(Stream.of(inlined(longer, type)), below(longer)));
  }

  private Stream<Field> fields(CompiledClass type) {
    CompiledClass parent = classes.get(type.parent());
    return parent != null && parent.annotations().has("MappedSuperclass")
        ? Stream.concat(type.fields().stream(), fields(parent))
        : type.fields().stream();
  }

  private Field inlined(List<Field> path, CompiledClass embeddable) {
    Field field = path.getLast();
    Map<String, Map<String, Object>> values = new HashMap<>(field.annotations().values());
    Map<String, Object> column = new HashMap<>(values.getOrDefault("Column", Map.of()));
    boolean isUnknown = field.annotations().text("Encrypted", "index.attribute") != null;
    String name = field.name();
    for (int i = path.size() - 2; i >= 0; i--) { // an outer override replaces an inner one
      Field outer = path.get(i);
      column = override(outer.annotations(), name).orElse(column);
      Annotations ofType = requireNonNull(classOf(outer)).annotations();
      isUnknown |=
          outer.annotations().hasAny(MAPPED_OTHERWISE)
              || ofType.hasAny(MAPPED_OTHERWISE)
              || ofType.hasAny(List.of("AttributeOverride", "AttributeOverrides"))
              || "PROPERTY".equals(ofType.text("Access", "value"));
      Stream.of("Audited", "NotAudited")
          .filter(outer.annotations()::has)
          .forEach(it -> values.put(it, Map.of()));
      name = outer.name() + "." + name;
    }
    column.remove("name", "");
    column.putIfAbsent("name", field.name());
    values.put("Column", column);
    if (isUnknown) {
      values.put("Embedded", Map.of()); // the command locates no column for such a field
    }
    return new Field(name, field.type(), List.of(), new Annotations(values), true, embeddable);
  }

  /** The values of the {@code @Column} that an {@code @AttributeOverride} gives to an attribute. */
  private static Optional<Map<String, Object>> override(Annotations annotations, String attribute) {
    List<Object> overrides = new ArrayList<>();
    overrides.add(annotations.values().getOrDefault("AttributeOverride", Map.of()));
    if (annotations.value("AttributeOverrides", "value") instanceof List<?> several) {
      overrides.addAll(several);
    }
    for (Object each : overrides) {
      if (each instanceof Map<?, ?> override && attribute.equals(override.get("name"))) {
        Map<String, Object> column = new HashMap<>();
        override.forEach(
            (key, value) -> {
              if (key instanceof String name && name.startsWith("column.")) {
                column.put(name.substring("column.".length()), value);
              }
            });
        return Optional.of(column);
      }
    }
    return Optional.empty();
  }

  private @Nullable CompiledClass classOf(Field field) {
    return classes.get(field.type().replace('.', '/'));
  }

  private static boolean isMapped(Field field) {
    return field.isStored() && !field.annotations().has("Transient");
  }
}
