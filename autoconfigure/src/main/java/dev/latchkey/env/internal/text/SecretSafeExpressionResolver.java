package dev.latchkey.env.internal.text;

import dev.latchkey.LatchkeyException;
import dev.latchkey.env.internal.text.SecretTexts.Resolution;
import dev.latchkey.internal.Causes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.config.BeanExpressionContext;
import org.springframework.beans.factory.config.BeanExpressionResolver;
import org.springframework.expression.spel.SpelEvaluationException;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.SpelParseException;
import org.springframework.expression.spel.ast.InlineList;
import org.springframework.expression.spel.ast.InlineMap;
import org.springframework.expression.spel.standard.SpelExpressionParser;

/**
 * Prevents the evaluation of secrets as SpEL. Spring evaluates {@code #{…}} in a text after
 * resolving its placeholders, so that a secret could contain or complete an expression. This
 * resolver evaluates an expression only if its secrets are inside string literals that they neither
 * begin nor end, or if a secret is the whole expression, and is a map or list of constants. Its
 * errors show no value, since that may be a piece of a secret.
 */
public final class SecretSafeExpressionResolver implements BeanExpressionResolver {

  private static final String PREFIX = "#{";

  private final BeanExpressionResolver delegate;
  private final SecretTexts secrets;

  public SecretSafeExpressionResolver(BeanExpressionResolver delegate, SecretTexts secrets) {
    this.delegate = delegate;
    this.secrets = secrets;
  }

  @Override
  public @Nullable Object evaluate(@Nullable String text, BeanExpressionContext context) {
    Resolution resolution = secrets.stopResolving();
    if (text == null || !text.contains(PREFIX)) {
      return delegate.evaluate(text, context);
    }
    SecretPositions positions = new SecretPositions(secrets, context.getBeanFactory());
    BitSet inside = positions.in(text, resolution);
    BitSet quoted = positions.ofOpeners(text);
    quoted.or(inside);
    List<String> used = new ArrayList<>();
    if (!inside.isEmpty()) {
      used.addAll(
          resolution.secrets().isEmpty()
              ? secrets.moreThanWords().filter(text::contains).toList()
              : resolution.secrets());
    }
    secrets.startResolving(""); // the expression may read more secrets from the environment
    try {
      Object value =
          quoted.isEmpty()
              ? delegate.evaluate(text, context)
              : evaluate(
                  text, context, quoted, inside, new Resolution(resolution.original(), used));
      if (!inside.isEmpty() || !secrets.stopResolving().secrets().isEmpty()) {
        secrets.derive(value);
      }
      return value;
    } catch (BeansException ex) {
      if (!ex.contains(BeanCreationException.class)) { // that bean has read them, and has failed
        used.addAll(secrets.stopResolving().secrets());
      }
      throw used.isEmpty() ? ex : failed(ex, used, resolution.original());
    } finally {
      secrets.stopResolving();
    }
  }

  private @Nullable Object evaluate(
      String text,
      BeanExpressionContext context,
      BitSet quoted,
      BitSet inside,
      Resolution resolution) {
    StringBuilder result = new StringBuilder();
    int position = 0;
    for (int start = text.indexOf(PREFIX); start >= 0; start = text.indexOf(PREFIX, position)) {
      int body = start + PREFIX.length();
      if (quoted.get(start) || quoted.get(start + 1)) {
        result.append(text, position, body);
        position = body;
        continue;
      }
      BitSet asCode = (BitSet) inside.clone();
      int end = end(text, body, asCode);
      if (!asCode.get(body, end).isEmpty() && !isConstantSecret(text, body, end - 1, inside)) {
        throw refused(resolution);
      }
      String expression = text.substring(start, end);
      if (expression.length() == text.length()) {
        return delegate.evaluate(expression, context);
      }
      result.append(text, position, start).append(evaluateToText(expression, context));
      position = end;
    }
    return result.append(text, position, text.length()).toString();
  }

  /**
   * Returns whether the body of an expression is only a secret that is data: a map or list of
   * constants. Parsing evaluates only literals.
   *
   * @param close the position of the expression's closing brace
   */
  private static boolean isConstantSecret(String text, int body, int close, BitSet inside) {
    if (inside.get(close)
        || !IntStream.range(body, close)
            .allMatch(at -> inside.get(at) || Character.isWhitespace(text.charAt(at)))) {
      return false;
    }
    try {
      SpelNode root = new SpelExpressionParser().parseRaw(text.substring(body, close)).getAST();
      return (root instanceof InlineMap map && map.isConstant())
          || (root instanceof InlineList list && list.isConstant());
    } catch (RuntimeException ex) { // its message would show the secret
      return false;
    }
  }

  /** Evaluates with a prefix, so that Spring converts the value to text. */
  private String evaluateToText(String expression, BeanExpressionContext context) {
    return String.valueOf(delegate.evaluate(" " + expression, context)).substring(1);
  }

  private LatchkeyException failed(
      BeansException failure, List<String> used, @Nullable String original) {
    for (Throwable cause : Causes.of(failure).toList()) {
      if (cause instanceof SecretLookupException lookup) {
        return lookup;
      }
    }
    String reasons =
        Causes.of(failure)
            .map(SecretSafeExpressionResolver::reason)
            .distinct()
            .collect(Collectors.joining(", caused by "));
    return new LatchkeyException(
        "A SpEL expression with the secret of %s failed%s"
            .formatted(
                secrets.placesOf(used),
                original == null ? "" : ": " + secrets.mask().apply(original)),
        "Correct the expression or the secret. The error, without its values, was %s."
            .formatted(reasons));
  }

  private static String reason(Throwable failure) {
    return switch (failure) {
      case SpelEvaluationException evaluation -> evaluation.getMessageCode().name();
      case SpelParseException syntax -> syntax.getMessageCode().name();
      case BeanCreationException bean ->
          bean.getClass().getSimpleName() + " of " + bean.getBeanName();
      default -> failure.getClass().getSimpleName();
    };
  }

  private LatchkeyException refused(Resolution resolution) {
    String original = resolution.original();
    return new LatchkeyException(
        original != null
            ? "A placeholder in the SpEL expression of '%s' resolves to a secret"
                .formatted(original)
            : "A placeholder in a SpEL expression resolves to a secret",
        ("The secret of %s would become code. Put its placeholder between quotes that the secret"
                + " does not contain, as in #{'${the.property}'}, or write"
                + " #{environment['the.property']}, which works for every secret. A secret may be the whole expression only if it is a map or list of constants, such as {a:'x',b:'y'} or {1,2}.")
            .formatted(secrets.placesOf(resolution.secrets())));
  }

  /**
   * Returns the end of an expression by the rules of Spring's template parser: brackets are paired,
   * and those in quotes do not count. An expression without an end extends to the end of the text.
   *
   * @param asCode the positions of secrets, from which those between quotes are removed
   */
  private static int end(String text, int body, BitSet asCode) {
    Deque<Character> open = new ArrayDeque<>();
    for (int i = body; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '{', '[', '(' -> open.push(c);
        case '}', ']', ')' -> {
          if (open.isEmpty()) {
            return c == '}' ? i + 1 : text.length();
          }
          open.pop();
        }
        case '\'', '"' -> {
          int literalEnd = text.indexOf(c, i + 1);
          if (literalEnd < 0) {
            return text.length();
          }
          asCode.clear(i + 1, literalEnd);
          i = literalEnd;
        }
        default -> {}
      }
    }
    return text.length();
  }
}
