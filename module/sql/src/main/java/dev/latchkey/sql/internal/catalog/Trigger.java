package dev.latchkey.sql.internal.catalog;

import dev.latchkey.sql.internal.syntax.Assignments;
import dev.latchkey.sql.internal.syntax.Expressions;
import dev.latchkey.sql.internal.syntax.Scope;
import dev.latchkey.sql.internal.syntax.Sql;
import dev.latchkey.sql.internal.syntax.Token;
import dev.latchkey.sql.internal.syntax.Use;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Code that the database runs when a row is written. Its text is read only for what is evident.
 *
 * @param precedesUpdates whether it may run before an update
 * @param body its code, inside of an {@code if} if it has a condition; null if it cannot be read
 * @param drop the statement that drops it
 */
public record Trigger(String name, boolean precedesUpdates, @Nullable String body, String drop) {

  /** Represents the triggers that the catalog does not show to this user. */
  public static final Trigger UNSEEN = new Trigger("", true, null, "");

  /** What a trigger does to a column, from harmless to harmful. */
  public enum Effect {
    /** The trigger has no way to reach the column. */
    NONE,
    /** Only reading a row back shows whether the trigger has changed the value. */
    UNKNOWN,
    /** The trigger assigns a value that may be the same, or leaves ciphertexts alone. */
    ASSIGNS,
    /** The trigger replaces some values with computed values. */
    MAY_COMPUTE,
    /** The trigger replaces every value by one that it computes. */
    COMPUTES
  }

  /** Code that is not recognized has an unknown effect. */
  public Effect effectOn(Location column) {
    return Optional.ofNullable(body)
        .flatMap(Sql::read)
        .map(code -> effect(code, column))
        .orElse(Effect.UNKNOWN);
  }

  private static Effect effect(Sql code, Location column) {
    String name = column.name();
    Expressions expressions = Expressions.in(Scope.ofRow(name));
    Effect effect =
        code.names(name) || code.sequences().anyMatch(Trigger::isIndirect)
            ? Effect.UNKNOWN
            : Effect.NONE;
    boolean isConditional = false;
    boolean isSelective = false;
    List<Integer> ends = indexes(code).filter(i -> code.at(i).is(";")).boxed().toList();
    for (Sql statement : code.splitAt(ends)) {
      isConditional |= statement.sequences().anyMatch(each -> hasCondition(each, name));
      // it tells ciphertexts apart, or several tables share it
      isSelective |=
          statement.all().anyMatch(it -> it.isMarker() || it.is("tg_table_name", "tg_relname"));
      for (Sql value : assigned(statement, column)) {
        boolean keeps = Assignments.keeps(value, token -> token.isNamed(name));
        if (!keeps && !isConditional && expressions.of(value) != Use.UNRECOGNIZED) {
          return Effect.COMPUTES;
        }
        boolean isHarmful = !keeps && !isSelective;
        effect = isHarmful || effect == Effect.MAY_COMPUTE ? Effect.MAY_COMPUTE : Effect.ASSIGNS;
      }
    }
    return effect;
  }

  /** Whether the code runs further statements, or uses the whole row. */
  private static boolean isIndirect(Sql code) {
    return indexes(code)
        .anyMatch(
            i ->
                code.at(i).is("update", "merge", "exec", "execute", "perform", "call")
                    || (code.at(i).is("new", "new.*") && !code.at(i - 1).is("return"))
                    || (code.at(i).is("return")
                        && !(code.at(i + 1).is("new", "old", "null") && code.at(i + 2).is(";"))));
  }

  /**
   * Whether the code has a condition that a ciphertext may fail. A test that the column is not null
   * holds for every ciphertext.
   */
  private static boolean hasCondition(Sql code, String column) {
    return indexes(code)
        .filter(
            i -> code.at(i).is("if", "iif", "decode", "case", "when", "while", "loop", "return"))
        .anyMatch(
            i ->
                !(isNew(code.at(i + 1), column)
                    && code.at(i + 2).is("is")
                    && code.at(i + 3).is("not")
                    && code.at(i + 4).is("null")
                    && code.at(i + 5).is("then")));
  }

  /** The expressions that a statement assigns to the column. */
  private static List<Sql> assigned(Sql statement, Location column) {
    Predicate<Token> isTarget = token -> isNew(token, column.name());
    for (int i = 0; i < statement.size(); i++) {
      Token token = statement.at(i);
      Sql rest = statement.from(i + 1);
      if (token.is("update") && rest.at(0).isNamed(column.table().name())) {
        return Assignments.to(column.name(), statement.from(i));
      }
      int into = token.is("select") ? rest.indexOf("into") : rest.size();
      if (into < rest.size()) {
        Sql targets = rest.from(rest.at(into + 1).is("strict") ? into + 2 : into + 1);
        return Assignments.paired(
            targets.before(targets.indexOf("from")), rest.before(into), isTarget);
      }
      boolean begins = i == 0 || statement.at(i - 1).is("begin", "then", "else", "loop", "set");
      if (begins && rest.at(0).is("=", ":=")) {
        return Assignments.in(statement.from(i), isTarget);
      }
    }
    return List.of();
  }

  private static boolean isNew(Token token, String column) {
    return token.isNamed(column) && token.qualifier().equalsIgnoreCase("new");
  }

  private static IntStream indexes(Sql code) {
    return IntStream.range(0, code.size());
  }
}
