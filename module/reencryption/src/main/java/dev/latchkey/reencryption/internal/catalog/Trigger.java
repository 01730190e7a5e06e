package dev.latchkey.reencryption.internal.catalog;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
    /** It has no way to reach the column. */
    NONE,
    /** Only reading a row back shows whether it has changed the value. */
    UNKNOWN,
    /** It assigns a value that may be the same, or leaves ciphertexts alone. */
    ASSIGNS,
    /** It replaces some values by those that it computes. */
    MAY_COMPUTE,
    /** It replaces every value by one that it computes. */
    COMPUTES
  }

  private static final Pattern LITERAL_OR_COMMENT =
      Pattern.compile("(?s)('[^']*+')|(\"[^\"]*+\"|`[^`]*+`)|--[^\\n]*+|/\\*.*?\\*/");

  /** Further statements, or a use of the whole row. */
  private static final Pattern INDIRECT =
      Pattern.compile(
          "(?i)\\b(update|merge|exec|execute|perform|call)\\b|\\bnew\\b(?!\\s*\\.)"
              + "|\\breturn\\b(?!\\s+(old|null)\\s*;)");

  private static final Pattern RETURN_NEW = Pattern.compile("(?i)\\breturn\\s+new\\s*;");

  private static final Pattern CONDITION =
      Pattern.compile("(?i)\\b(i?if|decode|case|when|while|loop|return)\\b");

  /** Code that tells ciphertexts apart, or that several tables share. */
  private static final Pattern SELECTIVE =
      Pattern.compile("(?i)'lk:|\\btg_(table_name|relname)\\b");

  private static final Pattern STATEMENT_END = Pattern.compile(";");
  private static final Pattern COMMA = Pattern.compile(",");

  /** The words of expressions that return a ciphertext as it is, or null. */
  private static final Pattern KEEPING =
      Pattern.compile(
          "(?i)\\b(new|old|null|coalesce|ifnull|nvl|[blr]?trim)\\b|\\bnullif\\b|,\\s*''\\s*\\)|[\\s(),.:]");

  public Effect effectOn(Location column) {
    if (body == null) {
      return Effect.UNKNOWN;
    }
    String code = code(body);
    String name = "[\"`\\[]?" + Pattern.quote(column.name()) + "[\"`\\]]?(?![\\p{L}\\p{N}_])";
    Effect effect =
        SqlText.mentions(body, column.name())
                || INDIRECT.matcher(RETURN_NEW.matcher(code).replaceAll("")).find()
            ? Effect.UNKNOWN
            : Effect.NONE;
    String unguarded =
        code.replaceAll("(?iu)\\bif\\s+:?new\\." + name + "\\s+is\\s+not\\s+null\\s+then\\b", ";");
    boolean isConditional = false;
    for (String statement : SqlText.split(unguarded, STATEMENT_END)) {
      isConditional |= CONDITION.matcher(statement).find();
      for (String value : assigned(statement, column.table().name(), name)) {
        if (!isConditional && !keeps(value, name)) {
          return Effect.COMPUTES;
        }
        boolean isHarmful = !keeps(value, name) && !SELECTIVE.matcher(body).find();
        effect = isHarmful || effect == Effect.MAY_COMPUTE ? Effect.MAY_COMPUTE : Effect.ASSIGNS;
      }
    }
    return effect;
  }

  /** Without comments, and without the content of literals. */
  private static String code(String body) {
    return LITERAL_OR_COMMENT
        .matcher(body)
        .replaceAll(
            found -> {
              if (found.group(1) != null) {
                return found.group(1).length() == 2 ? "''" : "'?'";
              }
              return found.group(2) == null ? " " : Matcher.quoteReplacement(found.group(2));
            });
  }

  /** The expressions that a statement assigns to the column. */
  private static List<String> assigned(String statement, String table, String name) {
    Matcher into =
        Pattern.compile("(?isu)\\bselect\\s(.+)\\sinto\\s+(?:strict\\s+)?:?new\\." + name)
            .matcher(statement);
    if (into.find()) {
      return List.of(into.group(1));
    }
    Matcher update =
        Pattern.compile(
                "(?isu)\\bupdate\\s+(%s)(?:\\s+(?:as\\s+)?\\w+)?\\s+set\\s(.+?)(?:\\s(?:from|where)\\s.*)?"
                        .formatted(SqlName.QUALIFIED)
                    + "$")
            .matcher(statement);
    if (update.find()) {
      return SqlName.of(update.group(1)).name().equalsIgnoreCase(table)
          ? values(update.group(2), name)
          : List.of();
    }
    return values(
        statement.replaceFirst("(?is)^(?:.*\\b(?:begin|then|else|loop)\\b)?\\s*(?:set\\b)?", ""),
        ":?new\\." + name);
  }

  private static List<String> values(String assignments, String target) {
    Pattern assignment = Pattern.compile("(?isu)" + target + "\\s*:?=(.*)");
    return SqlText.split(assignments, COMMA).stream()
        .map(assignment::matcher)
        .filter(Matcher::matches)
        .map(found -> found.group(1))
        .toList();
  }

  private static boolean keeps(String value, String name) {
    String rest = value.replaceAll("(?iu)(?<![\\p{L}\\p{N}_])" + name, " ");
    return KEEPING.matcher(rest).replaceAll("").isEmpty();
  }
}
