package dev.latchkey.jpa.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.value.AnnotatedMembers;
import jakarta.persistence.Entity;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hibernate.Hibernate;
import org.hibernate.bytecode.enhance.spi.LazyPropertyInitializer;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.PreInsertEvent;
import org.hibernate.event.spi.PreInsertEventListener;
import org.hibernate.event.spi.PreUpdateEvent;
import org.hibernate.event.spi.PreUpdateEventListener;
import org.hibernate.event.spi.PreUpsertEvent;
import org.hibernate.event.spi.PreUpsertEventListener;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.ComponentType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Refuses to store an object with {@code @Encrypted} as part of a plain value, such as JSON. Where
 * {@code Object} or a supertype is declared, {@link IgnoredAnnotations} cannot know its class.
 */
final class HiddenAnnotations
    implements PreInsertEventListener, PreUpdateEventListener, PreUpsertEventListener {

  /** What a class stores, and the first of its members with the annotation. */
  private record Content(List<Field> fields, @Nullable Member annotated) {
    static final Content NONE = new Content(List.of(), null);
  }

  private final Set<Type> open;
  private final Map<String, int[]> positions = new ConcurrentHashMap<>();
  private final Map<Class<?>, Content> contents = new ConcurrentHashMap<>();

  HiddenAnnotations(Set<Type> open) {
    this.open = open;
  }

  static boolean mayContainObjects(Class<?> type) {
    return !BeanUtils.isSimpleProperty(type);
  }

  void register(SessionFactoryImplementor factory) {
    if (!open.isEmpty()) {
      EventListenerRegistry registry =
          factory.getServiceRegistry().requireService(EventListenerRegistry.class);
      registry.appendListeners(EventType.PRE_INSERT, this);
      registry.appendListeners(EventType.PRE_UPDATE, this);
      registry.appendListeners(EventType.PRE_UPSERT, this);
    }
  }

  @Override
  public boolean onPreInsert(PreInsertEvent event) {
    check(event.getPersister(), event.getState());
    return false;
  }

  @Override
  public boolean onPreUpdate(PreUpdateEvent event) {
    check(event.getPersister(), event.getState());
    return false;
  }

  @Override
  public boolean onPreUpsert(PreUpsertEvent event) {
    check(event.getPersister(), event.getState());
    return false;
  }

  private void check(EntityPersister entity, @Nullable Object[] state) {
    Type[] types = entity.getPropertyTypes();
    int[] searched =
        positions.computeIfAbsent(
            entity.getEntityName(),
            name -> IntStream.range(0, types.length).filter(i -> isOpen(types[i])).toArray());
    for (int i : searched) {
      Member annotated = find(types[i], state[i]);
      if (annotated != null) {
        throw new LatchkeyException(
            "%s cannot be saved: it would be stored as plaintext in %s.%s"
                .formatted(
                    AnnotatedMembers.name(annotated),
                    entity.getMappedClass().getSimpleName(),
                    entity.getPropertyNames()[i]),
            "In an object that is stored as JSON or by a converter, @Encrypted has no effect."
                + " Encrypt the whole attribute instead.");
      }
    }
  }

  private boolean isOpen(Type type) {
    return open.contains(type)
        || (type instanceof ComponentType embeddable
            && Stream.of(embeddable.getSubtypes()).anyMatch(this::isOpen));
  }

  private @Nullable Member find(Type type, @Nullable Object value) {
    if (value == null || LazyPropertyInitializer.UNFETCHED_PROPERTY.equals(value)) {
      return null;
    }
    if (open.contains(type)) {
      return within(value);
    }
    if (type instanceof ComponentType embeddable) {
      @Nullable Object[] values = embeddable.getPropertyValues(value);
      for (int i = 0; i < embeddable.getSubtypes().length; i++) {
        Member annotated = find(embeddable.getSubtypes()[i], values[i]);
        if (annotated != null) {
          return annotated;
        }
      }
    }
    return null;
  }

  private @Nullable Member within(Object value) {
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<Object> next = new ArrayDeque<>(List.of(value));
    while (!next.isEmpty()) {
      Object each = next.pop();
      if (each instanceof String
          || each instanceof Number
          || !Hibernate.isInitialized(each)
          || !seen.add(each)) {
        continue;
      }
      Content content = contents.computeIfAbsent(each.getClass(), HiddenAnnotations::content);
      if (content.annotated != null) {
        return content.annotated;
      }
      Stream.concat(
              elements(each), content.fields.stream().map(it -> ReflectionUtils.getField(it, each)))
          .filter(Objects::nonNull)
          .forEach(next::push);
    }
    return null;
  }

  private static Stream<?> elements(Object value) {
    return switch (value) {
      case Map<?, ?> map -> map.values().stream();
      case Optional<?> optional -> optional.stream();
      case Object[] array -> Arrays.stream(array);
      case Collection<?> all -> all.stream();
      default -> Stream.empty();
    };
  }

  /** The annotations of an entity are about its own table, and not about a copy of it. */
  private static Content content(Class<?> type) {
    if (type.getClassLoader() == null
        || type.isArray()
        || Enum.class.isAssignableFrom(type)
        || AnnotationUtils.findAnnotation(type, Entity.class) != null) {
      return Content.NONE;
    }
    List<Field> fields = new ArrayList<>();
    try {
      ReflectionUtils.doWithFields(
          type, fields::add, each -> IgnoredAnnotations.isStored(each) && each.trySetAccessible());
      return new Content(fields, AnnotatedMembers.of(type).stream().findFirst().orElse(null));
    } catch (IllegalStateException ex) {
      return Content.NONE; // a class of a library that names a missing optional dependency
    }
  }
}
