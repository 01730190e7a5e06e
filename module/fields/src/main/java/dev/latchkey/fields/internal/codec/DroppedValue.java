package dev.latchkey.fields.internal.codec;

import java.nio.ByteBuffer;
import java.security.Key;
import java.security.cert.Certificate;
import java.time.Clock;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Decides whether an ignored field that is not stored has {@linkplain PlainData plain data}. Only
 * the value shows that, since a field of type {@code Object} may hold a password or a lock.
 */
final class DroppedValue {

  /** Values of the JDK that are data, although an ignored field of their type is not stored. */
  private static final List<Class<?>> UNSTORED =
      List.of(
          BitSet.class,
          ByteBuffer.class,
          Key.class,
          Certificate.class,
          OptionalInt.class,
          OptionalLong.class,
          OptionalDouble.class);

  /** Ends a long chain of objects, whose first links show what it is. */
  private static final int DEPTH = 50;

  /** What a value is. A collection is the last of these that one of its elements is. */
  private enum Content {
    NOTHING,
    MACHINERY,
    DATA,
    BACK_REFERENCE
  }

  private final Set<?> owners;
  private final Set<?> kept;
  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

  /**
   * Prepares one decision.
   *
   * @param owners the objects that contain the field
   * @param kept the objects that are stored in other fields
   */
  DroppedValue(Set<?> owners, Set<?> kept) {
    this.owners = owners;
    this.kept = kept;
  }

  boolean hasData(@Nullable Object value) {
    return of(value, DEPTH) == Content.DATA;
  }

  private Content of(@Nullable Object value, int depth) {
    if (value == null || depth == 0 || kept.contains(value)) {
      return Content.NOTHING;
    }
    if (owners.contains(value)) {
      return Content.BACK_REFERENCE;
    }
    if (isMachinery(value)) {
      return Content.MACHINERY;
    }
    Class<?> type = value.getClass();
    if (PlainData.isValue(type)
        || ClassUtils.isPrimitiveArray(type)
        || UNSTORED.stream().anyMatch(each -> each.isInstance(value))) {
      return Scalars.isAbsent(value) ? Content.NOTHING : Content.DATA;
    }
    if (!seen.add(value)) {
      return Content.NOTHING;
    }
    return switch (value) {
      case Object[] array -> ofAll(Arrays.asList(array), depth);
      case Collection<?> all -> ofAll(all, depth);
      case Map<?, ?> map -> ofAll(map.values(), depth);
      case Map.Entry<?, ?> entry -> of(entry.getValue(), depth - 1);
      case Optional<?> optional -> of(optional.orElse(null), depth - 1);
      case AtomicReference<?> reference -> of(reference.get(), depth - 1);
      default -> isOwn(type) ? ofFields(value, depth) : Content.MACHINERY;
    };
  }

  /** These objects may seem to consist of plain data, or would be loaded by a look at them. */
  private static boolean isMachinery(Object value) {
    Class<?> type = value.getClass();
    return value instanceof Logger
        || value instanceof Clock
        || type.isSynthetic()
        || (type.isAnonymousClass() && type.getSuperclass() == Object.class)
        || type.getName().startsWith("org.hibernate.")
        || PlainData.isEntity(type);
  }

  /** Returns whether a class inherits no state from the JDK, as a thread or a format does. */
  private static boolean isOwn(Class<?> type) {
    Class<?> parent = type.getSuperclass();
    return !Scalars.isOfThePlatform(type)
        && (parent == Object.class || parent == Record.class || isOwn(parent));
  }

  private Content ofAll(Collection<?> elements, int depth) {
    return elements.stream()
        .map(each -> of(each, depth - 1))
        .max(Comparator.naturalOrder())
        .orElse(Content.NOTHING);
  }

  /** An object is data only if each field that Jackson would write has data. */
  private Content ofFields(Object object, int depth) {
    Content all = Content.NOTHING;
    for (JsonField field : JsonField.of(object.getClass()).toList()) {
      Content content =
          field.field().trySetAccessible()
              ? of(ReflectionUtils.getField(field.field(), object), depth - 1)
              : Content.MACHINERY;
      if (content == Content.DATA) {
        all = content;
      } else if (content != Content.NOTHING && !field.isIgnored()) {
        return content;
      }
    }
    return all;
  }
}
