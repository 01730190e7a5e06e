package dev.latchkey.command.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.LatchkeyException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Divides a user's input into secrets, and refuses an input of which a part would be lost. */
public final class SecretInput {

  /** The terminal of Linux drops the rest of a line after this number of bytes. */
  private static final int LONGEST_TYPED_LINE = 4095;

  /** The first line of PEM or JSON. Java's console does not show whether more was pasted. */
  private static final Pattern FIRST_OF_SEVERAL_LINES =
      Pattern.compile("-----BEGIN [^-]+-----|\\{");

  private static final String USE_A_FILE =
      "Nothing was written. Name only that field, and pass its value as standard input, as in `< FILE`.";

  private SecretInput() {}

  /**
   * Returns the secrets in standard input. A single secret with several lines is a file, such as an
   * SSH key, whose readers need its final line break. After one line, a line break is from {@code
   * echo} or an editor. Several secrets have one line each.
   */
  static List<String> piped(String text, int count) {
    List<String> lines = text.lines().toList();
    if (count == 1) {
      boolean isFile = lines.stream().filter(line -> !line.isEmpty()).count() > 1;
      return List.of(isFile ? text : text.replaceFirst("(?<![\\r\\n])[\\r\\n]++\\z", ""));
    }
    if (!lines.stream().skip(count).allMatch(String::isBlank)) {
      throw new LatchkeyException(
          "The standard input has %s lines for %s fields".formatted(lines.size(), count),
          "Nothing was written. Pass one line for each field. If a value has several lines, write"
              + " its field with a command of its own, which takes all of its input.");
    }
    return lines.stream().limit(count).toList();
  }

  /** Prompts for one line for each secret. */
  static List<String> typed(java.io.Console terminal, List<String> names) {
    return names.stream().map(name -> typed(terminal, name).orElse("")).toList();
  }

  /** Prompts for one line. Returns empty at the end of the input. */
  public static Optional<String> typed(java.io.Console terminal, String name) {
    return Optional.ofNullable(terminal.readPassword("%s: ", name))
        .map(line -> whole(name, new String(line)));
  }

  private static String whole(String name, String line) {
    if (FIRST_OF_SEVERAL_LINES.matcher(line.strip()).matches()) {
      throw new LatchkeyException(
          "The value of %s has several lines, but a prompt takes one".formatted(name), USE_A_FILE);
    }
    if (line.getBytes(UTF_8).length >= LONGEST_TYPED_LINE) {
      throw new LatchkeyException(
          "The value of %s is too long for a prompt, and may be cut off".formatted(name),
          USE_A_FILE);
    }
    return line;
  }
}
