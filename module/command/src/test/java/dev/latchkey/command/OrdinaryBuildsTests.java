package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The first commands in builds that filter, select or import their resources. */
@Tag("slow")
class OrdinaryBuildsTests {

  private static final String INIT = "init --no-server --secrets-only --used-before no --apply";

  private static final String EXPAND =
      "processResources { filesMatching('%s') { expand(project.properties) } }";

  @TempDir private Path home;

  private TestProject project;

  @BeforeEach
  void createProject() {
    project =
        new TestProject(home.resolve("shop"))
            .resource("application.yml", "spring.application.name: shop\n");
  }

  @Test
  void movesOnlyTheSecretsOfFilesThatGradleDoesNotExpand() throws IOException {
    project
        .file("build.gradle", EXPAND.formatted("application*.yml"))
        .resource("application-prod.yml", "a.password: Zk48\\$qLp2\n")
        .resource("application.properties", "b.password=Zk48qLp2-b");
    run(INIT, 0);
    String before = Files.readString(project.resource("application-prod.yml"));

    assertThat(run("migrate --apply", 0))
        .contains("a.password: not moved, since Gradle's expand", "ReplaceTokens")
        .doesNotContain("Zk48");

    assertThat(project.resource("application-prod.yml")).hasContent(before);
    assertThat(project.resource("prod.sealed"))
        .content()
        .contains("b.password")
        .doesNotContain("a.password");
  }

  @Test
  void movesNoVariableWhoseLineGradleWouldExpand() throws IOException {
    project.file("build.gradle", EXPAND.formatted("application*.yml"));
    run(INIT, 0);
    Path variables = Files.writeString(home.resolve("env"), "SPRING_MAIL_PASSWORD=Zk48qLp2");

    assertThat(run("migrate --apply", 1, "--env-file", variables))
        .contains("Nothing was changed", "ReplaceTokens");
    assertThat(project.resource("application-prod.yml")).content().doesNotContain("$");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\\${vault@secret/shop#a}", "\"\\${vault@secret/shop#a}\""})
  void namesExpandForAnEscapedReference(String value) {
    project.resource("application-prod.yml", "a.password: " + value);

    for (String command : List.of("policy", "check")) {
      project.file("build.gradle", EXPAND.formatted("application*.yml"));
      assertThat(run(command, 1))
          .contains("Gradle's expand", "ReplaceTokens")
          .doesNotContain("backslash");
      project.file("build.gradle", EXPAND.formatted("banner.txt"));
      assertThat(run(command, 1)).doesNotContain("Gradle");
    }
  }

  @Test
  void namesExpandInThePolicyForADatabase() {
    project
        .file("build.gradle", EXPAND.formatted("application*.yml"))
        .resource("application-prod.yml", "a.password: \\${vault@secret/shop#a}");

    assertThat(run("database postgres --url jdbc:postgresql://127.0.0.1/shop", 1))
        .contains("ReplaceTokens")
        .doesNotContain("backslash");
  }

  @Test
  void namesExpandIfGradleSuppliesTheNameOfTheApplication() {
    project.resource("application.yml", "spring.application.name: ${name}");

    project.file("build.gradle", EXPAND.formatted("application*.yml"));
    assertThat(run("migrate", 1)).contains("Gradle's expand", "ReplaceTokens");
    project.file("build.gradle", EXPAND.formatted("banner.txt"));
    assertThat(run("migrate", 1)).contains("${name}, which cannot be resolved");
  }

  @Test
  void printsTheResourcesThatMavenLeavesOut() {
    String pom =
        """
        <project><build><resources><resource><directory>${basedir}/src/main/resources</directory>
        <includes><include>**/*.yml</include></includes></resource>%s</resources></build></project>
        """;
    project.file("pom.xml", pom.replace("%s", ""));

    String init = run(INIT, 0);
    String lines =
        init.substring(init.indexOf("<resource>"), init.indexOf("</resource>")) + "</resource>";

    assertThat(lines)
        .contains("<include>prod.sealed<", "<include>prod-backup-key.json<")
        .doesNotContain("yml");
    assertThat(run("check", 0)).containsIgnoringWhitespaces(lines);
    project.file("pom.xml", pom.replace("%s", lines));
    assertThat(run("check", 0)).contains("No problems");
    assertThat(run(INIT, 0)).doesNotContain("<resource>");
  }

  @ParameterizedTest
  @CsvSource({
    "application.yml, classpath:application-common.yml",
    "application-prod.yml, application-common-prod.yml"
  })
  void movesTheSecretsOfAnImportThatIsNamedLikeAProfile(String importer, String location) {
    project
        .resource(importer, "spring.config.import: " + location + "\n")
        .resource("application-common.yml", "a.name: b")
        .resource("application-common-prod.yml", "a.password: Zk48qLp2");

    assertThat(run(INIT, 0)).doesNotContain("common-prod");
    assertThat(run("migrate --apply", 0)).doesNotContain("not moved", "profile common");

    assertThat(run("check", 0)).contains("secret/shop/common-prod#a.password: exists");
  }

  private String run(String line, int code, Object... more) {
    Object[] selection = {"--profiles", "prod", "--project", project.directory()};
    Run run =
        new Terminal(Map.of("HOME", home.toString(), "USERPROFILE", home.toString()))
            .latchkey(
                Stream.of(line.split(" ", -1), more, selection).flatMap(Stream::of).toArray());
    assertThat(run.code()).as("%s", run).isEqualTo(code);
    return run.out() + run.err();
  }
}
