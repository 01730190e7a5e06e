package dev.latchkey.sql.internal.syntax;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Evaluates a condition for a row with a ciphertext, of which only the marker is known. */
record MarkerCondition(Predicate<Token> column) {

  private static final String MARKER = "lk:";

  /** The result of a condition for all ciphertexts. */
  enum Truth {
    ALWAYS,
    NEVER,
    UNKNOWN;

    static Truth of(boolean value) {
      return value ? ALWAYS : NEVER;
    }

    Truth negatedIf(boolean isNegated) {
      return this == UNKNOWN || !isNegated ? this : of(this == NEVER);
    }
  }

  /** Whether SQL names both the column and the marker, so that its author knows of ciphertexts. */
  boolean isIn(Sql sql) {
    return sql.all().anyMatch(Token::isMarker) && sql.all().anyMatch(column);
  }

  Truth of(Sql condition) {
    Sql sql = condition.unwrapped();
    for (String operator : List.of("or", "and")) {
      List<Sql> operands = sql.split(operator);
      if (operands.size() > 1) {
        List<Truth> all = operands.stream().map(this::of).toList();
        Truth deciding = Truth.of(operator.equals("or"));
        if (all.contains(deciding)) {
          return deciding;
        }
        return all.contains(Truth.UNKNOWN) ? Truth.UNKNOWN : all.get(0);
      }
    }
    int negations = 0;
    while (sql.at(negations).is("not")) {
      negations++;
    }
    return negations == 0 ? comparison(sql) : of(sql.from(negations)).negatedIf(negations % 2 == 1);
  }

  private Truth comparison(Sql sql) {
    if (sql.isCallOf("starts_with", "regexp_like")) {
      List<Sql> arguments = sql.inside(1).split(",");
      return matches(
          arguments.getFirst(),
          arguments.getLast(),
          sql.isCallOf("starts_with") ? MARKER : "^" + MARKER);
    }
    int at =
        sql.indexOf(
            "=", "<>", "!=", "like", "ilike", "~~", "!~~", "~", "!~", "regexp", "rlike", "is");
    Token operator = sql.at(at);
    Sql left = sql.before(sql.at(at - 1).is("not") ? at - 1 : at);
    Sql right = sql.from(at + 1);
    if (operator.is("is")) {
      return isColumn(left) && right.size() <= 2 && right.last().is("null")
          ? Truth.of(right.at(0).is("not"))
          : Truth.UNKNOWN;
    }
    Truth truth =
        operator.is("=", "<>", "!=")
            ? equal(left, right)
            : matches(
                left,
                right,
                operator.is("~", "!~", "regexp", "rlike") ? "^" + MARKER : MARKER + "%");
    return truth.negatedIf(sql.at(at - 1).is("not") || operator.is("<>", "!=", "!~~", "!~"));
  }

  private Truth matches(Sql tested, Sql pattern, String expected) {
    return isColumn(tested) && expected.equals(constant(pattern)) ? Truth.ALWAYS : Truth.UNKNOWN;
  }

  /** Whether two expressions are equal, if they look for the marker. */
  Truth equal(Sql one, Sql other) {
    String left = constant(one);
    String right = constant(other);
    return left == null
            || right == null
            || Stream.concat(one.all(), other.all()).noneMatch(Token::isMarker)
        ? Truth.UNKNOWN
        : Truth.of(left.equals(right));
  }

  /** The value of an expression if it is the same for all ciphertexts; otherwise null. */
  private @Nullable String constant(Sql expression) {
    Sql sql = expression.withoutCasts();
    if (sql.only().kind() == Token.Kind.LITERAL) {
      return sql.only().name();
    }
    if (sql.only().kind() == Token.Kind.NUMBER) {
      return sql.only().text();
    }
    if (sql.size() != 2 || !sql.isCall(0)) {
      return null;
    }
    String call =
        sql.inside(1).split(",", "from", "for", "in").stream()
            .map(each -> isColumn(each) ? "?" : each.withoutCasts().toString())
            .collect(joining(", ", sql.at(0).name().toLowerCase(Locale.ROOT) + "(", ")"));
    return switch (call) {
      case "left(?, 3)", "substr(?, 1, 3)", "substring(?, 1, 3)" -> MARKER;
      case "position('lk:', ?)",
          "locate('lk:', ?)",
          "charindex('lk:', ?)",
          "instr(?, 'lk:')",
          "strpos(?, 'lk:')" ->
          "1";
      default -> null;
    };
  }

  private boolean isColumn(Sql expression) {
    return column.test(expression.withoutCasts().only());
  }
}
