package dev.latchkey.command.audit.internal;

import dev.latchkey.command.internal.file.FileKind;
import dev.latchkey.command.internal.file.Setting.Form;
import dev.latchkey.command.internal.file.TextFile;
import dev.latchkey.command.internal.rule.SecretRules;
import dev.latchkey.command.internal.scan.Hit;
import dev.latchkey.internal.Printable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A file of accepted findings, one per line. It names file and property, but holds no hash of the
 * secret, from which a short password could be guessed. Each line accepts one finding, so the same
 * property in a further profile is reported.
 */
public final class Baseline {

  private static final String HEADER =
      "# Plaintext secrets that are accepted, as: file property. Each line accepts one finding.\n";

  /** What names a literal in older baselines: a variable, the previous literal, or a call. */
  private static final Pattern BEFORE_LITERAL =
      Pattern.compile(
          "(?:\\b(\\w+)(?:\\s*:\\s*\\w+\\??)?\\s*(?<![=!<>])=\\s*|\"([^\"\\s]*)\"\\s*,\\s*"
              + "|\\b(\\w+)\\s*\\(\\s*)\"(?:\"\")?\\z");

  private Baseline() {}

  /** The hits that the file does not accept; all of them if it does not exist. */
  public static List<Hit> remaining(Path file, List<Hit> hits) throws IOException {
    if (!Files.exists(file)) {
      return hits;
    }
    Map<String, Integer> accepted = new HashMap<>();
    TextFile.read(file, "")
        .text()
        .lines()
        .forEach(line -> accepted.merge(comparable(line), 1, Integer::sum));
    List<Function<Hit, String>> spellings =
        List.of(
            Baseline::property,
            hit -> hit.setting().name(),
            Baseline::formerProperty,
            Baseline::asText,
            hit -> hit.before().matches("(?s).*\\bvalue: *") ? "value" : property(hit),
            hit -> hit.file().substring(hit.file().lastIndexOf('/') + 1).toLowerCase(Locale.ROOT));
    List<Hit> remaining = hits;
    for (Function<Hit, String> property : spellings) {
      List<Hit> unaccepted = new ArrayList<>();
      for (Hit hit : remaining) {
        String line = comparable(hit.file() + " " + property.apply(hit));
        if (accepted.merge(line, -1, Integer::sum) < 0) {
          unaccepted.add(hit);
        }
      }
      remaining = unaccepted;
    }
    return remaining;
  }

  /** Returns the text of a file that accepts some findings. */
  public static String text(List<Hit> hits) {
    return hits.stream()
        .map(each -> Printable.inJavaNotation(each.file() + " " + property(each)) + "\n")
        .collect(Collectors.joining("", HEADER, ""));
  }

  /** Accepting a secret in a comment does not accept it as a setting. */
  private static String property(Hit hit) {
    return (hit.setting().form() == Form.COMMENT ? "#" : "") + hit.setting().name();
  }

  /** The property that older baselines have for a literal, and for a line of a Dockerfile. */
  private static String formerProperty(Hit hit) {
    if (FileKind.of(hit.file()) != FileKind.SOURCE) {
      return "";
    }
    Matcher name = BEFORE_LITERAL.matcher(hit.before());
    return name.find()
        ? Stream.of(name.group(1), name.group(2), name.group(3))
            .filter(Objects::nonNull)
            .collect(Collectors.joining())
        : "";
  }

  /**
   * A secret that its format gives away has no name in a baseline from before its line was
   * understood.
   */
  private static String asText(Hit hit) {
    return hit.found().isFoundByName() ? property(hit) : Hit.TEXT;
  }

  /**
   * Older baselines have control characters, byte order marks and secrets in names, and slashes for
   * backslashes. They spell the names of an 8-bit file in ISO 8859-1.
   */
  private static String comparable(String line) {
    String text =
        Printable.inJavaNotation(
                line.replace("\uFEFF", "").replace("\u00EF\u00BB\u00BF", "").strip())
            .replace('\\', '/');
    int property = text.lastIndexOf(' ') + 1;
    String name = SecretRules.withoutSecrets(text.substring(property));
    return text.substring(0, property) + name.replaceAll("[\\xA0-\\xFF\uFFFD]+", "?");
  }
}
