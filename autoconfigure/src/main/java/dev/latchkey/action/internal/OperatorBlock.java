package dev.latchkey.action.internal;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The Vault commands that are due for all keysets, as one block to paste. Each keyset has one line,
 * so that a failed command stops only the later commands of its keyset.
 */
final class OperatorBlock {

  private static final Set<String> KINDS = Set.of("old-documents", "destruction-waiting");

  /** A version, or a list of versions in ascending order. */
  private static final Pattern VERSIONS = Pattern.compile("(?<=versions?=)(?:[\\d,]*,)?(\\d+)");

  /** Requirements that only restate the commands. A requirement with advice does not match. */
  private static final Pattern REQUIREMENTS =
      Pattern.compile("(?<= is waiting): ([^,;:]+ must [\\w ]+(; |$))+$");

  private OperatorBlock() {}

  static Problem withoutRequirements(Problem problem) {
    Matcher found = REQUIREMENTS.matcher(problem.finding().toString());
    return found.find() ? problem.withFinding(Text.valueOf(found.replaceFirst(""))) : problem;
  }

  /** The commands for other servers may ask for a PIN, or create a key each time they run. */
  static boolean takes(Problem problem) {
    List<String> commands = problem.remedy().commands();
    return KINDS.contains(problem.kind().name())
        && !commands.isEmpty()
        && commands.stream().allMatch(it -> it.startsWith("vault "));
  }

  /** The risks, the name of the server, and the block between two empty lines. */
  static List<String> lines(List<Problem> problems, String address) {
    List<String> lines = new ArrayList<>();
    problems.stream()
        .flatMap(it -> it.remedy().risks().stream())
        .distinct()
        .forEach(it -> lines.add(Batch.INDENT + "Risk: " + it));
    lines.add(Batch.INDENT + "As an operator of Vault at %s, paste this block:".formatted(address));
    lines.add("");
    Map<String, List<String>> byKeyset = new TreeMap<>();
    for (Problem each : problems) {
      byKeyset
          .computeIfAbsent(String.valueOf(each.name()), it -> new ArrayList<>())
          .addAll(each.remedy().commands());
    }
    byKeyset.values().forEach(commands -> lines.add(String.join(" && ", needed(commands))));
    lines.add("");
    return lines;
  }

  /** Vault rejects a command for a lower version once the key is trimmed to a higher one. */
  private static List<String> needed(List<String> commands) {
    return commands.stream()
        .distinct()
        .filter(each -> commands.stream().noneMatch(other -> includes(other, each)))
        .toList();
  }

  private static boolean includes(String command, String other) {
    Matcher higher = VERSIONS.matcher(command);
    Matcher lower = VERSIONS.matcher(other);
    return higher.find()
        && lower.find()
        && Long.parseLong(higher.group(1)) > Long.parseLong(lower.group(1))
        && higher.replaceAll("").equals(lower.replaceAll(""));
  }
}
