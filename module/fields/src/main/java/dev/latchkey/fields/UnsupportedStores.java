package dev.latchkey.fields;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.value.AnnotatedMembers;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.data.mapping.context.MappingContext;

/** Fails startup if Spring Data maps a class with {@code @Encrypted}, and nothing encrypts it. */
record UnsupportedStores(ListableBeanFactory beans) implements SmartInitializingSingleton {

  /** A bean of {@code latchkey-data-jdbc}. */
  private static final String JDBC_SUPPORT = "latchkeyEncryptingConverter";

  @Override
  public void afterSingletonsInstantiated() {
    Set<Class<?>> encrypted = new HashSet<>();
    List<MappingContext<?, ?>> others = new ArrayList<>();
    for (MappingContext<?, ?> each :
        beans
            .getBeansOfType(
                MappingContext.class,
                /* includeNonSingletons= */ false,
                /* allowEagerInit= */ false)
            .values()) {
      if (isOf("jdbc", each) && beans.containsBean(JDBC_SUPPORT)) {
        types(each).forEach(encrypted::add);
      } else if (!isOf("jpa", each)) { // Hibernate itself refuses without latchkey-jpa
        others.add(each);
      }
    }
    for (MappingContext<?, ?> context : others) {
      types(context)
          .filter(type -> !encrypted.contains(type) && !isOfJpa(type))
          .flatMap(type -> AnnotatedMembers.of(type).stream())
          .findFirst()
          .ifPresent(
              member -> {
                throw refusal(AnnotatedMembers.name(member), context);
              });
    }
  }

  private static Stream<Class<?>> types(MappingContext<?, ?> context) {
    return context.getPersistentEntities().stream().map(entity -> entity.getType());
  }

  private static boolean isOf(String store, MappingContext<?, ?> context) {
    return Stream.<Class<?>>iterate(context.getClass(), Objects::nonNull, Class::getSuperclass)
        .anyMatch(type -> type.getName().startsWith("org.springframework.data." + store + "."));
  }

  /** An entity may also be a document, for example in a search index. */
  private static boolean isOfJpa(Class<?> type) {
    return Stream.of(type.getAnnotations())
        .anyMatch(each -> each.annotationType().getPackageName().equals("jakarta.persistence"));
  }

  private static LatchkeyException refusal(String attribute, MappingContext<?, ?> context) {
    return new LatchkeyException(
        "%s cannot be encrypted: %s would store it as plaintext"
            .formatted(attribute, context.getClass().getSimpleName()),
        isOf("jdbc", context)
            ? "Add the dependency dev.latchkey:latchkey-data-jdbc."
            : "@Encrypted works with JPA and Spring Data JDBC. Remove it, and use a FieldCipher.");
  }
}
