package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
class ConfigurationErrorsTests {

  private static final String SECRET = "spring.datasource.password=canary-7b1f\n";

  @TempDir private Path directory;

  static Stream<Arguments> mistakes() {
    return Stream.of(
        properties(
            "spring.profiles.active=${stage}",
            "refers to ${stage}, which is not set",
            "--profiles"),
        properties("spring.profiles.include=${stage}", "spring.profiles.include", "${stage}"),
        properties("spring.profiles.active=canary 7b1f", "not a valid name"),
        properties("app.path=C:\\users\\canary", "application.properties has a \\u", "twice"),
        properties("spring.config.import=file:.env", "spring.config.import", "[.properties]"),
        properties("#---\nspring.config.activate.on-profile=a & b | c", "application.properties"),
        properties(
            "#---\nspring.config.activate.on-profile=a\nspring.profiles.include=b",
            "spring.profiles.include",
            "does not belong to a profile"),
        yaml(
            "spring:\n  profiles: prod\n  datasource.password: canary",
            "spring.profiles",
            "application.yml",
            "Replace it with spring.config.activate.on-profile"),
        yaml("# \u00ca\u00fd\u00be\u00dd\npassword: canary", "application.yml is not UTF-8"),
        yaml("a: 1\npassword: canary\n\tb: 2", "application.yml is not valid YAML at line 3"),
        yaml("password: canary\npassword: canary", "at line 2", "occurs twice"),
        yaml("a: &a [canary, *a]", "application.yml"));
  }

  private static Arguments properties(String text, String... expected) {
    return arguments("application.properties", SECRET + text, List.of(expected));
  }

  private static Arguments yaml(String text, String... expected) {
    return arguments("application.yml", text, List.of(expected));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void namesTheMistakeWithoutAStackTraceOrAValue(String file, String text, List<String> expected) {
    TestProject project = new TestProject(directory).resource(file, text);

    for (String command : List.of("migrate", "policy")) {
      Run run = project.run(command);

      assertThat(run.err()).contains(expected).doesNotContain("\tat ", "canary");
      assertThat(run.code()).isEqualTo(1);
    }
  }

  @Test
  void namesAPropertyThatCannotBeBound() {
    Run run =
        new TestProject(directory)
            .resource(
                "application.properties",
                "latchkey.vault.uri=http://127.0.0.1:1\nlatchkey.vault.read-timeout=canary")
            .run("check");

    assertThat(run.err())
        .startsWith("Invalid latchkey.vault.read-timeout")
        .doesNotContain("\tat ", "canary");
  }

  @Test
  void namesAFileThatIsMissing() {
    Path missing = directory.resolve("password");

    assertThat(Run.in(directory, "migrate", "--jasypt-password-file", missing.toString()).err())
        .startsWith("There is no file " + missing);
  }

  @Test
  void profilesReplaceThoseOfTheConfiguration() {
    TestProject project =
        new TestProject(directory.resolve("a, b; [c]"))
            .resource("application.properties", "spring.profiles.active=${stage},test\n" + SECRET)
            .resource("application-test.properties", "db=${vault@secret/test#password}")
            .resource("application-dev.properties", "db=${vault@secret/dev#password}");

    assertThat(project.run("migrate", "--profiles", "dev").out()).contains("+ spring.datasource");
    assertThat(project.run("policy", "--profiles", "dev").out())
        .contains("secret/data/dev")
        .doesNotContain("secret/data/test");
  }
}
