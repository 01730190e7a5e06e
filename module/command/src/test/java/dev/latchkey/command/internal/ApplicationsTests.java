package dev.latchkey.command.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.command.internal.build.Build;
import dev.latchkey.test.internal.process.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplicationsTests {

  private static final String CONFIGURATION = "src/main/resources/application.properties";

  private static final String MAIN = "@SpringBootApplication";

  private static final String BOOT =
      "<build><plugins><plugin><artifactId>spring-boot-maven-plugin</artifactId></plugin></plugins></build>";

  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource({
    "false, compile, src/main/java/Core.java, class Core {}, false",
    "false, compile, src/test/java/Core.java, @SpringBootApplication, true",
    "false, compile, src/main/java/Core.java, @SpringBootApplication, false",
    "true, compile, src/main/java/Core.java, @SpringBootApplication, true",
    "false, test, src/main/java/Core.java, class Core {}, false",
    "true, test, src/main/java/Core.java, void main(String[] args) {}, false",
    "true, test, src/main/java/Core.java, class Core {}, true"
  })
  void takesAModuleWithAConfigurationForAnApplicationOnlyIfItCanStart(
      boolean isApplication, String scope, String file, String source, boolean isExecutable)
      throws IOException {
    nestedBuild(scope);
    pom("core", isExecutable ? BOOT : "");
    write("core/" + CONFIGURATION, "");
    write("core/" + file, source);

    for (String start : List.of("", "apps", "core")) {
      assertThat(applicationsAround(start))
          .isEqualTo(isApplication ? List.of("apps/web", "core") : List.of("apps/web"));
    }
  }

  @Test
  void keepsAnApplicationThatOnlyAModuleForPackagingUses() throws IOException {
    nestedBuild("compile");
    pom("core", "");
    pom("report", dependency("web", "compile"));

    assertThat(applicationsAround("")).containsExactly("apps/web");
  }

  @Test
  void findsAnApplicationInTheRoot() throws IOException {
    write("settings.gradle", "include 'core'");
    write("build.gradle", "dependencies { api project(':core') }");
    write(CONFIGURATION, "");
    write("core/" + CONFIGURATION, "");

    assertThat(applicationsAround("")).containsExactly("");
  }

  @ParameterizedTest
  @CsvSource({
    "true, none, profile:boot",
    "true, profile:boot, none",
    "true, boot!, profile:jib",
    "true, none, boot profile:boot!",
    "true, none, jib",
    "false, none, jib!",
    "false, jib, none",
    "false, none, profile:boot!",
    "false, profile:boot, boot!",
    "false, boot!, profile:boot"
  })
  void takesAModuleThatOthersUseForAnApplicationIfAnyProfilePackagesIt(
      boolean isApplication, String inParent, String inModule) throws IOException {
    nestedBuild("compile");
    pom("parent", plugins(inParent));
    pom(
        "core",
        "<parent><artifactId>parent</artifactId><relativePath>../parent</relativePath></parent>"
            + plugins(inModule));
    write("core/src/main/java/Core.java", MAIN);

    assertThat(applicationsAround("").contains("core")).isEqualTo(isApplication);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | Core.java | @SpringBootApplication class Core {}
          false | Core.java | @EnableAsync @SpringBootApplication class Core {}
          false | Core.java | @org.springframework.boot.autoconfigure.SpringBootApplication
          false | Core.java | public static void main(String[] a) { SpringApplication.run(C.class); }
          false | Core.java | static void main(String[] a) { new SpringApplication(C.class).run(); }
          false | Core.java | void main() { new SpringApplicationBuilder(C.class).run(); }
          false | Core.kt   | fun main(args: Array<String>) { runApplication<Core>(*args) }
          true  | Core.java | // @SpringBootApplication
          true  | Core.java | public static void main(String[] a) { System.exit(0); }
          true  | Core.java | static void start(Class<?> main) { SpringApplication.run(main); }
          """)
  void recognizesEachFormOfAMainClass(boolean isLibrary, String file, String source)
      throws IOException {
    nestedBuild("compile");
    pom("core", BOOT);
    write("core/" + CONFIGURATION, "");
    write("core/src/main/java/" + file, source);

    assertThat(applicationsAround("").contains("core")).isNotEqualTo(isLibrary);
  }

  @Test
  void takesALibraryThatHasKeptItsMainClassForALibraryInEachGoal() throws IOException {
    nestedBuild("compile");
    pom("core", "");
    write("core/" + CONFIGURATION, "");
    write("core/src/main/java/Core.java", MAIN);
    Path web = root.resolve("apps/web");

    assertThat(judge("").all()).containsExactly(web);
    assertThat(judge("").below()).containsExactly(web);
    assertThat(judge("").allWith(List.of(root.resolve("core"), web))).containsExactly(web);
  }

  @ParameterizedTest
  @CsvSource({"war, true", "jar, false"})
  void takesAWarThatAnotherModuleUsesForAnApplication(String packaging, boolean isApplication)
      throws IOException {
    nestedBuild("compile");
    pom("core", "<packaging>%s</packaging>".formatted(packaging));
    write("core/src/main/java/Core.java", MAIN);

    assertThat(applicationsAround("").contains("core")).isEqualTo(isApplication);
  }

  @ParameterizedTest
  @CsvSource({"false, , true", "false, true, ", "true, true, false", "true, , "})
  void takesAModuleThatSkipsRepackagingForALibrary(
      boolean isApplication, String inParent, String inModule) throws IOException {
    nestedBuild("compile");
    pom("parent", BOOT + skip(inParent));
    pom(
        "core",
        "<parent><artifactId>parent</artifactId><relativePath>../parent</relativePath></parent>"
            + skip(inModule));
    write("core/src/main/java/Core.java", MAIN);

    assertThat(applicationsAround("").contains("core")).isEqualTo(isApplication);
  }

  @Test
  void takesNoRootForAnApplicationBecauseOfAFileThatGitIgnores() throws Exception {
    nestedBuild("compile");
    write("apps/web/" + CONFIGURATION, "");
    write("config/application-local.properties", "");
    Programs.run(new ProcessBuilder("git", "init", root.toString()));
    assertThat(judge("").isConfiguredRoot()).isTrue();

    write(".gitignore", "*-local.properties");

    assertThat(judge("").isConfiguredRoot()).isFalse();
    assertThat(judge("").isConfigured(root)).isFalse();
    assertThat(judge("").below()).containsExactly(root.resolve("apps/web"));
  }

  @Test
  void leadsFromTheRootToAnApplicationWhoseConfigurationIsInALibrary() throws IOException {
    nestedBuild("compile");
    pom("core", "");
    write("core/" + CONFIGURATION, "");

    assertThat(judge("").below()).containsExactly(root.resolve("apps/web"));
  }

  private void nestedBuild(String scope) throws IOException {
    pom("", "<modules><module>apps</module><module>core</module><module>report</module></modules>");
    pom("apps", "<modules><module>web</module></modules>");
    pom("apps/web", dependency("core", scope));
    write("apps/web/src/main/java/Web.java", MAIN);
  }

  private List<String> applicationsAround(String directory) {
    return judge(directory).all().stream()
        .map(it -> root.relativize(it).toString().replace('\\', '/'))
        .toList();
  }

  private Applications judge(String directory) {
    return new Applications(
        Build.in(root.resolve(directory)), new ProjectLayout(List.of("application")));
  }

  /** Declares a plugin, as in {@code boot}, {@code jib!} to skip it, or {@code profile:boot}. */
  private static String plugins(String declarations) {
    StringBuilder pom = new StringBuilder();
    for (String each : declarations.split(" ", -1)) {
      String build =
          "<build><plugins><plugin><artifactId>%s-maven-plugin</artifactId>%s</plugin></plugins></build>"
              .formatted(
                  each.contains("jib") ? "jib" : each.contains("boot") ? "spring-boot" : "other",
                  each.endsWith("!") ? "<configuration><skip>true</skip></configuration>" : "");
      pom.append(
          each.startsWith("profile:")
              ? "<profiles><profile>" + build + "</profile></profiles>"
              : build);
    }
    return pom.toString();
  }

  private static String skip(String value) {
    return value == null
        ? ""
        : "<properties><%1$s>%2$s</%1$s></properties>"
            .formatted("spring-boot.repackage.skip", value);
  }

  private static String dependency(String artifact, String scope) {
    return "<dependencies><dependency><artifactId>%s</artifactId><scope>%s</scope></dependency></dependencies>"
        .formatted(artifact, scope);
  }

  private void pom(String module, String content) throws IOException {
    write(
        "./" + module + "/pom.xml",
        "<project><artifactId>%s</artifactId>%s</project>"
            .formatted(module.replaceFirst(".*/", ""), content));
  }

  private void write(String name, String text) throws IOException {
    Path file = root.resolve(name).normalize();
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
