package dev.latchkey.mongodb;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/** A call of a method of the driver, which can be made again on the object of another client. */
record Call(Method method, List<@Nullable Object> arguments) {

  String name() {
    return method.getName();
  }

  Object argument() {
    return Objects.requireNonNull(arguments.get(0));
  }

  @Nullable Object on(Object target) {
    return ReflectionUtils.invokeMethod(method, target, arguments.toArray());
  }
}
