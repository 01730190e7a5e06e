package dev.latchkey.jjwt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.test.internal.process.JavaProcess;
import dev.latchkey.test.internal.process.Programs;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.UnsatisfiedDependencyException;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** Runs applications with the other versions of JJWT that the build has copied. */
class JjwtVersionsIntegrationTests {

  @Test
  void passesTheTwinWithAnOlderVersion() throws IOException {
    assertThat(run("0.12.3", JjwtTwinTests.class.getName(), "HS256", "ES256"))
        .contains("rotated to key");
  }

  @Test
  void advisesAnUpgradeOnlyToAnApplicationThatAsks() throws IOException {
    assertAdvice("0.11.5");
  }

  @Test
  @Tag("thorough") // one more process
  void advisesAnUpgradeFromTheSingleJar() throws IOException {
    assertAdvice("0.9.1");
  }

  private static void assertAdvice(String version) throws IOException {
    String output = run(version, Application.class.getName());

    assertThat(output)
        .containsSubsequence(
            "Created all beans",
            "FAILED TO START",
            "requires JJWT 0.12 or later",
            "Upgrade io.jsonwebtoken",
            "Without Spring: JjwtKeys requires JJWT 0.12");
    assertThat(output.substring(0, output.indexOf("Created all beans"))).doesNotContain("JJWT");
  }

  private static String run(String version, String... program) throws IOException {
    List<String> path = new ArrayList<>();
    try (DirectoryStream<Path> jars =
        Files.newDirectoryStream(Path.of("target/jjwt"), "*-" + version + ".jar")) {
      jars.forEach(jar -> path.add(jar.toString()));
    }
    assertThat(path).isNotEmpty();
    Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .filter(entry -> !entry.contains("jsonwebtoken"))
        .forEach(path::add);
    ProcessBuilder java = JavaProcess.of("-cp", String.join(File.pathSeparator, path));
    java.command().addAll(List.of(program));
    return Programs.run(java);
  }

  @EnableAutoConfiguration
  static class Application {

    public static void main(String[] arguments) {
      try (ConfigurableApplicationContext context = start(Application.class)) {
        System.out.println("Created all beans: " + context.getBeansOfType(Object.class).size());
      }
      assertThatThrownBy(() -> start(Application.class, Asking.class))
          .isInstanceOf(UnsatisfiedDependencyException.class);
      System.out.println("Without Spring: " + catchThrowable(() -> JjwtKeys.random()).getMessage());
    }

    private static ConfigurableApplicationContext start(Class<?>... sources) {
      return new SpringApplicationBuilder(sources)
          .web(WebApplicationType.NONE)
          .run("--latchkey.store.type=memory", "--latchkey.keysets.tokens.template=JWT_HS256");
    }
  }

  static class Asking {
    @RotatingKey("tokens")
    JjwtKeys keys;
  }
}
