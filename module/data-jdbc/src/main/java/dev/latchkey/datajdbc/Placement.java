package dev.latchkey.datajdbc;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.internal.value.AnnotatedMembers;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.data.annotation.Transient;
import org.springframework.data.relational.core.mapping.AggregatePath;
import org.springframework.data.relational.core.mapping.RelationalPersistentEntity;
import org.springframework.data.relational.core.mapping.RelationalPersistentProperty;
import org.springframework.util.StringUtils;

/** Refuses {@code @Encrypted} where it would leave plaintext in the database. */
final class Placement {

  private static final Logger logger = LoggerFactory.getLogger(Placement.class);

  private final Set<Member> reported = ConcurrentHashMap.newKeySet();

  /** Checks the annotations of one entity or embedded object of an aggregate. */
  void check(AggregatePath path) {
    RelationalPersistentEntity<?> entity = path.getRequiredLeafEntity();
    for (RelationalPersistentProperty property : entity) {
      if (property.isAnnotationPresent(Encrypted.class)) {
        requireUnreferenced(path.append(property));
      } else if (!property.isEntity() && !property.isAssociation()) {
        requireNoneInside(property);
      }
    }
    AnnotatedMembers.of(entity.getType()).forEach(member -> requireMapped(member, entity));
  }

  /** Other rows and queries would name the ID as plaintext. */
  private static void requireUnreferenced(AggregatePath attribute) {
    AggregatePath row = EncryptedProperties.row(attribute);
    boolean isId =
        attribute.stream()
            .takeWhile(step -> !step.equals(row))
            .anyMatch(step -> step.getRequiredLeafProperty().isIdProperty());
    if (isId && (row.isRoot() || hasChildren(row))) {
      throw new LatchkeyException(
          "%s cannot be encrypted: it is an ID by which rows are found"
              .formatted(EncryptedProperties.name(attribute.getRequiredLeafProperty())),
          "Give the entity a generated ID, and keep the value in another attribute.");
    }
  }

  private static boolean hasChildren(AggregatePath entity) {
    for (RelationalPersistentProperty each : entity.getRequiredLeafEntity()) {
      if (each.isEntity() && (!each.isEmbedded() || hasChildren(entity.append(each)))) {
        return true;
      }
    }
    return false;
  }

  private static void requireNoneInside(RelationalPersistentProperty property) {
    AnnotatedMembers.within(property.getTypeInformation().toResolvableType())
        .ifPresent(
            member -> {
              throw new LatchkeyException(
                  "%s cannot be encrypted: a converter writes it into the column of %s"
                      .formatted(AnnotatedMembers.name(member), EncryptedProperties.name(property)),
                  "Map its class with @Embedded or as an entity. Or remove the annotation, and"
                      + " encrypt with a FieldCipher in the converter.");
            });
  }

  private void requireMapped(Member member, RelationalPersistentEntity<?> entity) {
    if (names(member)
        .map(entity::getPersistentProperty)
        .anyMatch(property -> property != null && property.isAnnotationPresent(Encrypted.class))) {
      return;
    }
    if (!isTransient(member, entity)) {
      throw new LatchkeyException(
          "%s cannot be encrypted: Spring Data JDBC maps no attribute with this annotation"
              .formatted(AnnotatedMembers.name(member)),
          "Move @Encrypted to the field that stores the value.");
    }
    if (reported.add(member)) {
      logger.warn(
          "@Encrypted has no effect on {}, which is transient", AnnotatedMembers.name(member));
    }
  }

  private static boolean isTransient(Member member, RelationalPersistentEntity<?> entity) {
    return names(member).anyMatch(entity::isTransient)
        || AnnotatedElementUtils.hasAnnotation((AnnotatedElement) member, Transient.class)
        || (member instanceof Field && Modifier.isTransient(member.getModifiers()));
  }

  /** The names of the attribute that a member may belong to. */
  private static Stream<String> names(Member member) {
    String name = member.getName();
    String bare = member instanceof Field ? name : name.replaceFirst("^(get|set)", "");
    return Stream.of(name, bare, StringUtils.uncapitalize(bare));
  }
}
