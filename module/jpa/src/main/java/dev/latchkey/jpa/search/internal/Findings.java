package dev.latchkey.jpa.search.internal;

import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.function.BiPredicate;
import org.hibernate.query.sqm.tree.domain.SqmPath;
import org.hibernate.query.sqm.tree.expression.SqmSelfRenderingExpression;
import org.hibernate.query.sqm.tree.predicate.SqmPredicate;
import org.hibernate.query.sqm.tree.update.SqmAssignment;
import org.jspecify.annotations.Nullable;

/** The nodes of a statement that a {@link Rewrite} must replace, by identity. */
public final class Findings {

  /** What a bulk statement assigns. */
  public enum Assigned {
    /** A parameter or literal to an encrypted attribute. */
    VALUE,
    /** A parameter or literal to an encrypted attribute that has an index. */
    INDEXED_VALUE,
    /** Null to an attribute with an index, or to an embeddable with hidden ones. */
    INDEXED_NULL,
    /** Anything to the attribute of an index that Latchkey assigns with its value. */
    COMPUTED_INDEX
  }

  private final IdentityHashMap<SqmPredicate, Search> searches = new IdentityHashMap<>(1);
  private final IdentityHashMap<SqmAssignment<?>, Assigned> assignments = new IdentityHashMap<>(1);

  /**
   * Notes a predicate if it compares an indexed attribute with values.
   *
   * @param isIndexed tests the attribute, and whether the predicate changes its case
   * @return whether it does
   */
  public boolean addSearch(SqmPredicate predicate, BiPredicate<SqmPath<?>, Boolean> isIndexed) {
    Search.of(predicate)
        .filter(each -> isIndexed.test(each.path(), each.letterCase() != LetterCase.UNCHANGED))
        .ifPresent(each -> searches.put(predicate, each));
    return has(predicate);
  }

  public void add(SqmAssignment<?> assignment, Assigned assigned) {
    assignments.put(assignment, assigned);
  }

  /** Whether the application supplies what is assigned, so that it can be encrypted. */
  public static boolean assignsValue(SqmAssignment<?> assignment) {
    return Term.of(assignment.getValue()).isValue();
  }

  /**
   * Whether a rewrite has added an assignment. A strategy for several tables may translate a copy
   * again.
   */
  public static boolean isRewritten(SqmAssignment<?> assignment) {
    return assignment.getTargetPath() instanceof IndexTarget
        || assignment.getValue() instanceof SqmSelfRenderingExpression;
  }

  public boolean isEmpty() {
    return searches.isEmpty() && assignments.isEmpty();
  }

  boolean has(SqmPredicate predicate) {
    return searches.containsKey(predicate);
  }

  Collection<Search> searches() {
    return searches.values();
  }

  @Nullable Assigned of(SqmAssignment<?> assignment) {
    return assignments.get(assignment);
  }
}
