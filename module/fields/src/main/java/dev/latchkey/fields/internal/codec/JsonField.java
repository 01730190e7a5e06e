package dev.latchkey.fields.internal.codec;

import static org.springframework.core.annotation.AnnotatedElementUtils.findMergedAnnotation;

import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.beans.Transient;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * A field of an object that is stored as JSON, with its getter and setter.
 *
 * @param owner the class of the object
 * @param parent the field that contains the object; null for the value of an attribute
 */
record JsonField(Field field, Class<?> owner, @Nullable JsonField parent) {

  /** Whether an annotation excludes this field from the JSON. */
  boolean isIgnored() {
    String name =
        annotations(JsonProperty.class)
            .map(JsonProperty::value)
            .filter(StringUtils::hasLength)
            .findFirst()
            .orElse(field.getName());
    Predicate<String[]> names = all -> List.of(all).contains(name);
    return annotations(JsonIgnore.class).anyMatch(JsonIgnore::value)
        || annotations(Transient.class).anyMatch(Transient::value)
        || annotations(JsonBackReference.class).findAny().isPresent()
        || findMergedAnnotation(field.getType(), JsonIgnoreType.class) != null
        || ofOwner(JsonIgnoreProperties.class).map(JsonIgnoreProperties::value).anyMatch(names)
        || !ofOwner(JsonIncludeProperties.class).map(JsonIncludeProperties::value).allMatch(names);
  }

  Optional<Method> getter() {
    String name = StringUtils.capitalize(field.getName());
    return Stream.of("get" + name, "is" + name, field.getName())
        .map(each -> ReflectionUtils.findMethod(owner, each))
        .filter(Objects::nonNull)
        .findFirst();
  }

  Optional<Method> setter() {
    return Optional.ofNullable(
        ReflectionUtils.findMethod(
            owner, "set" + StringUtils.capitalize(field.getName()), field.getType()));
  }

  private <A extends Annotation> Stream<A> ofOwner(Class<A> type) {
    return Stream.concat(
        Stream.ofNullable(findMergedAnnotation(owner, type)),
        parent == null ? Stream.empty() : parent.annotations(type));
  }

  private <A extends Annotation> Stream<A> annotations(Class<A> type) {
    return Stream.<@Nullable AnnotatedElement>of(
            field, getter().orElse(null), setter().orElse(null))
        .filter(Objects::nonNull)
        .map(each -> findMergedAnnotation(each, type))
        .filter(Objects::nonNull);
  }
}
