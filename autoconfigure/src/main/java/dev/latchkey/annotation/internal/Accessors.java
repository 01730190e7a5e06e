package dev.latchkey.annotation.internal;

import dev.latchkey.annotation.RotatingKey;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.springframework.context.annotation.Bean;

/**
 * Recognizes methods that only repeat the {@link RotatingKey} of their field, as the accessors that
 * Lombok generates do. Spring injects the field, so such a method needs no key.
 */
final class Accessors {

  private Accessors() {}

  static boolean isGetter(Method method) {
    return method.getParameterCount() == 0
        && !method.isAnnotationPresent(Bean.class)
        && fieldsLike(method, method.getReturnType(), method).findAny().isPresent();
  }

  /** Whether a method has the name of its field, or returns its object for the next call. */
  static boolean isFluentSetter(Method method) {
    return method.getParameterCount() == 1
        && fieldsLike(method.getParameters()[0], method.getParameterTypes()[0], method)
            .anyMatch(
                field ->
                    field.getName().equals(method.getName())
                        || method.getReturnType() == field.getDeclaringClass());
  }

  private static Stream<Field> fieldsLike(AnnotatedElement copy, Class<?> type, Method accessor) {
    RotatingKey key = copy.getAnnotation(RotatingKey.class);
    return Stream.of(accessor.getDeclaringClass().getDeclaredFields())
        .filter(field -> field.getType() == type)
        .filter(field -> key != null && key.equals(field.getAnnotation(RotatingKey.class)));
  }
}
