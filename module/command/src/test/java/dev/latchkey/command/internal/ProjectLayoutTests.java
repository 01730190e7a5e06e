package dev.latchkey.command.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.command.internal.build.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProjectLayoutTests {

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

  private void nestedBuild(String scope) throws IOException {
    pom("", "<modules><module>apps</module><module>core</module><module>report</module></modules>");
    pom("apps", "<modules><module>web</module></modules>");
    pom("apps/web", dependency("core", scope));
    write("apps/web/src/main/java/Web.java", MAIN);
  }

  private List<String> applicationsAround(String directory) {
    return new ProjectLayout(List.of("application"))
        .applications(Build.in(root.resolve(directory))).stream()
            .map(it -> root.relativize(it).toString().replace('\\', '/'))
            .toList();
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
