package dev.latchkey.command.encryptcolumn.query.internal;

import dev.latchkey.reencryption.internal.syntax.Sql;
import dev.latchkey.reencryption.internal.syntax.Token;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds the evident uses of an attribute in the text of a {@code @Query}. Only the application
 * knows what a query means, so what is not recognized is not reported.
 *
 * @param source the name of the entity, or of the table in SQL
 * @param associations the names of the attributes that refer to the entity
 * @param ids the names of the attributes that are IDs
 * @param name the name of the attribute, or of the column in SQL
 */
public record QueryText(String source, Set<String> associations, Set<String> ids, String name) {

  private static final String[] CLAUSES = {
    "select", "from", "where", "on", "set", "having", "order", "group"
  };

  public Set<QueryUse> uses(String query) {
    Set<QueryUse> uses = EnumSet.noneOf(QueryUse.class);
    // a parameter may be written as an expression in braces
    Sql.read(query.replaceAll("[:?]#\\{[^}]*}", "?"))
        .ifPresent(sql -> collect(sql, "", qualifiers(sql), uses));
    return uses;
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
                    token.isNamed(source) && sql.at(i - 1).is("from", "join", "update", ",");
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

  private void collect(Sql sql, String outerClause, Set<String> qualifiers, Set<QueryUse> uses) {
    String clause = outerClause;
    for (int i = 0; i < sql.size(); i++) {
      Token token = sql.at(i);
      if (token.is(CLAUSES)) {
        // with an ID, each group has one value of the attribute, as if it were only selected
        clause = token.is("group") && listsId(sql.from(i + 1)) ? "select" : token.text();
      }
      if (isAttribute(token, qualifiers)) {
        use(sql.at(i - 1), sql.from(i + 1), clause, QueryUse.EQUALITY, uses);
      } else if (sql.at(i).is("lower", "upper") && isCallWithAttribute(sql, i, qualifiers)) {
        if (!use(sql.at(i - 1), sql.from(i + 2), clause, QueryUse.IGNORING_CASE, uses)) {
          uses.add(QueryUse.FUNCTION);
        }
        i++;
      } else if (token.is("concat", "substring", "length", "trim", "min", "max", "sum", "avg")
          && isCallWithAttribute(sql, i, qualifiers)) {
        uses.add(QueryUse.FUNCTION);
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

  private boolean isCallWithAttribute(Sql sql, int index, Set<String> qualifiers) {
    return sql.isCall(index)
        && sql.inside(index + 1).all().anyMatch(it -> isAttribute(it, qualifiers));
  }

  /** False if the operand is only selected, assigned, or tested for null. */
  private static boolean use(
      Token before, Sql after, String clause, QueryUse equality, Set<QueryUse> uses) {
    Token next = after.at(after.at(0).is("not") ? 1 : 0);
    String[] ranges = {"like", "ilike", "between", "<", "<=", ">", ">="};
    if (clause.matches("(?i)order|group")) {
      uses.add(QueryUse.SORT);
    } else if (next.is(ranges) || before.is(ranges)) {
      uses.add(QueryUse.COMPARISON);
    } else if (!clause.equalsIgnoreCase("set")
        && (next.is("=", "<>", "!=", "in") || before.is("=", "<>", "!="))) {
      uses.add(equality);
    } else {
      return false;
    }
    return true;
  }
}
