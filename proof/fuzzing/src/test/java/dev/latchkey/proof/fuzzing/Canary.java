package dev.latchkey.proof.fuzzing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.latchkey.LatchkeyException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/** The secret in the seeds and in the stores of the targets, which no message may contain. */
final class Canary {

  /** Of letters and digits, which no syntax escapes, and as long as a key. */
  static final String TEXT = "c4naryXq7Zt9LmW2vKp8RbN5hJd3FgY6";

  /** A parser may quote only the beginning of what it cannot read. */
  private static final String START = TEXT.substring(0, 12);

  private static final List<String> SPELLINGS =
      List.of(
          START,
          Base64.getEncoder().encodeToString(START.getBytes(US_ASCII)),
          HexFormat.of().formatHex(START.getBytes(US_ASCII)));

  private Canary() {}

  static byte[] bytes() {
    return TEXT.getBytes(US_ASCII);
  }

  static boolean isIn(String text) {
    return SPELLINGS.stream().anyMatch(text::contains);
  }

  /** Whether a mutation has not copied it, for example into a name, which is not a secret. */
  static boolean isOnceIn(byte[] content) {
    String text = new String(content, ISO_8859_1);
    return text.contains(START) && text.indexOf(START) == text.lastIndexOf(START);
  }

  static void refuseIn(String text) {
    if (isIn(text)) {
      throw new AssertionError("The secret is in: " + text);
    }
  }

  /** Checks the messages and actions of a failure, of its causes, and of what they suppress. */
  static void refuseIn(Throwable failure) {
    for (Throwable each = failure; each != null; each = each.getCause()) {
      if (isIn(each + (each instanceof LatchkeyException own ? own.action() : ""))) {
        throw new AssertionError("The secret is in a message", failure);
      }
      for (Throwable suppressed : each.getSuppressed()) {
        refuseIn(suppressed);
      }
    }
  }
}
