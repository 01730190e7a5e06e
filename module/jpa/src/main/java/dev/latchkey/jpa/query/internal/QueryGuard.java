package dev.latchkey.jpa.query.internal;

import static dev.latchkey.jpa.query.internal.EncryptedPaths.annotation;
import static dev.latchkey.jpa.query.internal.EncryptedPaths.encrypted;
import static dev.latchkey.jpa.query.internal.EncryptedPaths.name;
import static java.util.Objects.requireNonNull;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.value.internal.StoredForm;
import dev.latchkey.jpa.internal.EncryptedAttribute;
import dev.latchkey.jpa.internal.EncryptedAttributes;
import jakarta.persistence.metamodel.Attribute;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.query.sqm.spi.BaseSemanticQueryWalker;
import org.hibernate.query.sqm.tree.SqmVisitableNode;
import org.hibernate.query.sqm.tree.cte.SqmCteStatement;
import org.hibernate.query.sqm.tree.delete.SqmDeleteStatement;
import org.hibernate.query.sqm.tree.domain.SqmBasicValuedSimplePath;
import org.hibernate.query.sqm.tree.domain.SqmEmbeddedValuedSimplePath;
import org.hibernate.query.sqm.tree.domain.SqmIndexAggregateFunction;
import org.hibernate.query.sqm.tree.domain.SqmPath;
import org.hibernate.query.sqm.tree.expression.SqmAliasedNodeRef;
import org.hibernate.query.sqm.tree.expression.SqmExpression;
import org.hibernate.query.sqm.tree.expression.SqmFunction;
import org.hibernate.query.sqm.tree.expression.SqmLiteral;
import org.hibernate.query.sqm.tree.expression.SqmSelfRenderingExpression;
import org.hibernate.query.sqm.tree.expression.SqmWindowFunction;
import org.hibernate.query.sqm.tree.from.SqmAttributeJoin;
import org.hibernate.query.sqm.tree.from.SqmFrom;
import org.hibernate.query.sqm.tree.from.SqmJoin;
import org.hibernate.query.sqm.tree.insert.SqmInsertSelectStatement;
import org.hibernate.query.sqm.tree.insert.SqmInsertStatement;
import org.hibernate.query.sqm.tree.insert.SqmInsertValuesStatement;
import org.hibernate.query.sqm.tree.insert.SqmValues;
import org.hibernate.query.sqm.tree.predicate.SqmLikePredicate;
import org.hibernate.query.sqm.tree.predicate.SqmNullnessPredicate;
import org.hibernate.query.sqm.tree.select.SqmDynamicInstantiation;
import org.hibernate.query.sqm.tree.select.SqmJpaCompoundSelection;
import org.hibernate.query.sqm.tree.select.SqmQueryGroup;
import org.hibernate.query.sqm.tree.select.SqmQuerySpec;
import org.hibernate.query.sqm.tree.select.SqmSelectClause;
import org.hibernate.query.sqm.tree.select.SqmSelectableNode;
import org.hibernate.query.sqm.tree.select.SqmSortSpecification;
import org.hibernate.query.sqm.tree.select.SqmSubQuery;
import org.hibernate.query.sqm.tree.update.SqmAssignment;
import org.hibernate.query.sqm.tree.update.SqmSetClause;
import org.hibernate.query.sqm.tree.update.SqmUpdateStatement;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses queries that use encrypted attributes for more than selecting them or testing them for
 * null. The database would compare or change ciphertexts, and the result would be wrong.
 */
final class QueryGuard extends BaseSemanticQueryWalker {

  private static final Logger logger = LoggerFactory.getLogger(QueryGuard.class);

  /** What the query selects, to which its order may refer by position. */
  private List<SqmSelectableNode<?>> selections = List.of();

  /** Whether a selected value reaches the caller as it is. */
  private boolean returnsSelection = true;

  private final @Nullable List<String> parameters;

  private final EncryptedAttributes attributes;

  QueryGuard(SessionFactoryImplementor factory) {
    this(factory, null);
  }

  /**
   * Creates a guard that lets an update assign parameters.
   *
   * @param parameters receives the names of those attributes, for {@link AssignedParameters}
   */
  QueryGuard(SessionFactoryImplementor factory, @Nullable List<String> parameters) {
    this.attributes = requireNonNull(EncryptedAttributes.of(factory));
    this.parameters = parameters;
  }

  @Override
  public Object visitQuerySpec(SqmQuerySpec<?> query) {
    List<SqmSelectableNode<?>> outer = selections;
    Object visited = super.visitQuerySpec(query);
    selections = outer;
    return visited;
  }

  @Override
  public Object visitSelectClause(SqmSelectClause clause) {
    selections =
        clause.getSelections().stream()
            .flatMap(selection -> flatten(selection.getSelectableNode()))
            .toList();
    boolean before = returnsSelection;
    returnsSelection &= !clause.isDistinct();
    selections.forEach(this::select);
    returnsSelection = before;
    return clause;
  }

  /** The arguments of constructors and the items of tuples, each of which has a position. */
  private static Stream<SqmSelectableNode<?>> flatten(SqmSelectableNode<?> node) {
    if (node instanceof SqmDynamicInstantiation<?> instantiation) {
      return instantiation.getArguments().stream()
          .flatMap(argument -> flatten(argument.getSelectableNode()));
    }
    return node instanceof SqmJpaCompoundSelection<?> tuple
        ? tuple.getSelectionItems().stream().flatMap(QueryGuard::flatten)
        : Stream.of(node);
  }

  private void select(SqmSelectableNode<?> node) {
    Optional<Attribute<?, ?>> selected = encrypted(node);
    // a strategy selects columns by expressions that only Hibernate's own translator can visit
    boolean isColumn = node instanceof SqmSelfRenderingExpression || shown(node).isPresent();
    if (selected.isEmpty() ? !isColumn : !returnsSelection) {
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
  public Object visitInsertSelectStatement(SqmInsertSelectStatement<?> statement) {
    visitUnreturned(() -> super.visitInsertSelectStatement(statement));
    requireNoDefault(statement, List.of());
    return statement;
  }

  /** An insert may name an encrypted attribute only to set it to null. */
  @Override
  public Object visitInsertValuesStatement(SqmInsertValuesStatement<?> statement) {
    visitCteContainer(statement);
    List<SqmPath<?>> targets = statement.getInsertionTargetPaths();
    List<String> cleared = new ArrayList<>();
    for (SqmValues row : statement.getValuesList()) {
      visitValues(row);
      for (int i = 0; i < targets.size(); i++) {
        if (Assignments.isNull(row.getExpressions().get(i))) {
          encrypted(targets.get(i)).map(EncryptedPaths::name).ifPresent(cleared::add);
        } else {
          targets.get(i).accept(this);
        }
      }
    }
    if (statement.getConflictClause() != null) {
      visitConflictClause(statement.getConflictClause());
    }
    requireNoDefault(statement, cleared);
    return statement;
  }

  private void requireNoDefault(SqmInsertStatement<?> statement, List<String> named) {
    attributes.bulk().requireNoDefault(statement.getTarget().getEntityName(), named);
  }

  @Override
  public Object visitUpdateStatement(SqmUpdateStatement<?> statement) {
    consumeFromClauseRoot(statement.getTarget());
    return super.visitUpdateStatement(statement);
  }

  @Override
  public Object visitDeleteStatement(SqmDeleteStatement<?> statement) {
    consumeFromClauseRoot(statement.getTarget());
    return super.visitDeleteStatement(statement);
  }

  @Override
  public Object visitSetClause(SqmSetClause clause) {
    Assignments assignments = new Assignments(clause == null ? List.of() : clause.getAssignments());
    for (SqmAssignment<?> each : assignments.all()) {
      Assignments.requireNoBinding(each.getTargetPath());
      attributes.bulk().requireNoTrigger(each.getTargetPath().findRoot().getEntityName());
      Attribute<?, ?> target = encrypted(each.getTargetPath()).orElse(null);
      Encrypted annotation = target == null ? null : annotation(target).orElse(null);
      if (target == null || annotation == null) {
        visitAssignment(each);
      } else if (parameters != null && Assignments.needsOnlyItsCiphertext(each, annotation)) {
        parameters.add(name(target));
      } else if (!assignments.clears(each, annotation)) {
        visitAssignment(each);
      }
    }
    return assignments;
  }

  /** The condition of {@code join treat(…) on} belongs to the treat, and not to its join. */
  @Override
  protected void consumeAttributeJoin(SqmAttributeJoin<?, ?> join, boolean transitive) {
    super.consumeAttributeJoin(join, transitive);
    for (SqmFrom<?, ?> treat : join.getSqmTreats()) {
      if (treat instanceof SqmJoin<?, ?> treated && treated.getJoinPredicate() != null) {
        treated.getJoinPredicate().accept(this);
      }
    }
  }

  @Override
  public Object visitFunction(SqmFunction<?> function) {
    if (function instanceof SqmWindowFunction<?> window && window.getFilter() != null) {
      window.getFilter().accept(this);
    }
    return super.visitFunction(function);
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
    SqmExpression<?> tested = predicate.getExpression();
    return encrypted(tested).isPresent() || shown(tested).isPresent()
        ? predicate
        : super.visitIsNullPredicate(predicate);
  }

  /** An application may look at ciphertexts on purpose, by their marker. */
  @Override
  public Object visitLikePredicate(SqmLikePredicate predicate) {
    return shown(predicate.getMatchExpression()).isPresent()
            && predicate.getPattern() instanceof SqmLiteral<?> pattern
            && String.valueOf(pattern.getLiteralValue()).startsWith(StoredForm.MARKER)
        ? predicate
        : super.visitLikePredicate(predicate);
  }

  /** The encrypted attribute whose ciphertext a path leads to, by an attribute that only reads. */
  private Optional<EncryptedAttribute> shown(SqmVisitableNode node) {
    return node instanceof SqmBasicValuedSimplePath<?> path && path.getLhs() != null
        ? attributes.shownBy(
            path.getLhs().getJavaType(), path.getReferencedPathSource().getPathName())
        : Optional.empty();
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
      selections.get(reference.getPosition() - 1).accept(this);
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

  /** The minimum or maximum key of a map. */
  @Override
  public Object visitIndexAggregateFunction(SqmIndexAggregateFunction<?> function) {
    return refuse(function);
  }

  /** The alias of a join means all columns of an embeddable. */
  @Override
  public Object visitQualifiedAttributeJoin(SqmAttributeJoin<?, ?> join) {
    return refuse(join);
  }

  private Object refuse(SqmPath<?> path) {
    encrypted(path)
        .map(EncryptedPaths::name)
        .or(() -> shown(path).map(EncryptedAttribute::toString))
        .ifPresent(
            attribute -> {
              LatchkeyException refusal =
                  new LatchkeyException(
                      "%s is encrypted: queries can only select it or test it for null"
                          .formatted(attribute),
                      "To search for equal values, add a @BlindIndex and search by its attribute. To"
                          + " change values, load the entities.");
              // callers hide it: Spring Security reports only a failed login
              if (attributes.isFirstRefusal(attribute)) {
                logger.warn("A query is refused. {}. {}", refusal.getMessage(), refusal.action());
              }
              throw refusal;
            });
    return path;
  }
}
