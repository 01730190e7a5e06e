package dev.latchkey.fields.internal.codec;

import static org.springframework.core.annotation.AnnotatedElementUtils.hasAnnotation;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.latchkey.annotation.internal.FieldTypes;
import java.lang.reflect.Modifier;
import java.util.Calendar;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.BeanUtils;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import tools.jackson.databind.JsonNode;

/**
 * Decides whether the type of a field is plain data: a value such as a text, a number or a time, or
 * a collection or an object that consists of plain data. A type that leads back to the field's own
 * class is a back reference, and not data.
 */
final class PlainData {

  private static final List<Class<?>> CONTAINERS =
      List.of(Collection.class, Map.class, Optional.class);

  private final Class<?> owner;
  private final Set<Class<?>> visited = new HashSet<>();

  private PlainData(Class<?> owner) {
    this.owner = owner;
  }

  static boolean isIn(JsonField field) {
    ResolvableType type = FieldTypes.of(field.field());
    return type.getType() != Object.class && new PlainData(field.owner()).test(type);
  }

  /** Returns whether a class is mapped to a table of its own. */
  static boolean isEntity(Class<?> type) {
    return MergedAnnotations.from(type, MergedAnnotations.SearchStrategy.SUPERCLASS)
        .isPresent("jakarta.persistence.Entity");
  }

  private boolean test(ResolvableType type) {
    Class<?> raw = type.toClass();
    if (raw.isArray()) {
      return test(type.getComponentType());
    }
    if (raw == Object.class || isValue(raw)) {
      return true; // only its value shows what an undeclared element is
    }
    if (!Scalars.isOfThePlatform(raw) && !visited.add(raw)) {
      return true;
    }
    for (Class<?> container : CONTAINERS) {
      if (container.isAssignableFrom(raw)) {
        return Stream.of(type.as(container).getGenerics()).allMatch(this::test);
      }
    }
    return isObject(raw) && Stream.of(type.getGenerics()).allMatch(this::test);
  }

  static boolean isValue(Class<?> type) {
    return BeanUtils.isSimpleValueType(type)
        || type.getPackageName().equals("java.time")
        || Calendar.class.isAssignableFrom(type)
        || JsonNode.class.isAssignableFrom(type);
  }

  private boolean isObject(Class<?> type) {
    return !Scalars.isOfThePlatform(type)
        && !type.isAssignableFrom(owner)
        && !owner.isAssignableFrom(type)
        && !isEntity(type)
        && (!Modifier.isAbstract(type.getModifiers()) || hasAnnotation(type, JsonTypeInfo.class))
        && JsonField.of(type)
            .filter(each -> !each.isIgnored())
            .allMatch(each -> test(FieldTypes.of(each.field())));
  }
}
