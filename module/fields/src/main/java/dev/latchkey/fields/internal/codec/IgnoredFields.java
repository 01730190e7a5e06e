package dev.latchkey.fields.internal.codec;

import static dev.latchkey.fields.internal.codec.Difference.isLoss;
import static dev.latchkey.fields.internal.codec.Mappers.VISIBLE;
import static dev.latchkey.fields.internal.codec.Mappers.VISIBLE_READER;
import static dev.latchkey.fields.internal.codec.Mappers.WHOLE;
import static dev.latchkey.fields.internal.codec.Mappers.WHOLE_READER;
import static org.springframework.core.annotation.AnnotatedElementUtils.findMergedAnnotation;
import static org.springframework.core.annotation.AnnotatedElementUtils.hasAnnotation;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.latchkey.annotation.internal.FieldTypes;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Adds the ignored fields of a value to its JSON, and takes them out again. */
final class IgnoredFields {

  private final Set<List<?>> visited = new HashSet<>();
  private final Set<String> names = new TreeSet<>();
  private final Set<Class<?>> subtypes = new HashSet<>();
  private boolean isPolymorphic;
  private boolean isPositional;

  private IgnoredFields() {}

  /**
   * Returns whether values of a type may have ignored fields with plain data. An object that is
   * written as an array has no place for them, since each would shift the stored elements.
   */
  static boolean mayOccurIn(Type type) {
    IgnoredFields search = new IgnoredFields();
    search.visit(ResolvableType.forType(type), null);
    return (search.isPolymorphic || !search.names.isEmpty()) && !search.isPositional;
  }

  /** Returns the names of those fields, also in the subtypes that are declared. */
  static Set<String> namesIn(Type type) {
    IgnoredFields search = new IgnoredFields();
    Set<Type> searched = new HashSet<>();
    for (Set<Type> next = Set.of(type); searched.addAll(next); next = Set.copyOf(search.subtypes)) {
      next.forEach(each -> search.visit(ResolvableType.forType(each), null));
    }
    return search.names;
  }

  private void visit(ResolvableType type, @Nullable JsonField parent) {
    Class<?> raw = type.resolve();
    if (raw == null
        || raw.isEnum()
        || !visited.add(
            Arrays.asList(type.getType(), raw, parent == null ? null : parent.field()))) {
      return;
    }
    visit(type.getComponentType(), parent);
    for (ResolvableType each : type.getGenerics()) {
      visit(each, parent);
    }
    if (raw.isArray() || Scalars.isOfThePlatform(raw)) {
      return;
    }
    visit(type.getSuperType(), parent);
    examine(raw);
    for (JsonField field : JsonField.of(raw, parent).toList()) {
      field.members().forEach(this::examine);
      boolean isIgnored = field.isIgnored();
      if (!isIgnored || field.isData()) {
        if (isIgnored) {
          names.add(
              field.field().getDeclaringClass().getSimpleName() + "." + field.field().getName());
        }
        visit(FieldTypes.of(field.field()), field);
      }
    }
  }

  private void examine(AnnotatedElement element) {
    isPolymorphic |= hasAnnotation(element, JsonTypeInfo.class); // it may have any subtype
    JsonSubTypes declared = findMergedAnnotation(element, JsonSubTypes.class);
    if (declared != null) {
      Stream.of(declared.value()).forEach(each -> subtypes.add(each.value()));
    } else if (element instanceof Class<?> type && type.isSealed()) {
      subtypes.addAll(List.of(type.getPermittedSubclasses()));
    }
    JsonFormat format = findMergedAnnotation(element, JsonFormat.class);
    isPositional |= format != null && format.shape() == JsonFormat.Shape.ARRAY;
  }

  /**
   * Returns the JSON of a value with its ignored fields, or else without them. An instance that
   * does not know those fields has to read the same from both.
   *
   * @param visible the JSON of the value without its ignored fields
   */
  static byte[] addTo(byte[] visible, Object value, JavaType type) {
    try {
      byte[] whole = WHOLE.writeValueAsBytes(value);
      return Arrays.equals(whole, visible)
              || isLost(value, WHOLE_READER.read(whole, type))
              || isLost(VISIBLE_READER.read(visible, type), VISIBLE_READER.read(whole, type))
          ? visible
          : whole;
    } catch (JacksonException ex) {
      return visible; // the comparison with what reads back reports the fields
    }
  }

  private static boolean isLost(@Nullable Object saved, @Nullable Object read) {
    return saved == null || isLoss(ValueComparison.of(saved, read, VISIBLE));
  }

  /** Reads JSON with its ignored fields. */
  static Object read(byte[] json, JavaType type) {
    try {
      return WHOLE_READER.read(json, type);
    } catch (JacksonException ex) {
      return VISIBLE_READER.read(json, type); // a getter or an earlier field may have had the name
    }
  }

  /** Removes the ignored fields from JSON, and keeps the fields that the class does not know. */
  static byte[] removeFrom(byte[] json, JavaType type) {
    Object value = read(json, type);
    byte[] visible = VISIBLE.writeValueAsBytes(value);
    byte[] whole = addTo(visible, value, type);
    if (Arrays.equals(json, whole)) {
      return visible;
    }
    JsonNode stored = tree(json);
    return remove(stored, tree(whole), tree(visible)) ? VISIBLE.writeValueAsBytes(stored) : json;
  }

  private static JsonNode tree(byte[] json) {
    return VISIBLE.reader(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).readTree(json);
  }

  /** Removes what only {@code whole} has, and returns whether there was anything. */
  private static boolean remove(JsonNode stored, JsonNode whole, JsonNode visible) {
    boolean isChanged = false;
    if (stored instanceof ObjectNode object) {
      for (String name : whole.propertyNames()) {
        isChanged |=
            visible.has(name)
                ? remove(object.path(name), whole.path(name), visible.path(name))
                : object.remove(name) != null;
      }
    } else if (stored.isArray()) {
      Map<JsonNode, Integer> positions = new HashMap<>(); // a set has another order each time
      for (int i = 0; i < whole.size(); i++) {
        positions.put(whole.path(i), i);
      }
      for (int i = 0; i < stored.size(); i++) {
        int same = positions.getOrDefault(stored.path(i), i);
        isChanged |= remove(stored.path(i), whole.path(same), visible.path(same));
      }
    }
    return isChanged;
  }
}
