package dev.latchkey.sql.internal.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A value from outside of the database that a statement compares with a column, or assigns to it.
 *
 * @param parts the parameters and literals of the value; there are several if it is concatenated,
 *     and the value can then have further parts, such as a column
 */
public record GivenValue(Purpose purpose, List<Token> parts) {

  private static final String[] COMPARISONS = {
    "=", "<>", "!=", "<", "<=", ">", ">=", "<=>", "in", "between"
  };

  private static final String[] PATTERNS = {"like", "ilike", "regexp", "rlike", "~", "~*", "!~"};

  /** Functions whose result is of no use either if their argument is a ciphertext. */
  private static final String[] TEXT_FUNCTIONS = {
    "lower", "upper", "lcase", "ucase", "trim", "btrim", "ltrim", "rtrim", "unaccent"
  };

  private static final String[] FALLBACKS = {"coalesce", "ifnull", "nvl"};

  /** What a statement does with a value. */
  public enum Purpose {
    COMPARED,
    /** It is a pattern for the column. */
    MATCHED,
    /** It replaces the value of an existing row. */
    ASSIGNED,
    INSERTED;

    public boolean writes() {
      return this == ASSIGNED || this == INSERTED;
    }
  }

  /** Returns the values that an expression may result in, as far as they are given. */
  static List<GivenValue> in(Sql expression, Purpose purpose) {
    Sql value = withoutTextFunctions(expression);
    List<Sql> alternatives = alternatives(value);
    if (!alternatives.isEmpty()) {
      return alternatives.stream().flatMap(each -> in(each, purpose).stream()).toList();
    }
    List<Token> parts = parts(value);
    List<Token> given = parts.stream().filter(GivenValue::isGiven).toList();
    boolean addsText =
        given.stream().anyMatch(it -> it.kind() == Token.Kind.LITERAL && !it.name().isEmpty());
    return given.equals(parts) || addsText ? List.of(new GivenValue(purpose, given)) : List.of();
  }

  /**
   * Returns the parameters that a statement tests for a text, each with its text. That text means
   * no value, as in {@code :email = '' or email = :email} and in {@code nullif(:email, '')}.
   */
  public static Map<Token, String> textsForNone(Sql statement) {
    return statement
        .sequences()
        .flatMap(GivenValue::equations)
        .map(it -> Map.entry(bare(it.get(0)), it.get(1).at(0)))
        .filter(it -> it.getKey().kind() == Token.Kind.PARAMETER)
        .filter(it -> it.getValue().kind() == Token.Kind.LITERAL)
        .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().name(), (one, _) -> one));
  }

  /** Returns the pairs of operands that a sequence tests for equality. */
  private static Stream<List<Sql>> equations(Sql sql) {
    return IntStream.range(0, sql.size())
        .mapToObj(
            i -> {
              if (sql.at(i).is("=", "<>", "!=")) {
                int start = sql.at(i - 1).isGroup() ? i - 2 : i - 1;
                return List.of(sql.before(i).from(Math.max(0, start)), sql.from(i + 1));
              }
              return sql.at(i).is("nullif") ? sql.inside(i + 1).split(",") : List.<Sql>of();
            })
        .filter(it -> it.size() == 2);
  }

  /**
   * Returns the values that one comparison, such as {@code a.email in (?, ?)}, has for a column.
   */
  static List<GivenValue> comparedIn(Sql comparison, Predicate<Token> isColumn) {
    int at =
        comparison.indexes(i -> isOperator(comparison, i)).stream()
            .findFirst()
            .orElse(comparison.size());
    int end = at;
    while (comparison.at(end - 1).is("not", "is", "distinct")) {
      end--;
    }
    Sql left = comparison.before(end);
    Sql right = comparison.before(comparison.indexOf("escape")).from(at + 1);
    Purpose purpose = comparison.at(at).is(PATTERNS) ? Purpose.MATCHED : Purpose.COMPARED;
    List<GivenValue> values = new ArrayList<>();
    if (isColumn.test(bare(left))) {
      values.addAll(in(right, purpose));
    }
    if (alternatives(right.unwrapped()).stream().map(GivenValue::bare).anyMatch(isColumn)
        || isColumn.test(bare(right))) {
      values.addAll(in(left, purpose));
    }
    return values;
  }

  private static boolean isOperator(Sql sql, int index) {
    Token word = sql.at(index);
    return word.is(COMPARISONS)
        || word.is(PATTERNS)
        || (word.is("from") && sql.at(index - 1).is("distinct"));
  }

  /** Returns the token that an expression is, perhaps in another case or with a fallback. */
  private static Token bare(Sql expression) {
    Sql value = withoutTextFunctions(expression);
    return value.isCallOf(FALLBACKS) ? bare(value.inside(1).split(",").getFirst()) : value.only();
  }

  private static Sql withoutTextFunctions(Sql expression) {
    Sql value = expression.from(expression.at(0).is("binary") ? 1 : 0).withoutCasts();
    if (value.isCallOf("nullif") && value.inside(1).last().kind() == Token.Kind.LITERAL) {
      return withoutTextFunctions(value.inside(1).split(",").get(0));
    }
    return value.isCallOf(TEXT_FUNCTIONS) ? withoutTextFunctions(value.inside(1)) : value;
  }

  /** Returns the members of a list or the results of a choice; empty for any other expression. */
  private static List<Sql> alternatives(Sql value) {
    if (value.isQuery()) {
      return List.of();
    }
    if (value.isCallOf(FALLBACKS)
        || value.isCallOf("any", "all")
        || (value.at(0).is("array") && value.size() == 2 && !value.inside(1).isQuery())) {
      return value.inside(1).split(",");
    }
    if (value.at(0).is("case") && value.last().is("end")) {
      Sql branches = value.before(value.size() - 1).from(1);
      List<Integer> words = branches.indexes(i -> branches.at(i).is("when", "then", "else"));
      List<Sql> parts = branches.splitAt(words);
      return IntStream.range(0, words.size())
          .filter(i -> !branches.at(words.get(i)).is("when"))
          .mapToObj(i -> parts.get(i + 1))
          .toList();
    }
    List<Sql> members = value.split(",");
    return members.size() > 1 ? members : List.of();
  }

  /** Spring Data accepts a percent sign without quotes around a parameter. */
  private static List<Token> parts(Sql expression) {
    Sql value = withoutTextFunctions(expression);
    if (value.isQuery()) {
      return List.of(Token.END);
    }
    if (value.isCallOf(FALLBACKS) && value.inside(1).last().is("''")) {
      return parts(value.inside(1).before(value.inside(1).size() - 2));
    }
    List<Sql> parts =
        value.isCallOf("concat") ? value.inside(1).split(",") : value.split("||", "+");
    if (parts.size() > 1) {
      return parts.stream().flatMap(each -> parts(each).stream()).toList();
    }
    return List.of(
        value
            .before(value.size() - (value.last().is("%") ? 1 : 0))
            .from(value.at(0).is("%") ? 1 : 0)
            .only());
  }

  private static boolean isGiven(Token token) {
    return switch (token.kind()) {
      case PARAMETER, LITERAL, NUMBER -> true;
      default -> token.is("true", "false");
    };
  }
}
