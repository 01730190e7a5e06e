package dev.latchkey.fields.internal.codec;

import static org.springframework.core.annotation.AnnotatedElementUtils.findMergedAnnotation;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonGetter;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import dev.latchkey.annotation.internal.FieldTypes;
import java.beans.Transient;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;
import tools.jackson.databind.annotation.JsonSerialize;

/**
 * A field of an object that is stored as JSON, with its getter and setter.
 *
 * @param owner the class of the object
 * @param parent the field that contains the object; null for the value of an attribute
 */
record JsonField(Field field, Class<?> owner, @Nullable JsonField parent) {

  private static final List<Class<? extends Annotation>> HIDING =
      List.of(JsonIgnoreProperties.class, JsonIncludeProperties.class, JsonSerialize.class);

  /** Returns the fields that hold the state of a class's objects. */
  static Stream<JsonField> of(Class<?> owner) {
    return of(owner, null);
  }

  static Stream<JsonField> of(Class<?> owner, @Nullable JsonField parent) {
    return Stream.<Class<?>>iterate(
            owner, type -> type != null && !Scalars.isOfThePlatform(type), Class::getSuperclass)
        .flatMap(type -> FieldTypes.loadable(type::getDeclaredFields))
        .filter(JsonField::isState)
        .map(field -> new JsonField(field, owner, parent));
  }

  static boolean isState(Field field) {
    int modifiers = field.getModifiers();
    return !Modifier.isStatic(modifiers)
        && !Modifier.isTransient(modifiers)
        && !field.isSynthetic();
  }

  static boolean isIgnoredType(Class<?> type) {
    JsonIgnoreType annotation = findMergedAnnotation(type, JsonIgnoreType.class);
    return annotation != null && annotation.value();
  }

  /** Returns the name by which annotations refer to this field. */
  String name() {
    return annotations(JsonProperty.class)
        .map(JsonProperty::value)
        .filter(StringUtils::hasLength)
        .findFirst()
        .orElse(field.getName());
  }

  /** Whether an annotation excludes this field from the JSON. */
  boolean isIgnored() {
    String name = name();
    Predicate<String[]> names = all -> List.of(all).contains(name);
    return annotations(JsonIgnore.class).anyMatch(JsonIgnore::value)
        || isDerived()
        || isIgnoredType(field.getType())
        || ofOwner(JsonIgnoreProperties.class).map(JsonIgnoreProperties::value).anyMatch(names)
        || !ofOwner(JsonIncludeProperties.class).map(JsonIncludeProperties::value).allMatch(names);
  }

  /** Returns whether Jackson reads this field, but never writes it. */
  boolean isWriteOnly() {
    Stream<JsonProperty> ofParameters =
        Stream.of(owner.getDeclaredConstructors())
            .flatMap(each -> Stream.of(each.getParameters()))
            .filter(each -> each.getName().equals(field.getName()))
            .flatMap(each -> Stream.ofNullable(each.getAnnotation(JsonProperty.class)));
    return Stream.concat(annotations(JsonProperty.class), ofParameters)
        .anyMatch(each -> each.access() == JsonProperty.Access.WRITE_ONLY);
  }

  /** Returns whether an annotation says that this field is not part of the object's state. */
  boolean isDerived() {
    return annotations(Transient.class).anyMatch(Transient::value)
        || annotations(JsonBackReference.class).findAny().isPresent();
  }

  /**
   * Returns whether this field may keep Jackson from parts of its value, which may lead to entities
   * that are not loaded.
   */
  boolean hidesPartsOfContent() {
    return Stream.concat(Stream.of(field), accessors())
        .anyMatch(each -> HIDING.stream().anyMatch(each::isAnnotationPresent));
  }

  /** Returns whether this field belongs in a ciphertext, even if it is ignored. */
  boolean isData() {
    return !isDerived() && PlainData.isIn(this) && !reachesAnySetter();
  }

  /** Jackson passes the name of a field with {@code @JsonIgnore} to a setter for unknown names. */
  private boolean reachesAnySetter() {
    return annotations(JsonIgnore.class).anyMatch(JsonIgnore::value)
        && Stream.<AnnotatedElement>concat(
                of(owner).map(JsonField::field),
                Stream.of(ReflectionUtils.getAllDeclaredMethods(owner)))
            .anyMatch(each -> each.isAnnotationPresent(JsonAnySetter.class));
  }

  boolean isIgnoredData() {
    return isIgnored() && isData();
  }

  /** Returns whether the class that declares this ignored field does not ignore it. */
  boolean isHiddenBySubclass() {
    return !new JsonField(field, field.getDeclaringClass(), parent).isIgnored();
  }

  /** Returns whether an explicit annotation lets Jackson use the getter of this ignored field. */
  boolean isWrittenByGetter() {
    return getter().filter(it -> findMergedAnnotation(it, JsonIgnore.class) == null).isPresent()
        && Stream.of(JsonProperty.class, JsonGetter.class, JsonSetter.class)
            .anyMatch(type -> annotations(type).findAny().isPresent());
  }

  /** Returns this field, and the accessors that Jackson takes for the same property. */
  Stream<AnnotatedElement> members() {
    return Stream.concat(
        Stream.of(field), accessors().filter(each -> owner.isRecord() || isOfProperty(each)));
  }

  /** For example, {@code isAdmin()} is the property {@code admin}, also for a field of its name. */
  private boolean isOfProperty(Method accessor) {
    String property = accessor.getName().replaceFirst("^(get|is|set)(?=\\p{Lu})", "");
    return StringUtils.uncapitalizeAsProperty(property).equals(field.getName());
  }

  private Stream<Method> accessors() {
    Method ofBuilder = ReflectionUtils.findMethod(owner, field.getName(), field.getType());
    return Stream.of(getter(), setter(), Optional.ofNullable(ofBuilder)).flatMap(Optional::stream);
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
    return Stream.<AnnotatedElement>concat(Stream.of(field), accessors())
        .map(each -> findMergedAnnotation(each, type))
        .filter(Objects::nonNull);
  }
}
