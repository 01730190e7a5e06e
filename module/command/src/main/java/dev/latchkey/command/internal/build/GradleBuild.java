package dev.latchkey.command.internal.build;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;

import dev.latchkey.command.internal.file.Comments;
import dev.latchkey.command.internal.file.FileLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The scripts, properties and version catalog of a Gradle project and of its root project.
 *
 * @param text all of them without comments, those of the project first
 */
record GradleBuild(String text) {

  private static final List<String> FILES =
      List.of(
          "build.gradle",
          "build.gradle.kts",
          "settings.gradle",
          "settings.gradle.kts",
          "gradle.properties",
          "gradle/libs.versions.toml",
          "buildSrc/build.gradle",
          "buildSrc/build.gradle.kts");

  private static final Pattern COMMENT =
      Pattern.compile("(?m)(?:^|(?<=\\s))(?:(?://|#).*|/\\*(?s:.*?)\\*/)");

  /**
   * Matches the text after the ID of Boot's plugin, or after the coordinates of a Boot artifact.
   */
  private static final Pattern DECLARATION =
      Pattern.compile(
          "org\\.springframework\\.boot(?:(?::spring-boot[\\w-]*)?:(?=[\\d$]|[\"']\\s*\\+)"
              + "|(?::spring-boot[\\w-]*)?[\"'][^;\\n]{0,80}?\\bversion\\b(?:\\.ref)?)([^;\\n]*)");

  /** A plugin of the company can apply Spring Boot in the version that a property names. */
  private static final Pattern PROPERTY =
      Pattern.compile("(?i)(?<![\\w.-])spring[._-]?boot(?:[._-]?version)?(?![\\w.-])");

  private static final Pattern TRAIN =
      Pattern.compile(
          "(?i:spring[._-]?cloud(?:[._-]?version|-dependencies)?)[\"'\\]\\s=:,]++(\\w++\\.[\\w.]++)");

  private static final Pattern WORD = Pattern.compile("\\d+\\.[\\w.+-]+|[A-Za-z][\\w-]*");

  private static final Pattern LITERAL = Pattern.compile("[\"']([^\"'\\n]+)[\"']");

  /** The whole text is searched for each word that may name the version. */
  private static final int MAX_WORDS = 100;

  static GradleBuild in(Path directory, Path root, Function<Path, String> read) {
    return new GradleBuild(files(directory, root).map(read).collect(joining("\n")));
  }

  static Stream<Path> unreadable(Path directory, Path root) {
    return files(directory, root)
        .filter(it -> Files.exists(it) && !(Files.isRegularFile(it) && Files.isReadable(it)));
  }

  static Stream<Path> files(Path directory, Path root) {
    return withParents(directory)
        .takeWhile(each -> each.startsWith(root))
        .flatMap(each -> FILES.stream().map(each::resolve));
  }

  Optional<String> bootVersion() {
    return DECLARATION
        .matcher(text)
        .results()
        .flatMap(each -> WORD.matcher(each.group(1)).results())
        .map(each -> each.group())
        .distinct()
        .limit(MAX_WORDS)
        .flatMap(word -> value(word).stream())
        .findFirst()
        .or(
            () ->
                PROPERTY
                    .matcher(text)
                    .results()
                    .map(each -> each.group())
                    .distinct()
                    .flatMap(name -> value(name).stream())
                    .findFirst())
        .or(
            () ->
                TRAIN
                    .matcher(text)
                    .results()
                    .flatMap(each -> ReleaseTrains.bootVersion(each.group(1)).stream())
                    .findFirst());
  }

  /** A version, or the version that is assigned to a name. */
  private Optional<String> value(String word) {
    if (Character.isDigit(word.charAt(0))) {
      return Optional.of(word);
    }
    return Pattern.compile(
            "(?<![\\w-])%s[\"']?]?\\s*(?:[=:,]|by extra\\()\\s*[\"']?(\\d+\\.[\\w.+-]+)"
                .formatted(Pattern.quote(word)))
        .matcher(text)
        .results()
        .filter(each -> !word.equals("version")) // that of the project itself
        .map(each -> each.group(1))
        .findFirst();
  }

  /** The arguments and the block of each call of some methods, which can span several lines. */
  static List<String> statements(String script, String methods) {
    List<String> found = new ArrayList<>();
    Matcher call =
        Pattern.compile(
                "(?m)(?:^|[{;)]|\\badd\\(|\\btasks\\.(?:named(?:<\\w+>)?\\()?)[ \\t]*+[\"']?(?:%s)(?:[\"']\\)?)?(?=[\\s(,{\"'])"
                    .formatted(methods))
            .matcher(script);
    while (call.find()) {
      int end = call.end();
      char last = ' ';
      for (int depth = 0; depth >= 0 && end < script.length(); end++) {
        char next = script.charAt(end);
        if (depth == 0 && (next == ';' || (next == '\n' && last != ','))) {
          break;
        }
        depth += "([{".indexOf(next) >= 0 ? 1 : ")]}".indexOf(next) >= 0 ? -1 : 0;
        last = Character.isWhitespace(next) ? last : next;
      }
      found.add(script.substring(call.end(), end));
    }
    return found;
  }

  static Stream<String> literals(String statement) {
    return LITERAL.matcher(statement).results().map(each -> each.group(1));
  }

  /** Whether the build applies the script of {@code add-to}, which sets repository and version. */
  boolean appliesLatchkey() {
    return text.contains("latchkey/latchkey.gradle");
  }

  private static Stream<Path> withParents(Path directory) {
    return Stream.iterate(directory, Objects::nonNull, Path::getParent);
  }

  static String withoutComments(Path file) {
    return file.toString().matches(".*\\.(?:gradle|kts)")
        ? Comments.removeFromSource(read(file))
        : COMMENT.matcher(read(file)).replaceAll("");
  }

  private static String read(Path file) {
    try {
      return Files.isRegularFile(file) ? new String(FileLimit.read(file), ISO_8859_1) : "";
    } catch (IOException ex) {
      return ""; // the migration says that the version is unknown
    }
  }
}
