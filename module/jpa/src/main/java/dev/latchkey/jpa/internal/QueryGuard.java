package dev.latchkey.jpa.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.Encrypted;
import jakarta.persistence.metamodel.Attribute;
import jakarta.persistence.metamodel.ManagedType;
import jakarta.persistence.metamodel.SingularAttribute;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.hibernate.query.sqm.spi.BaseSemanticQueryWalker;
import org.hibernate.query.sqm.tree.SqmVisitableNode;
import org.hibernate.query.sqm.tree.cte.SqmCteStatement;
import org.hibernate.query.sqm.tree.domain.SqmBasicValuedSimplePath;
import org.hibernate.query.sqm.tree.domain.SqmEmbeddedValuedSimplePath;
import org.hibernate.query.sqm.tree.domain.SqmPath;
import org.hibernate.query.sqm.tree.expression.SqmAliasedNodeRef;
import org.hibernate.query.sqm.tree.expression.SqmExpression;
import org.hibernate.query.sqm.tree.predicate.SqmNullnessPredicate;
import org.hibernate.query.sqm.tree.select.SqmDynamicInstantiation;
import org.hibernate.query.sqm.tree.select.SqmJpaCompoundSelection;
import org.hibernate.query.sqm.tree.select.SqmQueryGroup;
import org.hibernate.query.sqm.tree.select.SqmQuerySpec;
import org.hibernate.query.sqm.tree.select.SqmSelectClause;
import org.hibernate.query.sqm.tree.select.SqmSelectableNode;
import org.hibernate.query.sqm.tree.select.SqmSelection;
import org.hibernate.query.sqm.tree.select.SqmSortSpecification;
import org.hibernate.query.sqm.tree.select.SqmSubQuery;
import org.hibernate.type.Type;

/**
 * Refuses queries that use encrypted attributes for more than selecting them or testing them for
 * null. The database would compare or change ciphertexts, and the result would be wrong.
 */
final class QueryGuard extends BaseSemanticQueryWalker {

  /** What the query selects, to which its order may refer by position. */
  private List<? extends SqmSelection<?>> selections = List.of();

  /** Whether a selected value reaches the caller as it is. */
  private boolean returnsSelection = true;

  @Override
  public Object visitQuerySpec(SqmQuerySpec<?> query) {
    List<? extends SqmSelection<?>> outer = selections;
    Object visited = super.visitQuerySpec(query);
    selections = outer;
    return visited;
  }

  @Override
  public Object visitSelectClause(SqmSelectClause clause) {
    selections = clause.getSelections();
    boolean before = returnsSelection;
    returnsSelection &= !clause.isDistinct();
    selections.forEach(selection -> select(selection.getSelectableNode()));
    returnsSelection = before;
    return clause;
  }

  @Override
  public Object visitDynamicInstantiation(SqmDynamicInstantiation<?> instantiation) {
    instantiation.getArguments().forEach(argument -> select(argument.getSelectableNode()));
    return instantiation;
  }

  @Override
  public Object visitJpaCompoundSelection(SqmJpaCompoundSelection<?> selection) {
    selection.getSelectionItems().forEach(this::select);
    return selection;
  }

  private void select(SqmSelectableNode<?> node) {
    Optional<Attribute<?, ?>> selected = encrypted(node);
    if (!returnsSelection || selected.isEmpty()) {
      node.accept(this);
    }
    selected
        .filter(attribute -> annotation(attribute).filter(EncryptedAttribute::isBound).isPresent())
        .ifPresent(
            attribute -> {
              throw new LatchkeyException(
                  "%s is bound to its row: queries can only select its entity"
                      .formatted(name(attribute)),
                  "Select the entity, or remove bindTo.");
            });
  }

  @Override
  public Object visitCteStatement(SqmCteStatement<?> statement) {
    return visitUnreturned(() -> super.visitCteStatement(statement));
  }

  @Override
  public Object visitSubQueryExpression(SqmSubQuery<?> query) {
    return visitUnreturned(() -> super.visitSubQueryExpression(query));
  }

  /** A union removes duplicates. */
  @Override
  public Object visitQueryGroup(SqmQueryGroup<?> group) {
    return visitUnreturned(() -> super.visitQueryGroup(group));
  }

  /** Visits a selection that the query uses, but does not return. */
  private Object visitUnreturned(Supplier<Object> visit) {
    boolean before = returnsSelection;
    returnsSelection = false;
    Object visited = visit.get();
    returnsSelection = before;
    return visited;
  }

  @Override
  public Object visitIsNullPredicate(SqmNullnessPredicate predicate) {
    return encrypted(predicate.getExpression()).isPresent()
        ? predicate
        : super.visitIsNullPredicate(predicate);
  }

  @Override
  public Object visitSortSpecification(SqmSortSpecification sort) {
    requireComparable(sort.getSortExpression());
    return sort;
  }

  @Override
  public Object visitGroupByClause(List<SqmExpression<?>> expressions) {
    if (expressions != null) {
      expressions.forEach(this::requireComparable);
    }
    return expressions;
  }

  private void requireComparable(SqmExpression<?> expression) {
    if (!(expression instanceof SqmAliasedNodeRef reference)) {
      expression.accept(this);
    } else if (reference.getPosition() <= selections.size()) { // else a union, which is checked
      selections.get(reference.getPosition() - 1).getSelectableNode().accept(this);
    }
  }

  @Override
  public Object visitBasicValuedPath(SqmBasicValuedSimplePath<?> path) {
    return refuse(path);
  }

  @Override
  public Object visitEmbeddableValuedPath(SqmEmbeddedValuedSimplePath<?> path) {
    return refuse(path);
  }

  private static Object refuse(SqmPath<?> path) {
    encrypted(path)
        .ifPresent(
            attribute -> {
              throw new LatchkeyException(
                  "%s is encrypted: queries can only select it or test it for null"
                      .formatted(name(attribute)),
                  "To search for equal values, add a @BlindIndex and search by its attribute. To"
                      + " change values, load the entities.");
            });
    return path;
  }

  private static Optional<Encrypted> annotation(Attribute<?, ?> attribute) {
    return attribute.getJavaMember() instanceof AnnotatedElement member
        ? Optional.ofNullable(member.getAnnotation(Encrypted.class))
        : Optional.empty();
  }

  /** Finds attributes without a member, too, such as those of a history of Envers. */
  private static Optional<EncryptedAttribute> type(Attribute<?, ?> attribute) {
    return attribute instanceof SingularAttribute<?, ?> single
            && single.getType() instanceof Type type
        ? Optional.ofNullable(EncryptedAttributes.find(type))
        : Optional.empty();
  }

  private static String name(Attribute<?, ?> attribute) {
    return type(attribute)
        .map(EncryptedAttribute::toString)
        .orElseGet(
            () ->
                attribute.getDeclaringType().getJavaType().getSimpleName()
                    + "."
                    + attribute.getName());
  }

  /** The encrypted attribute to which a path leads, or which the embeddable there contains. */
  private static Optional<Attribute<?, ?>> encrypted(SqmVisitableNode node) {
    if (node instanceof SqmPath<?> path && path.getLhs() != null) {
      String name = path.getReferencedPathSource().getPathName();
      if (path.getLhs().getResolvedModel().findSubPathSource(name, true)
          instanceof Attribute<?, ?> attribute) {
        return encrypted(attribute);
      }
    }
    return Optional.empty();
  }

  private static Optional<Attribute<?, ?>> encrypted(Attribute<?, ?> attribute) {
    if (annotation(attribute).isPresent() || type(attribute).isPresent()) {
      return Optional.of(attribute);
    }
    if (attribute.getPersistentAttributeType() == Attribute.PersistentAttributeType.EMBEDDED
        && attribute instanceof SingularAttribute<?, ?> embedded
        && embedded.getType() instanceof ManagedType<?> type) {
      return type.getAttributes().stream()
          .map(QueryGuard::encrypted)
          .flatMap(Optional::stream)
          .findFirst();
    }
    return Optional.empty();
  }
}
