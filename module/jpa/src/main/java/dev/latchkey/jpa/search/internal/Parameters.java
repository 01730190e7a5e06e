package dev.latchkey.jpa.search.internal;

import dev.latchkey.jpa.hibernate.internal.ParameterUses;
import dev.latchkey.jpa.hibernate.internal.PlainType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.hibernate.metamodel.mapping.MappingModelExpressible;
import org.hibernate.metamodel.mapping.ModelPart;
import org.hibernate.query.spi.QueryParameterBinding;
import org.hibernate.query.spi.QueryParameterBindings;
import org.hibernate.query.spi.QueryParameterImplementor;
import org.hibernate.query.sqm.tree.SqmTypedNode;
import org.hibernate.query.sqm.tree.domain.SqmPath;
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

  private final ParameterUses uses;
  private final QueryParameterBindings bindings;
  private final IdentityHashMap<QueryParameterImplementor<?>, PlainType> plain =
      new IdentityHashMap<>();

  Parameters(ParameterUses uses, QueryParameterBindings bindings) {
    this.uses = uses;
    this.bindings = bindings;
  }

  /** The values of a term: several, or none, if a list is bound to it. */
  List<Argument> arguments(Term term) {
    QueryParameterBinding<?> binding =
        term.node() instanceof SqmParameter<?> node
            ? bindings.getBinding(uses.parameter(node))
            : null;
    // Hibernate does not cache the plan of a query with a list
    int count = binding != null && binding.isMultiValued() ? binding.getBindValues().size() : 1;
    return IntStream.range(0, count)
        .mapToObj(position -> new Argument(source(term.node(), position), term.letterCase()))
        .toList();
  }

  private Argument.Source source(SqmTypedNode<?> node, int position) {
    if (node instanceof SqmParameter<?> use) {
      QueryParameterImplementor<?> parameter = uses.parameter(use);
      return execution -> bound(execution.getBinding(parameter), position);
    }
    ValueFunction function = ValueFunction.of(node);
    if (function == null) {
      Object literal = literal(node);
      return execution -> literal;
    }
    List<Argument.Source> operands =
        function.operands().stream()
            .flatMap(each -> arguments(new Term(each, LetterCase.UNCHANGED)).stream())
            .map(Argument::source)
            .toList();
    return execution -> {
      List<@Nullable Object> values = new ArrayList<>();
      operands.forEach(each -> values.add(each.in(execution)));
      return function.result().of(values);
    };
  }

  private static @Nullable Object bound(QueryParameterBinding<?> binding, int position) {
    if (!binding.isMultiValued()) {
      return binding.getBindValue();
    }
    Collection<?> values = binding.getBindValues();
    return (values instanceof List<?> list ? list : new ArrayList<>(values)).get(position);
  }

  private static @Nullable Object literal(SqmTypedNode<?> node) {
    return switch (node) {
      case SqmEnumLiteral<?> constant -> constant.getEnumValue();
      case SqmFieldLiteral<?> field -> field.getValue();
      default -> ((SqmLiteral<?>) node).getLiteralValue();
    };
  }

  /** Gives the parameters of a term the type that an attribute would have without encryption. */
  void keepPlain(Term term, SqmPath<?> attribute) {
    for (SqmTypedNode<?> input : term.inputs().toList()) {
      if (input instanceof SqmParameter<?> node) {
        keepPlain(uses.parameter(node), attribute);
      }
    }
  }

  private void keepPlain(QueryParameterImplementor<?> parameter, SqmPath<?> attribute) {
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
          for (SqmParameter<?> use : uses.of(parameter)) {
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
