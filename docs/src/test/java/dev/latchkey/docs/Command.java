package dev.latchkey.docs;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A line that a reader types into a shell. */
record Command(String text) {

  private static final String POSIX_PROGRAMS =
      "export|unset|alias|source|umask|grep|sed|awk|tr|chmod|chown|shred|sudo|sh|bash";

  /** A program that Windows lacks, a script, or the assignment of a variable. */
  private static final String POSIX_BEGINNING =
      "(" + POSIX_PROGRAMS + ") |[\\w./-]+\\.sh( |$)|\\.ci/|[A-Z_]+=|\\w+=\\$\\(";

  private static final Pattern BEGINNING =
      Pattern.compile(
          "\\(?((mvn|gradle|\\./gradlew|java|latchkey|\\.\\.?/latchkeyw|curl|vault|bao|aws|psql|git|python3|openssl"
              + "|docker|kubectl|cat|echo|pkcs11-tool|softhsm2-util) |-D|"
              + POSIX_BEGINNING
              + ")");

  private static final Pattern QUOTED = Pattern.compile("'[^']*'|\"(\\\\.|[^\"\\\\])*\"");

  private static final Pattern PLACEHOLDER = Pattern.compile("<[\\w-]+>");

  /** What PowerShell reads differently unless it is in quotes. */
  private static final Map<String, Pattern> QUOTING =
      Map.of(
          "quote an option that contains '.', ',' or '$'",
          Pattern.compile("(^|\\s)-[A-Za-z][^\\s'.,$]*[.,$]"),
          "quote an argument that begins with '@'",
          Pattern.compile("\\s@(?!args\\b)"));

  private static final List<Pattern> POSIX_SYNTAX =
      Stream.of(
              "\\\\$", // a continuation
              "<",
              "`",
              "/dev/null",
              "(^\\(?|[|;&] *)(" + POSIX_BEGINNING + ")")
          .map(Pattern::compile)
          .toList();

  private static final Pattern VARIABLE = Pattern.compile("\\$(?!HOME\\b)");

  /** The command in a line of code or output, if there is one. */
  static Stream<Command> in(String line) {
    String text = line.strip().replaceFirst("^\\$ ", "");
    return BEGINNING.matcher(text).lookingAt() ? Stream.of(new Command(text)) : Stream.empty();
  }

  /** The quotes that PowerShell needs, and that a POSIX shell accepts too. */
  Stream<String> missingQuotes() {
    return QUOTING.entrySet().stream()
        .filter(rule -> rule.getValue().matcher(unquoted()).find())
        .map(rule -> text + ": " + rule.getKey());
  }

  boolean needsPosixShell() {
    String expanded = text.replaceAll("'[^']*'", "''");
    return VARIABLE.matcher(expanded).find()
        || expanded.contains("\\\"")
        || POSIX_SYNTAX.stream().anyMatch(syntax -> syntax.matcher(unquoted()).find());
  }

  private String unquoted() {
    return PLACEHOLDER.matcher(QUOTED.matcher(text).replaceAll("''")).replaceAll("x");
  }
}
