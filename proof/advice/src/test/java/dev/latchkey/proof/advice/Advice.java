package dev.latchkey.proof.advice;

import dev.latchkey.LatchkeyException;
import dev.latchkey.proof.advice.schema.Attribute;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Errors and warnings, as a reader understands them who does what they say, and no more. */
record Advice(String text) {

  private static final Pattern STATEMENT = Pattern.compile("(?m)^ {4}((?!latchkey )[a-z].*?);?$");
  private static final Pattern OPTION =
      Pattern.compile("(normalization|formerly) = (\\{[^}]*}|(Normalization\\.)?[A-Z_]+)");

  /** The explanation of a failed startup. Any other failure is thrown again. */
  static Advice of(RuntimeException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof LatchkeyException refusal) {
        return new Advice(refusal.getMessage() + "\n" + refusal.action());
      }
    }
    throw failure;
  }

  boolean namesObstacle(String name) {
    return text.lines().anyMatch(line -> line.contains("Before step") && line.contains(name));
  }

  List<String> statements() {
    return STATEMENT.matcher(text).results().map(each -> each.group(1)).toList();
  }

  /** The elements to set in the {@code @BlindIndex} of an attribute. */
  List<String> indexOptions(Attribute attribute) {
    return text.lines()
        .filter(line -> line.contains("the index of Customer." + attribute.name()))
        .limit(1)
        .flatMap(line -> OPTION.matcher(line).results())
        .map(MatchResult::group)
        .distinct()
        .toList();
  }

  /**
   * The keysets for which to request {@code reencrypt}. If none is named, it is that of the guide.
   */
  List<String> keysetsToRun(List<String> indexKeysets) {
    if (!text.contains("reencrypt")) {
      return List.of();
    }
    List<String> named = indexKeysets.stream().filter(text::contains).toList();
    return named.isEmpty() ? List.of("customers") : named;
  }
}
