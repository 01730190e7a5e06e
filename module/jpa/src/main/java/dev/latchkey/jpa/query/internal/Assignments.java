package dev.latchkey.jpa.query.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.table.internal.DeclaredColumn;
import dev.latchkey.jpa.internal.EncryptedAttribute;
import dev.latchkey.jpa.internal.EncryptedAttributes;
import java.util.List;
import java.util.Objects;
import org.hibernate.metamodel.MappingMetamodel;
import org.hibernate.query.sqm.tree.domain.SqmBasicValuedSimplePath;
import org.hibernate.query.sqm.tree.domain.SqmEmbeddedValuedSimplePath;
import org.hibernate.query.sqm.tree.domain.SqmPath;
import org.hibernate.query.sqm.tree.expression.SqmExpression;
import org.hibernate.query.sqm.tree.expression.SqmLiteralNull;
import org.hibernate.query.sqm.tree.expression.SqmParameter;
import org.hibernate.query.sqm.tree.expression.ValueBindJpaCriteriaParameter;
import org.hibernate.query.sqm.tree.from.SqmRoot;
import org.hibernate.query.sqm.tree.update.SqmAssignment;

/** The set clause of a bulk statement. */
record Assignments(List<SqmAssignment<?>> all) {

  /** Whether an encrypted attribute is set to null, and its index too. That needs no key. */
  boolean clears(SqmAssignment<?> assignment, Encrypted annotation) {
    SqmPath<?> value = assignment.getTargetPath();
    String index = annotation.index().attribute();
    return isNull(assignment.getValue())
        && (value instanceof SqmEmbeddedValuedSimplePath // it contains its indexes
            || !DeclaredColumn.hasIndex(annotation)
            || all.stream()
                .filter(each -> isNull(each.getValue()))
                .map(SqmAssignment::getTargetPath)
                .anyMatch(
                    path ->
                        name(path).equals(index)
                            && Objects.equals(
                                path.getNavigablePath().getParent(),
                                value.getNavigablePath().getParent())));
  }

  /** The Criteria API makes a parameter of a value, also of null. */
  static boolean isNull(SqmExpression<?> value) {
    return value instanceof SqmLiteralNull
        || (value instanceof ValueBindJpaCriteriaParameter<?> fixed && fixed.getValue() == null);
  }

  /** Whether a parameter is assigned to an attribute that has no index and is not bound. */
  static boolean needsOnlyItsCiphertext(SqmAssignment<?> assignment, Encrypted annotation) {
    return assignment.getTargetPath() instanceof SqmBasicValuedSimplePath
        && assignment.getValue() instanceof SqmParameter
        && !DeclaredColumn.hasIndex(annotation)
        && !EncryptedAttribute.isBound(annotation);
  }

  /** Fails if ciphertexts are bound to the attribute: they would no longer decrypt. */
  static void requireNoBinding(SqmPath<?> target) {
    if (!(target.getLhs() instanceof SqmRoot<?> root)) {
      if (target.getLhs() != null) {
        requireNoBinding(target.getLhs()); // such as the ID of an association
      }
      return;
    }
    MappingMetamodel entities = root.nodeBuilder().getMappingMetamodel();
    entities.getEntityDescriptor(root.getEntityName()).getSubclassEntityNames().stream()
        .flatMap(
            name -> EncryptedAttributes.of(entities.getEntityDescriptor(name).getPropertyTypes()))
        .filter(attribute -> attribute.rowWriters().contains(name(target)))
        .forEach(
            attribute -> {
              throw new LatchkeyException(
                  "%s is bound to %s, which a statement cannot change"
                      .formatted(attribute, String.join(" and ", attribute.declared().boundTo())),
                  "Save a new entity with the new value, and remove the old one.");
            });
  }

  private static String name(SqmPath<?> path) {
    return path.getReferencedPathSource().getPathName();
  }
}
