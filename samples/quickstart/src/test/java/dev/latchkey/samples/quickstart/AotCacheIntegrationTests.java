package dev.latchkey.samples.quickstart;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The manual's commands for the AOT cache. */
@Tag("thorough")
@Timeout(600)
class AotCacheIntegrationTests {

  @TempDir private Path directory;

  @Test
  void trainsWithoutAStoreAndStartsWithTheCache() throws IOException {
    Path jar = Path.of(System.getProperty("quickstart.jar"));
    java("-Djarmode=tools", "-jar", jar.toString(), "extract", "--destination", "app");
    String extracted = "app/" + jar.getFileName();

    assertThat(
            java(
                "-XX:AOTCacheOutput=app.aot", "-Dspring.context.exit=onRefresh", "-jar", extracted))
        .containsOnlyOnce("Training run");
    assertThat(directory.toFile().list()).containsExactlyInAnyOrder("app", "app.aot", "home");
    assertThat(directory.resolve("home")).isEmptyDirectory();

    // unlike the default mode, this one fails if the cache cannot be used
    String output =
        java(
            "-XX:AOTMode=on",
            "-XX:AOTCache=app.aot",
            "-Dspring.context.exit=onRefresh",
            "-jar",
            extracted);
    assertThat(output).contains("Generated a value for vault@secret/orders-db#password");
    assertThat(directory.resolve(".latchkey")).isNotEmptyDirectory();
  }

  private String java(String... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-Duser.home=" + Files.createDirectories(directory.resolve("home")));
    command.addAll(List.of(arguments));
    ProcessBuilder process = new ProcessBuilder(command).directory(directory.toFile());
    process.environment().keySet().removeIf(name -> name.matches("(LATCHKEY|SPRING|JAVA)_.*"));
    Process running = process.redirectErrorStream(true).start();
    String output = new String(running.getInputStream().readAllBytes(), ISO_8859_1);
    assertThat(running.onExit().join().exitValue()).as(output).isZero();
    return output;
  }
}
