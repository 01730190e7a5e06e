package dev.latchkey.jpa.query.internal;

import static dev.latchkey.jpa.query.internal.EncryptedPaths.annotation;
import static dev.latchkey.jpa.query.internal.EncryptedPaths.encrypted;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.internal.mapping.DeclaredEncryption;
import dev.latchkey.jpa.internal.EncryptedAttribute;
import dev.latchkey.jpa.internal.EncryptedAttributes;
import dev.latchkey.jpa.search.internal.Findings;
import dev.latchkey.jpa.search.internal.Findings.Assigned;
import java.util.List;
import java.util.Objects;
import org.hibernate.metamodel.MappingMetamodel;
import org.hibernate.query.sqm.tree.domain.SqmBasicValuedSimplePath;
import org.hibernate.query.sqm.tree.domain.SqmPath;
import org.hibernate.query.sqm.tree.expression.SqmExpression;
import org.hibernate.query.sqm.tree.expression.SqmLiteralNull;
import org.hibernate.query.sqm.tree.expression.ValueBindJpaCriteriaParameter;
import org.hibernate.query.sqm.tree.from.SqmRoot;
import org.hibernate.query.sqm.tree.update.SqmAssignment;

/** The set clause of a bulk statement. */
record Assignments(List<SqmAssignment<?>> all) {

  /**
   * Notes how to assign an encrypted attribute, or an embeddable that contains one.
   *
   * @return false if its target is not encrypted, or its value cannot be
   */
  boolean encrypts(SqmAssignment<?> assignment, Findings findings) {
    SqmPath<?> target = assignment.getTargetPath();
    Encrypted annotation = encrypted(target).flatMap(each -> annotation(each)).orElse(null);
    if (annotation == null) {
      return false;
    }
    boolean isNull = isNull(assignment.getValue());
    if (!(target instanceof SqmBasicValuedSimplePath)) {
      if (isNull && EncryptedPaths.containsHiddenIndex(target)) {
        findings.add(assignment, Assigned.INDEXED_NULL);
      }
      return isNull;
    }
    if (!isNull && (EncryptedAttribute.isBound(annotation) || !Findings.assignsValue(assignment))) {
      return false;
    }
    if (DeclaredEncryption.hasIndex(annotation)) {
      findings.add(assignment, isNull ? Assigned.INDEXED_NULL : Assigned.INDEXED_VALUE);
      all.stream()
          .filter(each -> isSibling(each.getTargetPath(), annotation.index().attribute(), target))
          .forEach(each -> findings.add(each, Assigned.COMPUTED_INDEX));
    } else if (!isNull) {
      findings.add(assignment, Assigned.VALUE);
    }
    return true;
  }

  private static boolean isSibling(SqmPath<?> path, String name, SqmPath<?> other) {
    return name(path).equals(name)
        && Objects.equals(
            path.getNavigablePath().getParent(), other.getNavigablePath().getParent());
  }

  /** The Criteria API makes a parameter of a value, also of null. */
  static boolean isNull(SqmExpression<?> value) {
    return value instanceof SqmLiteralNull
        || (value instanceof ValueBindJpaCriteriaParameter<?> fixed && fixed.getValue() == null);
  }

  /** Fails if ciphertexts are bound to the attribute: they would no longer decrypt. */
  static void requireNoBinding(SqmPath<?> target) {
    if (!(target.getLhs() instanceof SqmRoot<?> root)) {
      if (target.getLhs() != null) {
        requireNoBinding(target.getLhs()); // such as the ID of an association
      }
      return;
    }
    MappingMetamodel entities = target.nodeBuilder().getMappingMetamodel();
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
