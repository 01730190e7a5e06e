package dev.latchkey.fields.internal.mapping;

import dev.latchkey.sql.internal.syntax.GivenValue;
import dev.latchkey.sql.internal.syntax.Sql;
import dev.latchkey.sql.internal.syntax.Token;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.data.repository.core.RepositoryMetadata;
import org.springframework.data.repository.query.DefaultParameters;
import org.springframework.data.repository.query.Parameter;
import org.springframework.data.repository.query.ParametersSource;
import org.springframework.expression.AccessException;
import org.springframework.expression.EvaluationContext;
import org.springframework.expression.ExpressionException;
import org.springframework.expression.MethodExecutor;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.expression.spel.support.DataBindingMethodResolver;
import org.springframework.expression.spel.support.SimpleEvaluationContext;
import org.springframework.util.ReflectionUtils;

/** One statement of a repository method, and the values that a call gives to its parameters. */
final class MethodSql {

  private static final Pattern EXPRESSION = Pattern.compile("[:?]([#$])\\{([^}]*)}");

  /** With its number, the name of the parameter that stands for an expression. */
  private static final String NAME_OF_EXPRESSION = "$expression";

  private final List<String> expressions = new ArrayList<>();
  private final Map<String, Set<String>> textsForNone = new ConcurrentHashMap<>();
  private final List<Parameter> parameters;
  private final Sql sql;
  private final List<Integer> placesOfMarks;

  MethodSql(String text, RepositoryMetadata repository, Method method) {
    this.sql =
        read(text, it -> ":_" + NAME_OF_EXPRESSION + add(it))
            .orElseGet(() -> new Sql(text, List.of()));
    this.placesOfMarks = sql.all().filter(it -> it.is("?")).map(Token::start).sorted().toList();
    this.parameters =
        new DefaultParameters(ParametersSource.of(repository, method))
            .getBindableParameters()
            .toList();
  }

  /** Reads a query of Spring Data, with a parameter in place of each expression or property. */
  static Optional<Sql> read(String query, UnaryOperator<String> parameterOfExpression) {
    return Sql.read(
        EXPRESSION
            .matcher(query)
            .replaceAll(
                it ->
                    it.group(1).equals("#")
                        ? Matcher.quoteReplacement(parameterOfExpression.apply(it.group(2)))
                        : ":_")
            .replace("\\:", ":"));
  }

  private int add(String expression) {
    if (!expressions.contains(expression)) {
      expressions.add(expression);
    }
    return expressions.indexOf(expression);
  }

  /** Returns the statement, which has no tokens if it is not recognized. */
  Sql sql() {
    return sql;
  }

  /**
   * Returns the value of a parameter or a literal; null if that value is null or unknown, or if the
   * statement takes it for no value.
   */
  @Nullable Object valueOf(Token token, @Nullable Object[] arguments) {
    if (token.kind() != Token.Kind.PARAMETER) {
      return isBinary(token)
          ? null
          : token.kind() == Token.Kind.LITERAL ? token.name() : token.text();
    }
    Object value = argument(token.text().substring(1), token, arguments);
    Object given = value instanceof Optional<?> optional ? optional.orElse(null) : value;
    return given instanceof String text
            && textsForNone
                .computeIfAbsent(token.text(), name -> GivenValue.textsForNone(sql, token))
                .contains(text)
        ? null
        : given;
  }

  private static boolean isBinary(Token literal) {
    return literal.text().matches("(?is)(0x|[xb]'|e?'\\\\).*");
  }

  private @Nullable Object argument(String name, Token token, @Nullable Object[] arguments) {
    if (name.startsWith("_" + NAME_OF_EXPRESSION)) {
      return evaluate(expressions.get(Integer.parseInt(name.replaceAll("\\D", ""))), arguments);
    }
    String position =
        name.isEmpty() ? String.valueOf(placesOfMarks.indexOf(token.start()) + 1) : name;
    for (int i = 0; i < parameters.size(); i++) {
      Parameter each = parameters.get(i);
      if (position.equals(String.valueOf(i + 1))
          || each.getName().filter(name::equals).isPresent()) {
        return arguments[each.getIndex()];
      }
    }
    return null;
  }

  /** Only reads from the arguments, since Spring Data evaluates the expression again. */
  private @Nullable Object evaluate(String expression, @Nullable Object[] arguments) {
    SimpleEvaluationContext context =
        SimpleEvaluationContext.forReadOnlyDataBinding()
            .withMethodResolvers(MethodSql::reader)
            .build();
    parameters.forEach(
        each ->
            each.getName()
                .ifPresent(name -> context.setVariable(name, arguments[each.getIndex()])));
    try {
      return new SpelExpressionParser().parseExpression(expression).getValue(context, arguments);
    } catch (ExpressionException ex) {
      return null;
    }
  }

  /** Finds a getter, a record's component, or a method of a text, since these have no effect. */
  private static @Nullable MethodExecutor reader(
      EvaluationContext context, Object target, String name, List<TypeDescriptor> arguments)
      throws AccessException {
    boolean isGetter =
        arguments.isEmpty()
            && (name.matches("get(?!And)\\p{Lu}.*|name|toString")
                || (target instanceof Record
                    && ReflectionUtils.findField(target.getClass(), name) != null));
    return isGetter || target instanceof String
        ? DataBindingMethodResolver.forInstanceMethodInvocation()
            .resolve(context, target, name, arguments)
        : null;
  }
}
