package dev.latchkey.fields.internal.mapping;

import dev.latchkey.fields.internal.mapping.Searchable.Use;
import dev.latchkey.sql.internal.syntax.Sql;
import dev.latchkey.sql.internal.syntax.Token;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the evident uses of an attribute in a repository method: in its name or its JPQL. Only the
 * application knows what a query means, so what is not recognized is not reported.
 *
 * @param source the name of the entity
 * @param associations the names of the attributes that refer to the entity
 * @param ids the names of the attributes that are IDs
 * @param name the name of the attribute
 */
public record MethodUses(String source, Set<String> associations, Set<String> ids, String name) {

  private static final Pattern DERIVED =
      Pattern.compile(
          "(?:find|read|get|query|search|stream|count|exists|delete|remove)(?:\\p{Lu}.*?)??By"
              + "(?<criteria>.*?)(?<all>AllIgnor(?:ing|e)Case)?(?:OrderBy(?<order>\\p{Lu}.*))?");

  private static final String EQUALITY = "(Is)?(Not)?(In)?|Equals";

  private static final String COMPARISON =
      "(Is)?((Not)?(Like|Containing)|(Starting|Ending)With|Between|(Less|Greater)Than(Equal)?"
          + "|Before|After)|(Not)?Contains|(Starts|Ends)With|(Matches)?Regex|Matches";

  private static final String[] CLAUSES = {
    "select", "from", "where", "on", "set", "having", "order", "group"
  };

  /**
   * What a query that Spring Data derives from the name of a method does with an attribute.
   *
   * @param path as the name has it, such as {@code CustomerEmail}
   */
  public static Set<Use> inName(String method, String path) {
    Set<Use> uses = EnumSet.noneOf(Use.class);
    Matcher name = DERIVED.matcher(method.replace("_", ""));
    if (!name.matches()) {
      return uses;
    }
    for (String criterion : name.group("criteria").split("(And|Or)(?=\\p{Lu})", -1)) {
      String exact = criterion.replaceFirst("Ignor(ing|e)Case", "");
      String keyword = exact.startsWith(path) ? exact.substring(path.length()) : "?";
      if (keyword.matches(EQUALITY + "|(Is)?(True|False)")) {
        boolean ignoresCase = name.group("all") != null || !exact.equals(criterion);
        uses.add(ignoresCase ? Use.IGNORING_CASE : Use.EQUALITY);
      } else if (keyword.matches(COMPARISON)) {
        uses.add(Use.COMPARISON);
      }
    }
    String order = name.group("order");
    if (order != null
        && order.matches(
            "(.*(Asc|Desc))?%s((Asc|Desc)(\\p{Lu}.*)?)?".formatted(Pattern.quote(path)))) {
      uses.add(Use.SORT);
    }
    return uses;
  }

  /** What JPQL does with the attribute. */
  public Set<Use> inJpql(String query) {
    Set<Use> uses = EnumSet.noneOf(Use.class);
    Sql sql = NativeSql.of(query).sql();
    collect(sql, "", qualifiers(sql), uses);
    return uses;
  }

  /** Whether a method of a projection returns a column. */
  public static boolean isGetter(String method, String column) {
    return Stream.of("get", "is")
        .anyMatch(each -> method.replace("_", "").equalsIgnoreCase(each + column.replace("_", "")));
  }

  /** What may precede the name of the attribute; an empty text if it needs no qualifier. */
  private Set<String> qualifiers(Sql query) {
    Set<String> qualifiers = new HashSet<>(associations);
    query
        .sequences()
        .forEach(
            sql -> {
              for (int i = 0; i < sql.size(); i++) {
                Token token = sql.at(i);
                boolean isSource =
                    token.isNamed(source)
                        && sql.at(i - 1).is("from", "join", "update", "into", ",");
                if (isSource
                    || (sql.at(i - 1).is("join", "fetch") && associations.contains(token.name()))) {
                  qualifiers.add(sql.at(sql.at(i + 1).is("as") ? i + 2 : i + 1).name());
                  qualifiers.add(token.name());
                  qualifiers.add("");
                }
              }
            });
    return qualifiers;
  }

  private void collect(Sql sql, String outerClause, Set<String> qualifiers, Set<Use> uses) {
    String clause = outerClause;
    for (int i = 0; i < sql.size(); i++) {
      Token token = sql.at(i);
      if (token.is(CLAUSES)) {
        // with an ID, each group has one value of the attribute, as if it were only selected
        clause = token.is("group") && listsId(sql.from(i + 1)) ? "select" : token.text();
      }
      if (isAttribute(token, qualifiers)) {
        use(sql.at(i - 1), sql.from(i + 1), clause, Use.EQUALITY, uses);
      } else if (sql.at(i).is("lower", "upper") && isCallWithAttribute(sql, i, qualifiers)) {
        if (!use(sql.at(i - 1), sql.from(i + 2), clause, Use.IGNORING_CASE, uses)) {
          uses.add(Use.FUNCTION);
        }
        i++;
      } else if (token.is("concat", "substring", "length", "trim", "min", "max", "sum", "avg")
          && isCallWithAttribute(sql, i, qualifiers)) {
        uses.add(Use.FUNCTION);
      } else if (token.isGroup()) {
        collect(sql.inside(i), clause, qualifiers, uses);
      }
    }
  }

  private boolean listsId(Sql clause) {
    return IntStream.range(0, clause.size())
        .mapToObj(clause::at)
        .takeWhile(token -> !token.is(CLAUSES))
        .anyMatch(token -> token.isName() && ids.stream().anyMatch(token::isNamed));
  }

  private boolean isAttribute(Token token, Set<String> qualifiers) {
    return token.isName() && token.isNamed(name) && qualifiers.contains(token.qualifier());
  }

  /** In a {@code case}, the attribute may only be tested. */
  private boolean isCallWithAttribute(Sql sql, int index, Set<String> qualifiers) {
    return sql.isCall(index)
        && !sql.inside(index + 1).names("case")
        && sql.inside(index + 1).all().anyMatch(it -> isAttribute(it, qualifiers));
  }

  /**
   * Records how an operand is used, and returns false if the operand is only selected, assigned, or
   * tested for null.
   */
  private static boolean use(Token before, Sql after, String clause, Use equality, Set<Use> uses) {
    Token next = after.at(after.at(0).is("not") ? 1 : 0);
    String[] ranges = {"like", "ilike", "between", "<", "<=", ">", ">="};
    if (next.is(ranges) || before.is(ranges)) {
      uses.add(Use.COMPARISON);
    } else if (!clause.equalsIgnoreCase("set")
        && (next.is("=", "<>", "!=", "in") || before.is("=", "<>", "!="))) {
      uses.add(equality);
    } else if (clause.matches("(?i)order|group") && !next.is("is")) {
      uses.add(Use.SORT);
    } else {
      return false;
    }
    return true;
  }
}
