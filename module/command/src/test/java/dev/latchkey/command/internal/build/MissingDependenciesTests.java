package dev.latchkey.command.internal.build;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MissingDependenciesTests {

  @TempDir private Path project;

  @ParameterizedTest
  @CsvSource({"pom.xml, maven.xml, <project>%s</project>", "build.gradle, gradle.md, %s"})
  void addsNoSecondVersionToTheLinesOfAddTo(String file, String printed, String frame)
      throws IOException {
    String lines =
        Files.readAllLines(Path.of("../../distribution/project", printed)).stream()
            .filter(line -> line.startsWith("  "))
            .collect(joining("\n"));

    assertThat(advice(file, frame.replace("%s", lines), "1.2.3"))
        .contains("latchkey-jpa")
        .doesNotContain("1.2.3", "starter", "exclusiveContent");
  }

  @ParameterizedTest
  @CsvSource({
    "pom.xml, <project/>, 1.2.3, <version>1.2.3</version>",
    "build.gradle, // latchkey-bom, 1.2.3, your repository as the exclusiveContent",
    "build.gradle, repositories { mavenLocal() }, 1-SNAPSHOT, mavenLocal() as the exclusiveContent"
  })
  void leavesNoChoiceToAPublicRepository(String file, String text, String version, String expected)
      throws IOException {
    assertThat(advice(file, text, version)).contains(version, expected);
  }

  @Test
  void usesThePropertyOfAddToInAModuleWithoutTheBom() throws IOException {
    String pom =
        "<project><properties><latchkey.version>1.2.3</latchkey.version></properties></project>";

    assertThat(advice("pom.xml", pom, "1.2.3"))
        .contains("<version>${latchkey.version}</version>")
        .doesNotContain("1.2.3");
  }

  @Test
  void saysWhichDependencyIsOnlyForEncryptedColumns() throws IOException {
    assertThat(advice("pom.xml", "<project/>", "1.2.3"))
        .containsOnlyOnce("leave out")
        .endsWith("\n\nIf you encrypt no column, leave out latchkey-jpa.");
  }

  private String advice(String file, String text, String version) throws IOException {
    Files.writeString(project.resolve(file), text);
    MissingDependencies missing = new MissingDependencies(Build.in(project));
    missing.require("latchkey-spring-boot-starter");
    missing.require("latchkey-jpa");
    return String.join("\n", missing.steps(Optional.of(version)));
  }
}
