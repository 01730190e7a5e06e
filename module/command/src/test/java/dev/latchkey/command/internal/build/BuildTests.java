package dev.latchkey.command.internal.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BuildTests {

  private static final String MAIN = "src/main/resources/application.yml";

  private static final String NAMES =
      "<groupId>org.springframework.cloud</groupId><artifactId>spring-cloud-starter-vault-config</artifactId>";

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<!-- <dependency>%s</dependency> -->",
        "<dependencyManagement><dependencies><dependency>%s</dependency></dependencies></dependencyManagement>",
        "<dependencies><dependency><exclusions><exclusion>%s</exclusion></exclusions></dependency></dependencies>",
        "<dependencies><dependency>%s<scope>test</scope></dependency></dependencies>"
      })
  void replacesOnlyADependencyOfTheApplicationInAPom(String other) throws IOException {
    assertReplacesOnlyDeclaration(
        "pom.xml",
        "<project>" + other.formatted(NAMES),
        "<dependencies><dependency>" + NAMES + "</dependency></dependencies>",
        "</project>");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "//api '%s'",
        "/*\r\napi '%s'\r\n*/",
        "api 'a:b'// '%s'",
        "testImplementation('%s')"
      })
  void replacesOnlyADependencyOfTheApplicationInAScript(String other) throws IOException {
    assertReplacesOnlyDeclaration(
        "build.gradle",
        "include '**/*.yml'\n" + other.formatted(BuildFile.SPRING_CLOUD_VAULT),
        "\napi '" + BuildFile.SPRING_CLOUD_VAULT + "'",
        "");
  }

  private void assertReplacesOnlyDeclaration(
      String name, String start, String declaration, String end) throws IOException {
    Build build = Build.in(directory);
    write(name, start + end);
    assertThat(build.file().orElseThrow().has(BuildFile.SPRING_CLOUD_VAULT)).isFalse();
    assertThat(build.has("spring-cloud-starter-vault-config")).isFalse();

    write(name, start + declaration + end);
    build = Build.in(directory);
    assertThat(build.has("spring-cloud-starter-vault-config")).isTrue();
    assertThat(
            build
                .file()
                .orElseThrow()
                .withLatchkeyFor(BuildFile.SPRING_CLOUD_VAULT)
                .orElseThrow()
                .text())
        .startsWith(start)
        .contains("latchkey-spring-boot-starter");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
      true  | tasks.named('processResources') {^  expand(project.properties)^}
      true  | processResources.expand project.properties
      true  | tasks.withType<ProcessResources> { filesMatching(listOf(^"a.txt",^"**/application*.yml"^)) {^expand(p) } }
      true  | processResources { filesMatching('a.txt') { filter { it } }^expand(v: "${version}") }
      true  | processResources {^from 'extra'^exclude '*.md'^expand(p) }
      true  | processResources { with copySpec { from 'src/main/resources'^include '*.yml'^expand(p) } }
      true  | processResources { filesMatching(patterns) { expand(p) } }
      false | processResources { filesMatching(['banner.txt', 'static/**']) { expand(p) } }
      false | processResources { filesNotMatching('**/*.yml') { expand(p) } }
      false | processResources { from('src/main/templates') { expand(p) } }
      false | processResources { from(sourceSets.main.resources) {^expand(p)^include 'banner.txt' } }
      false | processResources { eachFile { if (it.name == 'banner.txt') { it.expand(p) } } }
      false | processResources {^// expand(p)^description = 'expand' }
      false | processResources { }^processTestResources { expand(p) }
      false | tasks.register('docker', Copy) {^dependsOn processResources^expand(p) }
      """)
  void findsTheFilesThatGradleExpands(boolean isExpanded, String script) throws IOException {
    write("build.gradle", script.replace("^", "\r\n"));

    assertThat(Build.in(directory).expandedFiles().contains(MAIN)).isEqualTo(isExpanded);
  }

  @ParameterizedTest
  @CsvSource({
    "true, build.gradle, subprojects { %s }",
    "false, build.gradle, %s",
    "true, gradle/resources.gradle, %s",
    "true, buildSrc/src/main/kotlin/shop.java.gradle.kts, %s",
    "false, buildSrc/src/main/kotlin/other.gradle.kts, %s"
  })
  void readsTheScriptsThatConfigureAModule(boolean isExpanded, String file, String text)
      throws IOException {
    write("settings.gradle", "include 'shop'");
    write(
        "shop/build.gradle",
        "plugins { id 'shop.java' }\napply from: \"$rootDir/gradle/resources.gradle\"");
    write(file, text.formatted("processResources { expand(p) }"));

    assertThat(Build.in(directory.resolve("shop")).expandedFiles().contains(MAIN))
        .isEqualTo(isExpanded);
  }

  @ParameterizedTest
  @CsvSource({
    "true, <includes><include>*.yml</include></includes>",
    "true, <excludes><exclude>**/*.sealed</exclude></excludes>",
    "false, <includes><include>**/*.*</include></includes>",
    "false, <includes><include>${env}.sealed</include></includes>",
    "false, <filtering>true</filtering>"
  })
  void findsTheFilesThatAParentLeavesOut(boolean isMissing, String selection) throws IOException {
    write(
        "pom.xml",
        "<project><artifactId>all</artifactId><build><resources><resource><directory>src/main/resources</directory>%s</resource></resources></build></project>"
            .formatted(selection));
    write("shop/pom.xml", "<project><parent><artifactId>all</artifactId></parent></project>");
    write("shop/src/main/resources/prod.sealed", "");

    assertThat(
            Build.in(directory.resolve("shop"))
                .howToPackage(name -> "classpath:/prod.sealed", List.of())
                .stream())
        .hasSize(isMissing ? 1 : 0)
        .allMatch(it -> it.contains("in the parent POM all"));
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(directory.resolve(name).getParent());
    Files.writeString(directory.resolve(name), text);
  }
}
