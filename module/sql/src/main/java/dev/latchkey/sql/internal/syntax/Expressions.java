package dev.latchkey.sql.internal.syntax;

import static dev.latchkey.sql.internal.syntax.Use.COMPUTES;
import static dev.latchkey.sql.internal.syntax.Use.NONE;
import static dev.latchkey.sql.internal.syntax.Use.PASSES;
import static dev.latchkey.sql.internal.syntax.Use.UNRECOGNIZED;

import dev.latchkey.sql.internal.syntax.MarkerCondition.Truth;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;

/** Follows the ciphertexts of a column through an expression. */
public final class Expressions {

  private static final int DEEPEST = 200;

  /** Each level reads its tokens again, so a long expression is followed through fewer levels. */
  private static final int MOST_TOKENS_READ = 100_000;

  private static final Set<String> COMPARISONS =
      Set.of(
          "=", "<>", "!=", "<", ">", "<=", ">=", "<=>", "~", "!~", "~~", "!~~", "like", "ilike",
          "regexp", "rlike", "similar", "in", "between", "is");

  /** Standard functions whose result depends on the text of their argument. */
  private static final Set<String> COMPUTING =
      Set.of(
          ("lower upper lcase ucase initcap length len char_length character_length concat"
                  + " concat_ws substr substring substring_index left right replace translate"
                  + " reverse lpad rpad split_part position locate instr strpos charindex"
                  + " starts_with regexp_like regexp_replace regexp_substr md5 sha1 sha2 sha256"
                  + " soundex to_tsvector to_char to_date to_number year month extract abs round"
                  + " floor ceil greatest least nullif min max sum avg string_agg group_concat"
                  + " listagg")
              .split(" "));

  private final Scope scope;

  private final int depth;

  private Expressions(Scope scope, int depth) {
    this.scope = scope;
    this.depth = depth;
  }

  public static Expressions in(Scope scope) {
    return new Expressions(scope, 0);
  }

  Expressions nested(Scope inner) {
    return new Expressions(inner, depth + 1);
  }

  Scope scope() {
    return scope;
  }

  boolean isTooDeep() {
    return depth > DEEPEST;
  }

  /** What an expression does with the column. */
  public Use of(Sql expression) {
    if (isTooDeep() || (long) depth * expression.size() > MOST_TOKENS_READ) {
      return expression.names(scope.column()) ? UNRECOGNIZED : NONE;
    }
    return nested(scope).logic(expression.withoutCasts());
  }

  /** What a list of {@code order by} or {@code group by} does with the column. */
  public Use ofOrder(Sql list) {
    return worst(list.split(","), each -> value(each.before(each.indexOf("asc", "desc", "nulls"))));
  }

  /** Returns the use of the column in an expression whose value matters, such as a condition. */
  Use value(Sql expression) {
    return of(expression).then(COMPUTES);
  }

  /**
   * Returns the use of the column in a logical expression. After a test for the marker, the other
   * operands decide only about rows in plaintext.
   */
  private Use logic(Sql sql) {
    if (sql.isQuery()) {
      return QueryUse.of(sql, this).use();
    }
    for (String operator : List.of("or", "and")) {
      List<Sql> operands = sql.split(operator);
      if (operands.size() > 1) {
        if (operands.stream()
            .anyMatch(each -> marker().of(each) == Truth.of(operator.equals("or")))) {
          return NONE;
        }
        Use use = worst(operands, this::value);
        return operands.stream().anyMatch(this::mayGuard) ? doubted(use) : use;
      }
    }
    return sql.at(0).is("not") ? value(sql.from(1)) : comparison(sql);
  }

  private MarkerCondition marker() {
    return new MarkerCondition(scope.isColumn());
  }

  /** Whether a condition tests for the marker in a form that is not recognized. */
  private boolean mayGuard(Sql condition) {
    return marker().isIn(condition) && marker().of(condition) == Truth.UNKNOWN;
  }

  /**
   * Weakens a use that follows a test for the marker. Such a computation may be meant for
   * ciphertexts, or never see one.
   */
  private static Use doubted(Use use) {
    return use == COMPUTES ? UNRECOGNIZED : use;
  }

  private Use comparison(Sql sql) {
    List<Integer> operators = sql.indexes(i -> COMPARISONS.contains(lowercase(sql.at(i).text())));
    if (operators.isEmpty()) {
      return arithmetic(sql);
    }
    int at = operators.getLast();
    Sql left = sql.before(sql.at(at - 1).is("not") ? at - 1 : at);
    Sql right = sql.from(sql.at(at + 1).is("not", "to") ? at + 2 : at + 1);
    if (sql.at(at).is("is") && right.only().is("null")) {
      return nullTest(left);
    }
    if (isMarker(left) || isMarker(right)) {
      return NONE;
    }
    Sql other = right.at(0).is("distinct") ? right.from(2) : right;
    return value(left)
        .worse(
            worst(
                other.unwrapped().isQuery() ? List.of(other) : other.unwrapped().split(","),
                this::value));
  }

  private static boolean isMarker(Sql operand) {
    Sql value = operand.withoutCasts();
    return value.at(0).isMarker() || (value.isCallOf("concat") && value.inside(1).at(0).isMarker());
  }

  /**
   * Returns the use of the column in a test for null. Most functions return null for null alone, so
   * their result does not matter here.
   */
  private Use nullTest(Sql operand) {
    Use use = of(operand).then(NONE);
    return operand.all().anyMatch(each -> each.is("nullif", "case")) ? use : use.uncertain();
  }

  private Use arithmetic(Sql sql) {
    List<Sql> operands = sql.split("||", "+", "-", "*", "/", "%");
    if (operands.size() > 1) {
      return worst(operands, this::value);
    }
    if (scope.isColumn().test(sql.only())) {
      return PASSES;
    }
    if (sql.at(0).is("case") && sql.last().is("end") && sql.indexes(i -> true).size() == 1) {
      return choice(sql.before(sql.size() - 1).from(1));
    }
    return sql.size() == 2 && sql.isCall(0) ? call(sql) : unrecognized(sql);
  }

  private Use choice(Sql branches) {
    List<Sql> parts = branches.split("when", "else");
    Sql tested = parts.get(0);
    boolean isGuarded =
        tested.all().anyMatch(scope.isColumn()) && branches.all().anyMatch(Token::isMarker);
    Use use = isGuarded ? NONE : value(tested);
    for (Sql branch : parts.subList(1, parts.size())) {
      int then = branch.indexOf("then");
      if (then == branch.size()) {
        return use.worse(isGuarded ? doubted(of(branch)) : of(branch));
      }
      Sql condition = branch.before(then);
      Truth truth = tested.isEmpty() ? marker().of(condition) : marker().equal(tested, condition);
      if (truth != Truth.NEVER) {
        isGuarded |= marker().isIn(condition);
        Use result = of(branch.from(then + 1));
        use = use.worse(value(condition)).worse(isGuarded ? doubted(result) : result);
      }
      if (truth == Truth.ALWAYS) {
        break;
      }
    }
    return use;
  }

  private Use call(Sql call) {
    Sql inside = call.inside(1);
    String function = lowercase(call.at(0).text());
    if (function.equals("exists")) {
      return of(inside).then(NONE);
    }
    List<Sql> arguments =
        inside.isQuery() ? List.of(inside) : inside.split(function.equals("position") ? "in" : ",");
    if (function.equals("count") && inside.at(0).is("distinct")) {
      return value(inside.from(1));
    }
    if (call.isCallOf("count", "num_nulls", "num_nonnulls")
        || (call.isCallOf("isnull") && arguments.size() == 1)) {
      return worst(arguments, this::nullTest);
    }
    if (call.isCallOf("coalesce", "ifnull", "isnull", "nvl")) {
      return worst(arguments, this::of);
    }
    if (call.isCallOf("if", "iif", "nvl2")) {
      Sql first = arguments.get(0);
      Truth truth =
          arguments.size() == 3 && !function.equals("nvl2") ? marker().of(first) : Truth.UNKNOWN;
      Use results =
          truth == Truth.UNKNOWN
              ? worst(arguments.subList(1, arguments.size()), this::of)
              : of(arguments.get(truth == Truth.ALWAYS ? 1 : 2));
      return (function.equals("nvl2") ? nullTest(first) : value(first))
          .worse(first.all().anyMatch(Token::isMarker) ? results.uncertain() : results);
    }
    if (arguments.stream().anyMatch(Expressions::isMarker)) {
      return worst(arguments, this::of).then(NONE);
    }
    return worst(arguments, this::of).then(COMPUTING.contains(function) ? COMPUTES : UNRECOGNIZED);
  }

  /** Any use of the column in SQL of an unknown form is not recognized. */
  Use unrecognized(Sql sql) {
    for (int i = 0; i < sql.size(); i++) {
      Token token = sql.at(i);
      if (token.isGroup() ? of(sql.inside(i)) != NONE : scope.isColumn().test(token)) {
        return UNRECOGNIZED;
      }
    }
    return NONE;
  }

  private static String lowercase(String word) {
    return word.toLowerCase(Locale.ROOT);
  }

  static <T> Use worst(List<T> parts, Function<T, Use> use) {
    Use worst = NONE;
    for (T each : parts) {
      worst = worst.worse(use.apply(each));
    }
    return worst;
  }
}
