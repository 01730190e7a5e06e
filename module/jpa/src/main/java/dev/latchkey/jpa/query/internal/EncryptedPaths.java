package dev.latchkey.jpa.query.internal;

import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.internal.mapping.DeclaredEncryption;
import dev.latchkey.jpa.internal.EncryptedAttribute;
import dev.latchkey.jpa.internal.EncryptedAttributes;
import jakarta.persistence.MapKey;
import jakarta.persistence.metamodel.Attribute;
import jakarta.persistence.metamodel.ManagedType;
import jakarta.persistence.metamodel.MapAttribute;
import jakarta.persistence.metamodel.SingularAttribute;
import java.lang.reflect.AnnotatedElement;
import java.util.Optional;
import java.util.stream.Stream;
import org.hibernate.metamodel.mapping.CollectionPart;
import org.hibernate.metamodel.model.domain.ManagedDomainType;
import org.hibernate.query.sqm.tree.SqmVisitableNode;
import org.hibernate.query.sqm.tree.domain.SqmIndexAggregateFunction;
import org.hibernate.query.sqm.tree.domain.SqmPath;
import org.hibernate.type.Type;

/** Finds the encrypted attributes in the paths of a query. */
final class EncryptedPaths {

  private EncryptedPaths() {}

  static Optional<Encrypted> annotation(Attribute<?, ?> attribute) {
    return attribute.getJavaMember() instanceof AnnotatedElement member
        ? Optional.ofNullable(member.getAnnotation(Encrypted.class))
        : Optional.empty();
  }

  /**
   * Finds the encrypted type of an attribute, even of an attribute without a member, as in a
   * history of Envers.
   */
  private static Optional<EncryptedAttribute> type(Attribute<?, ?> attribute) {
    return attribute instanceof SingularAttribute<?, ?> single
            && single.getType() instanceof Type type
        ? Optional.ofNullable(EncryptedAttributes.find(type))
        : Optional.empty();
  }

  static String name(Attribute<?, ?> attribute) {
    return type(attribute)
        .map(EncryptedAttribute::toString)
        .orElseGet(
            () ->
                attribute.getDeclaringType().getJavaType().getSimpleName()
                    + "."
                    + attribute.getName());
  }

  /** The encrypted attribute to which a path leads, or which the embeddable there contains. */
  static Optional<Attribute<?, ?>> encrypted(SqmVisitableNode node) {
    if (node instanceof SqmPath<?> path && path.getLhs() != null) {
      String name = path.getReferencedPathSource().getPathName();
      if (path.getLhs().getReferencedPathSource() instanceof MapAttribute<?, ?, ?> map
          && (name.equals(CollectionPart.Nature.INDEX.getName())
              || path instanceof SqmIndexAggregateFunction)) {
        return encryptedKey(map);
      }
      if (path.getLhs().getResolvedModel().findSubPathSource(name, true)
          instanceof Attribute<?, ?> attribute) {
        return encrypted(attribute);
      }
    }
    return Optional.empty();
  }

  /** Whether the embeddable to which a path leads has an index without an attribute. */
  static boolean containsHiddenIndex(SqmPath<?> path) {
    return path.getResolvedModel().getPathType() instanceof ManagedDomainType<?> embeddable
        && attributes(embeddable)
            .flatMap(EncryptedPaths::leaves)
            .flatMap(each -> annotation(each).stream())
            .anyMatch(
                each -> DeclaredEncryption.hasIndex(each) && each.index().attribute().isEmpty());
  }

  /**
   * Returns the key of a map if it is encrypted. With {@code @MapKey}, the key of a map is an
   * attribute of its values.
   */
  private static Optional<Attribute<?, ?>> encryptedKey(MapAttribute<?, ?, ?> map) {
    return map.getJavaMember() instanceof AnnotatedElement member
            && member.isAnnotationPresent(MapKey.class)
            && map.getElementType() instanceof ManagedType<?> values
        ? values.getAttributes().stream()
            .filter(each -> each.getName().equals(member.getAnnotation(MapKey.class).name()))
            .findFirst()
            .flatMap(EncryptedPaths::encrypted)
        : Optional.empty();
  }

  private static Optional<Attribute<?, ?>> encrypted(Attribute<?, ?> attribute) {
    return leaves(attribute)
        .filter(each -> annotation(each).isPresent() || type(each).isPresent())
        .findFirst();
  }

  /** Returns an attribute itself, or the attributes of its embeddable at any depth. */
  private static Stream<Attribute<?, ?>> leaves(Attribute<?, ?> attribute) {
    return attribute.getPersistentAttributeType() == Attribute.PersistentAttributeType.EMBEDDED
            && attribute instanceof SingularAttribute<?, ?> embedded
            && embedded.getType() instanceof ManagedDomainType<?> type
        ? attributes(type).flatMap(EncryptedPaths::leaves)
        : Stream.of(attribute);
  }

  /** An embeddable also has the columns of its subclasses. */
  private static Stream<Attribute<?, ?>> attributes(ManagedDomainType<?> type) {
    return Stream.concat(
        type.getAttributes().stream(),
        type.getSubTypes().stream().flatMap(EncryptedPaths::attributes));
  }
}
