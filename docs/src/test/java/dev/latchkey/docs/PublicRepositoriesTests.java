package dev.latchkey.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Others can own the group {@code dev.latchkey} in a public repository. No page or message may
 * therefore leave it to such a repository which code a build runs.
 */
class PublicRepositoriesTests {

  private static final String OPEN_VERSION = "(?:LATEST|RELEASE|latest\\.|[\\[(]|[\\w.-]*\\+)";

  private static final List<Rule> RULES =
      List.of(
          new Rule("latchkey-maven-plugin:(?:[a-z-]++|%s|GOAL)(?!:)"),
          new Rule("dev\\.latchkey:[\\w-]+:" + OPEN_VERSION),
          new Rule("latchkey-[\\w-]+</artifactId>\\s*<version>" + OPEN_VERSION),
          new Rule("<latchkey\\.version>" + OPEN_VERSION),
          new Rule("<plugin>\\s*\\S*\\s*<artifactId>latchkey-\\S+</artifactId>(?!\\s*<version>)"),
          new Rule("<pluginGroup>\\s*dev\\.latchkey"),
          // Maven searches for a prefix that the project does not declare
          new Rule("mvnw? [^`\\n]*(?<= )latchkey:[a-z]+", "add-to", "<latchkey.version>"),
          // Gradle asks each repository in turn, usually Maven Central first
          new Rule("mavenLocal\\(\\)", "exclusiveContent"));

  @Test
  void noPageOrMessageLetsAPublicRepositoryChoose() {
    List<Path> files = Voice.files(Page.ROOT);

    assertThat(files)
        .map(file -> file.getFileName().toString())
        .contains("getting-started.md", "maven.md", "maven.xml", "MissingDependencies.java");
    assertThat(
            files.stream()
                .flatMap(
                    file -> choices(contentOf(file.toFile(), UTF_8)).map(it -> file + ": " + it)))
        .as("name a fixed version, and in Gradle an exclusive repository")
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mvn -q dev.latchkey:latchkey-maven-plugin:encrypt-column",
        "\"mvn dev.latchkey:latchkey-maven-plugin:%s\"",
        "mvn dev.latchkey:latchkey-maven-plugin:LATEST:audit",
        "Run add-to.\n## Audit\n./mvnw latchkey:audit",
        "implementation(\"dev.latchkey:latchkey-jpa:0.+\")",
        "<artifactId>latchkey-jpa</artifactId>\n<version>[0.1,)</version>",
        "<latchkey.version>RELEASE</latchkey.version>",
        "<plugin>\n<groupId>dev.latchkey</groupId>\n<artifactId>latchkey-maven-plugin</artifactId>\n</plugin>",
        "<pluginGroup>dev.latchkey</pluginGroup>",
        "repositories { mavenCentral(); mavenLocal() }"
      })
  void findsAnOpenChoice(String text) {
    assertThat(choices(text)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mvn dev.latchkey:latchkey-maven-plugin:0.1.0-M11-g1a2b3c4d:audit",
        "With the lines of add-to, run mvn latchkey:audit",
        "implementation(\"dev.latchkey:latchkey-jpa\") // fails without the BOM",
        "exclusiveContent { forRepository { mavenLocal() } }"
      })
  void acceptsAFixedChoice(String text) {
    assertThat(choices(text)).isEmpty();
  }

  private static Stream<String> choices(String text) {
    return Stream.of(text.split("\n##+ ", -1))
        .flatMap(section -> RULES.stream().flatMap(rule -> rule.hits(section)));
  }

  /** A text that is unsafe, unless its section also has one of the safeguards. */
  private record Rule(Pattern unsafe, List<String> safeguards) {

    Rule(String unsafe, String... safeguards) {
      this(Pattern.compile(unsafe), List.of(safeguards));
    }

    Stream<String> hits(String section) {
      return safeguards.stream().anyMatch(section::contains)
          ? Stream.empty()
          : unsafe.matcher(section).results().map(MatchResult::group);
    }
  }
}
