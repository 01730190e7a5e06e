package dev.latchkey.command.internal.build;

import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/**
 * The declaration of a dependency.
 *
 * @param text {@code group:artifact} for Maven. Gradle has many notations, so any line counts
 */
record Dependency(String text, Scope scope) {

  private static final Pattern NOT_PACKAGED =
      Pattern.compile(
          "(?:^|\\{)\\s*(?:test|\\w+Test[A-Z])|^\\s*(?:classpath|exclude|dependency|force)\\b");

  enum Scope {
    MAIN,
    /** Packaged only with a profile of Maven. */
    PROFILE,
    /** For tests, or for the build itself. */
    OTHER
  }

  /** Leaves out managed versions, and the dependencies of plugins. */
  static Stream<Dependency> inPom(Element pom) {
    return below(pom, Scope.MAIN);
  }

  private static Stream<Dependency> below(Element parent, Scope scope) {
    return PomXml.all(parent.getChildNodes())
        .flatMap(
            each ->
                switch (each.getTagName()) {
                  case "dependencies" -> below(each, scope);
                  case "profiles", "profile" -> below(each, Scope.PROFILE);
                  case "dependency" -> Stream.of(of(each, scope));
                  default -> Stream.empty();
                });
  }

  private static Dependency of(Element element, Scope scope) {
    UnaryOperator<String> part = name -> PomXml.text(element, name).orElse("");
    return new Dependency(
        part.apply("groupId") + ":" + part.apply("artifactId"),
        part.apply("scope").equals("test") ? Scope.OTHER : scope);
  }

  /** Reads a script of Gradle that has no comments. */
  static Stream<Dependency> inScript(String script) {
    return script
        .lines()
        .map(it -> new Dependency(it, NOT_PACKAGED.matcher(it).find() ? Scope.OTHER : Scope.MAIN));
  }

  /** Whether it declares an artifact, which is named with or without its group. */
  boolean is(String name) {
    return text.contains(name)
        && Pattern.compile("(?<![\\w-])" + Pattern.quote(name) + "(?![\\w-])").matcher(text).find();
  }
}
