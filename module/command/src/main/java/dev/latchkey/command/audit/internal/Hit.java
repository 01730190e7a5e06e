package dev.latchkey.command.audit.internal;

import dev.latchkey.command.audit.internal.file.Setting;
import dev.latchkey.command.audit.internal.file.TextFile;
import dev.latchkey.command.audit.internal.rule.PlaintextSecret;
import java.util.Comparator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A plaintext secret in a file. Its text representation does not contain it. */
public record Hit(TextFile file, Setting setting, PlaintextSecret found) {

  private static final int MIN_UNIQUE = 8;

  public String secret() {
    return setting.value().substring(found.start(), found.end());
  }

  /**
   * @param committed whether Git's history has the secret; null if unknown
   */
  public Finding finding(@Nullable Boolean committed) {
    return new Finding(file.name(), setting.line(), setting.name(), found.why(), committed);
  }

  /** A text without line breaks that shows whether a version of a file has the secret. */
  String trace() {
    String text = file.text();
    String secret = longestLine(secret());
    if (secret.length() >= MIN_UNIQUE && text.contains(secret)) {
      return secret;
    }
    return longestLine(text.lines().skip(setting.line() - 1L).findFirst().orElse(secret));
  }

  private static String longestLine(String text) {
    return Stream.of(text.split("\\R"))
        .map(String::strip)
        .max(Comparator.comparing(String::length))
        .orElse("");
  }

  @Override
  public String toString() {
    return "%s:%s %s".formatted(file, setting.line(), setting.name());
  }
}
