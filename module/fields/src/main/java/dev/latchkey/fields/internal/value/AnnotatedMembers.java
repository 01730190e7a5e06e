package dev.latchkey.fields.internal.value;

import dev.latchkey.annotation.internal.FieldTypes;
import dev.latchkey.fields.annotation.Encrypted;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;

/** Finds the fields and methods with {@code @Encrypted}, whatever a mapping makes of them. */
public final class AnnotatedMembers {

  private AnnotatedMembers() {}

  /** Lists the annotated members of a class and of its supertypes. */
  public static List<Member> of(Class<?> type) {
    List<Member> members = new ArrayList<>();
    ReflectionUtils.doWithFields(type, members::add);
    ReflectionUtils.doWithMethods(type, members::add, ReflectionUtils.USER_DECLARED_METHODS);
    members.removeIf(each -> !((AnnotatedElement) each).isAnnotationPresent(Encrypted.class));
    return members;
  }

  /**
   * Finds the first annotated member in a type, in its elements, or in the types of its fields, at
   * any depth.
   */
  public static Optional<Member> within(ResolvableType type) {
    return within(type, new HashSet<>());
  }

  private static Optional<Member> within(ResolvableType type, Set<String> seen) {
    Class<?> raw = type.toClass();
    // a generic type may contain ever deeper variants of itself
    if (raw.isEnum() || type.toString().length() > 1000 || !seen.add(type.toString())) {
      return Optional.empty();
    }
    Stream<ResolvableType> inner = elements(type);
    if (!raw.isArray() && !raw.isPrimitive() && !raw.getName().startsWith("java.")) {
      try {
        List<Member> own = of(raw);
        if (!own.isEmpty()) {
          return Optional.of(own.get(0));
        }
        inner = Stream.concat(inner, parts(type));
      } catch (IllegalStateException ex) {
        return Optional.empty(); // a class of a library that names a missing optional dependency
      }
    }
    return inner.map(each -> within(each, seen)).flatMap(Optional::stream).findFirst();
  }

  private static Stream<ResolvableType> elements(ResolvableType type) {
    return type.isArray()
        ? Stream.of(type.getComponentType())
        : Stream.of(Iterable.class, Map.class, Optional.class)
            .flatMap(container -> Stream.of(type.as(container).getGenerics()));
  }

  private static Stream<ResolvableType> parts(ResolvableType type) {
    Class<?> raw = type.toClass();
    List<ResolvableType> parts = new ArrayList<>();
    ReflectionUtils.doWithFields(
        raw, field -> parts.add(FieldTypes.of(field, type)), AnnotatedMembers::isState);
    if (raw.isSealed()) {
      Stream.of(raw.getPermittedSubclasses()).map(ResolvableType::forClass).forEach(parts::add);
    }
    return parts.stream();
  }

  private static boolean isState(Field field) {
    return !field.isSynthetic()
        && !Modifier.isStatic(field.getModifiers())
        && !Modifier.isTransient(field.getModifiers());
  }

  /** Names a member for messages, such as {@code Customer.iban}. */
  public static String name(Member member) {
    return member.getDeclaringClass().getSimpleName() + "." + member.getName();
  }
}
