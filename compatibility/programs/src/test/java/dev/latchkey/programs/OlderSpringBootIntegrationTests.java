package dev.latchkey.programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.LatchkeyException;
import dev.latchkey.test.internal.process.JavaProcess;
import dev.latchkey.test.internal.process.Programs;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;

/**
 * Starts an application with the starter on the jars of Spring Boot 3 that the build has copied.
 */
class OlderSpringBootIntegrationTests {

  @Test
  void namesTheRequiredVersionInsteadOfFailingToLink() throws IOException {
    String path =
        Stream.concat(
                Stream.of("target/older-spring-boot/*"),
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                    .filter(it -> !Path.of(it).getFileName().toString().startsWith("spring-")))
            .collect(Collectors.joining(File.pathSeparator));

    // the verifier is what loads a missing type, so this JVM must not skip it
    String output =
        Programs.run(JavaProcess.of("-Xverify:remote", "-cp", path, Application.class.getName()));

    assertThat(output)
        .contains("Refused: Latchkey requires Spring Boot 4.1 or later, found 3.5.")
        .doesNotContain("NoClassDefFoundError", "NoSuchMethodError");
  }

  static class Application {

    public static void main(String[] arguments) {
      try {
        SpringApplication.run(Application.class, arguments).close();
      } catch (LatchkeyException ex) {
        System.out.println("Refused: " + ex.getMessage());
      }
    }
  }
}
