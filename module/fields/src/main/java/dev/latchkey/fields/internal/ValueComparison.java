package dev.latchkey.fields.internal;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.sql.Time;
import java.sql.Timestamp;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;
import tools.jackson.databind.JsonNode;

/**
 * Compares a value with another field by field. Its own {@code equals} would not do: a class may
 * have none, or one that ignores what was lost.
 */
final class ValueComparison {

  /** The objects that are being compared, which may refer to each other. */
  private final IdentityHashMap<Object, Object> entered = new IdentityHashMap<>(4);

  private ValueComparison() {}

  /** Where two values differ, such as {@code Card.pin}, without a value; null if nowhere. */
  static @Nullable String difference(@Nullable Object saved, @Nullable Object read) {
    String path = new ValueComparison().compare(saved, read);
    return path == null || saved == null ? path : saved.getClass().getSimpleName() + path;
  }

  private @Nullable String compare(@Nullable Object saved, @Nullable Object read) {
    if (saved == null || read == null) {
      return where(Objects.equals(saved, read));
    }
    if (saved instanceof Map<?, ?> one && read instanceof Map<?, ?> other) {
      return entries(one, other);
    }
    if (saved instanceof Set<?> one) {
      return read instanceof Set<?> other ? inAnyOrder(one, other) : "";
    }
    if (saved instanceof Collection<?> one && read instanceof Collection<?> other) {
      return inOrder(one, other);
    }
    if (saved instanceof Map.Entry<?, ?> one && read instanceof Map.Entry<?, ?> other) {
      String key = compare(one.getKey(), other.getKey());
      return key != null ? key : compare(one.getValue(), other.getValue());
    }
    if (saved instanceof Optional<?> one && read instanceof Optional<?> other) {
      return compare(one.orElse(null), other.orElse(null));
    }
    if (saved instanceof AtomicReference<?> one && read instanceof AtomicReference<?> other) {
      return compare(one.get(), other.get());
    }
    if (saved instanceof Object[] one && read instanceof Object[] other) {
      return inOrder(Arrays.asList(one), Arrays.asList(other));
    }
    if (saved instanceof Enum<?>
        || saved instanceof JsonNode
        || isOfThePlatform(saved.getClass())) {
      return where(Objects.deepEquals(essence(saved), essence(read)));
    }
    return saved.getClass() == read.getClass() ? fields(saved, read) : "";
  }

  private static @Nullable String where(boolean isEqual) {
    return isEqual ? null : "";
  }

  private static boolean isOfThePlatform(Class<?> type) {
    ClassLoader loader = type.getClassLoader();
    return loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
  }

  /** What stands for a value whose {@code equals} is missing, too strict, or asks a name server. */
  @SuppressWarnings("JavaUtilDate") // the type of the attribute
  private static Object essence(Object value) {
    if (value instanceof Time time) {
      return time.toLocalTime().plusNanos(Math.floorMod(time.getTime(), 1000) * 1_000_000L);
    }
    if (value instanceof Date date) {
      return date instanceof Timestamp ? date.clone() : new Timestamp(date.getTime());
    }
    if (value instanceof Calendar calendar) {
      return calendar.toInstant();
    }
    if (value instanceof JsonNode) {
      return value.toString();
    }
    return value instanceof URL
            || value instanceof CharSequence
            || value instanceof Number
            || value instanceof AtomicBoolean
            || value instanceof Pattern
        ? List.of(value.getClass(), value.toString())
        : value;
  }

  private @Nullable String entries(Map<?, ?> saved, Map<?, ?> read) {
    if (!saved.keySet().equals(read.keySet())) {
      return inAnyOrder(saved.entrySet(), read.entrySet());
    }
    for (Map.Entry<?, ?> each : saved.entrySet()) {
      String path = element(each.getValue(), read.get(each.getKey()));
      if (path != null) {
        return path;
      }
    }
    return null;
  }

  private @Nullable String inOrder(Collection<?> saved, Collection<?> read) {
    if (saved.size() != read.size()) {
      return "";
    }
    Iterator<?> others = read.iterator();
    for (Object each : saved) {
      String path = element(each, others.next());
      if (path != null) {
        return path;
      }
    }
    return null;
  }

  private @Nullable String inAnyOrder(Set<?> saved, Set<?> read) {
    if (saved.size() != read.size()) {
      return "";
    }
    Map<@Nullable Object, @Nullable Object> equal = new HashMap<>();
    read.forEach(each -> equal.put(each, each));
    for (Object each : saved) {
      if (compare(each, equal.get(each)) != null
          && read.stream().allMatch(other -> compare(each, other) != null)) {
        return element(each, equal.get(each));
      }
    }
    return null;
  }

  /** Names the type of the element: its key or position could be a secret. */
  private @Nullable String element(@Nullable Object saved, @Nullable Object read) {
    String path = compare(saved, read);
    return path == null
        ? null
        : "[%s]%s".formatted(saved == null ? "null" : saved.getClass().getSimpleName(), path);
  }

  private @Nullable String fields(Object saved, Object read) {
    if (entered.put(saved, read) != null) {
      return null;
    }
    try {
      for (Class<?> type = saved.getClass(); !isOfThePlatform(type); type = type.getSuperclass()) {
        for (Field field : type.getDeclaredFields()) {
          String path = isStored(field) ? field(field, saved, read) : null;
          if (path != null) {
            return "." + field.getName() + path;
          }
        }
      }
      return null;
    } finally {
      entered.remove(saved);
    }
  }

  private @Nullable String field(Field field, Object saved, Object read) {
    return field.trySetAccessible()
        ? compare(ReflectionUtils.getField(field, saved), ReflectionUtils.getField(field, read))
        : where(saved.equals(read));
  }

  private static boolean isStored(Field field) {
    int modifiers = field.getModifiers();
    return !Modifier.isStatic(modifiers)
        && !Modifier.isTransient(modifiers)
        && !field.isSynthetic();
  }
}
