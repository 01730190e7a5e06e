package dev.latchkey.jpa.search.internal;

import static java.util.Objects.requireNonNull;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.hibernate.metamodel.mapping.MappingModelExpressible;
import org.hibernate.metamodel.mapping.ModelPart;
import org.hibernate.query.spi.QueryParameterBinding;
import org.hibernate.query.spi.QueryParameterBindings;
import org.hibernate.query.spi.QueryParameterImplementor;
import org.hibernate.query.sqm.internal.DomainParameterXref;
import org.hibernate.query.sqm.tree.domain.SqmPath;
import org.hibernate.query.sqm.tree.expression.JpaCriteriaParameter;
import org.hibernate.query.sqm.tree.expression.SqmEnumLiteral;
import org.hibernate.query.sqm.tree.expression.SqmFieldLiteral;
import org.hibernate.query.sqm.tree.expression.SqmLiteral;
import org.hibernate.query.sqm.tree.expression.SqmParameter;
import org.hibernate.type.BasicType;
import org.hibernate.type.BindableType;
import org.hibernate.type.spi.TypeConfiguration;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/**
 * The parameters that one statement compares with encrypted attributes, or assigns to them.
 *
 * <p>A parameter has one type for all its uses. In {@code lower(name) = lower(:e) or email = :e},
 * Hibernate infers the type of {@code email}, and would compare the name with a ciphertext. So each
 * of these parameters gets the plain type, before the translation and in every later execution.
 */
final class Parameters {

  private final DomainParameterXref xref;
  private final QueryParameterBindings bindings;
  private final IdentityHashMap<QueryParameterImplementor<?>, PlainType> plain =
      new IdentityHashMap<>();

  Parameters(DomainParameterXref xref, QueryParameterBindings bindings) {
    this.xref = xref;
    this.bindings = bindings;
  }

  /** The values of a term: several, or none, if a list is bound to it. */
  List<Argument> arguments(Term term) {
    if (!(term.node() instanceof SqmParameter<?> node)) {
      return List.of(new Argument(null, 0, literal(term), term.letterCase()));
    }
    QueryParameterImplementor<?> parameter = parameter(node);
    QueryParameterBinding<?> binding = bindings.getBinding(parameter);
    // Hibernate does not cache the plan of a query with a list
    return IntStream.range(0, binding.isMultiValued() ? binding.getBindValues().size() : 1)
        .mapToObj(position -> new Argument(parameter, position, null, term.letterCase()))
        .toList();
  }

  private static @Nullable Object literal(Term term) {
    if (term.node() instanceof SqmEnumLiteral<?> constant) {
      return constant.getEnumValue();
    }
    return term.node() instanceof SqmFieldLiteral<?> field
        ? field.getValue()
        : ((SqmLiteral<?>) term.node()).getLiteralValue();
  }

  private QueryParameterImplementor<?> parameter(SqmParameter<?> node) {
    return xref.getQueryParameter(
        node instanceof JpaCriteriaParameter<?> criteria
            ? requireNonNull(
                xref.getParameterResolutions().getJpaCriteriaParamResolutions().get(criteria))
            : node);
  }

  /** Gives the parameter of a term the type that an attribute would have without encryption. */
  void keepPlain(Term term, SqmPath<?> attribute) {
    if (!(term.node() instanceof SqmParameter<?> node)) {
      return;
    }
    QueryParameterImplementor<?> parameter = parameter(node);
    Class<?> type =
        ClassUtils.resolvePrimitiveIfNecessary(attribute.getResolvedModel().getBindableJavaType());
    BindableType<?> inferred = bindings.getBinding(parameter).getBindType();
    Class<?> known = inferred == null ? null : inferred.getJavaType();
    if (known != null && ClassUtils.resolvePrimitiveIfNecessary(known) != type) {
      return; // another use has given it its type
    }
    TypeConfiguration types = attribute.nodeBuilder().getTypeConfiguration();
    BasicType<?> basic =
        type.isEnum()
            ? types.standardBasicTypeForJavaType(type)
            : types.getBasicTypeForJavaType(type);
    if (basic != null) {
      PlainType standIn = new PlainType(basic);
      plain.put(parameter, standIn);
      standIn.applyTo(bindings.getBinding(parameter));
    }
  }

  /** Lets a cached plan apply the plain types again, to each use without the type of a column. */
  void keepPlainIn(Map<SqmParameter<?>, MappingModelExpressible<?>> resolutions) {
    plain.forEach(
        (parameter, type) -> {
          for (SqmParameter<?> use : xref.getSqmParameters(parameter)) {
            if (!(resolutions.get(use) instanceof ModelPart)) {
              resolutions.put(use, type);
            }
          }
        });
  }

  /** Applies the plain types to another execution. */
  void keepPlainIn(QueryParameterBindings later) {
    plain.forEach((parameter, type) -> type.applyTo(later.getBinding(parameter)));
  }
}
