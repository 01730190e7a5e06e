package dev.latchkey.actuate.internal.text;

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
public final class OperatorBlock {

  private static final Set<String> KINDS = Set.of("old-documents", "destruction-waiting");

  /** A version, or a list of versions in ascending order. */
  private static final Pattern VERSIONS = Pattern.compile("(?<=versions?=)(?:[\\d,]*,)?(\\d+)");

  private OperatorBlock() {}

  /** The commands for other servers may ask for a PIN, or create a key each time they run. */
  public static boolean takes(DigestEntry entry) {
    List<String> commands = entry.remedy().commands();
    return entry.kind() != null
        && KINDS.contains(entry.kind())
        && !commands.isEmpty()
        && commands.stream().allMatch(it -> it.startsWith("vault "));
  }

  /** Returns the lines of the block for entries with one keyset each. */
  public static List<String> of(List<DigestEntry> entries) {
    Map<String, List<String>> byKeyset = new TreeMap<>();
    for (DigestEntry each : entries) {
      byKeyset
          .computeIfAbsent(String.join("", each.names()), it -> new ArrayList<>())
          .addAll(each.remedy().commands());
    }
    return byKeyset.values().stream().map(it -> String.join(" && ", needed(it))).toList();
  }

  /** Returns the sentence before a block, which names the server. */
  public static String introduction(String address) {
    return "As an operator of Vault at %s, paste this block:".formatted(address);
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
