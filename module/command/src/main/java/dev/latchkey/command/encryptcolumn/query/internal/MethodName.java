package dev.latchkey.command.encryptcolumn.query.internal;

import java.util.EnumSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the name of a repository method as Spring Data does when it derives a query. */
public final class MethodName {

  private static final Pattern DERIVED =
      Pattern.compile(
          "(?:find|read|get|query|search|stream|count|exists|delete|remove)(?:\\p{Lu}.*?)??By"
              + "(?<criteria>.*?)(?<all>AllIgnor(?:ing|e)Case)?(?:OrderBy(?<order>\\p{Lu}.*))?");

  private static final String EQUALITY = "(Is)?(Not)?(In)?|Equals";

  private static final String COMPARISON =
      "(Is)?((Not)?(Like|Containing)|(Starting|Ending)With|Between|(Less|Greater)Than(Equal)?"
          + "|Before|After)|(Not)?Contains|(Starts|Ends)With|(Matches)?Regex|Matches";

  private MethodName() {}

  /**
   * What the query of a method does with an attribute.
   *
   * @param path as the name has it, such as {@code CustomerEmail}
   */
  public static Set<QueryUse> uses(String method, String path) {
    Set<QueryUse> uses = EnumSet.noneOf(QueryUse.class);
    Matcher name = DERIVED.matcher(method.replace("_", ""));
    if (!name.matches()) {
      return uses;
    }
    for (String criterion : name.group("criteria").split("(And|Or)(?=\\p{Lu})", -1)) {
      String exact = criterion.replaceFirst("Ignor(ing|e)Case", "");
      String keyword = exact.startsWith(path) ? exact.substring(path.length()) : "?";
      if (keyword.matches(EQUALITY + "|(Is)?(True|False)")) {
        boolean ignoresCase = name.group("all") != null || !exact.equals(criterion);
        uses.add(ignoresCase ? QueryUse.IGNORING_CASE : QueryUse.EQUALITY);
      } else if (keyword.matches(COMPARISON)) {
        uses.add(QueryUse.COMPARISON);
      }
    }
    String order = name.group("order");
    if (order != null
        && order.matches(
            "(.*(Asc|Desc))?%s((Asc|Desc)(\\p{Lu}.*)?)?".formatted(Pattern.quote(path)))) {
      uses.add(QueryUse.SORT);
    }
    return uses;
  }
}
