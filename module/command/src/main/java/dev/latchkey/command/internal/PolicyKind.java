package dev.latchkey.command.internal;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The systems whose policies follow each other in one text, each in its own syntax. */
public enum PolicyKind {
  vault,
  aws,
  sql;

  /** A JSON document as it is printed for IAM, or a line. */
  private static final Pattern PART = Pattern.compile("(?ms)^\\{$.*?^}$|^[^\\r\\n]+$");

  /** Lists the kinds of policies in a text. */
  public static List<PolicyKind> in(String policies) {
    return Stream.of(values()).filter(each -> !each.partOf(policies).isEmpty()).toList();
  }

  /** Turns the SQL next to a policy of Vault into comments, so that Vault accepts the text. */
  public static String pipeable(String policies) {
    return in(policies).equals(List.of(vault, sql))
        ? policies.replaceAll("(?m)^GRANT ", "# GRANT ")
        : policies;
  }

  /** The lines of a text that are for this system. */
  public String partOf(String policies) {
    return PART.matcher(policies)
        .results()
        .map(MatchResult::group)
        .filter(each -> of(each) == this)
        .map(each -> each + "\n")
        .collect(joining());
  }

  private static PolicyKind of(String part) {
    return part.startsWith("{") ? aws : part.startsWith("GRANT ") ? sql : vault;
  }
}
