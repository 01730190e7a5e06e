package dev.latchkey.store.internal.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.store.internal.disk.ProcessKind.TrainingSigns;
import dev.latchkey.test.internal.process.JavaProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Passes the signs to a real JVM in each way that it accepts. */
class TrainingSignsIntegrationTests {

  private static final String EXIT = "-Dspring.context.exit=onRefresh";
  private static final String CACHE = "-XX:ArchiveClassesAtExit=app.jsa";
  private static final String ANSWER = "Training: ";

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"})
  void findsTheSignsInAVariable(String variable) throws IOException {
    ProcessBuilder java = java();
    java.environment().put(variable, EXIT + " -XX:AOTCacheOutput=app.aot");

    assertThat(isTraining(java)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "@, " + CACHE,
    "-XX:VMOptionsFile=, -XX:AOTMode=record -XX:AOTConfiguration=app.conf",
    "-XX:Flags=, ArchiveClassesAtExit=app.jsa"
  })
  void findsTheOptionInAFile(String option, String content) throws IOException {
    Files.writeString(directory.resolve("options"), content + "\n");

    assertThat(isTraining(java(EXIT, option + "options"))).isTrue();
  }

  @Test
  void takesTheExitOnlyFromWhereSpringTakesIt() throws IOException {
    ProcessBuilder java = java(CACHE);
    java.environment().put("SPRING_CONTEXT_EXIT", "onRefresh");
    java.command().add("--spring.context.exit=onRefresh");
    assertThat(isTraining(java)).isFalse();

    Files.writeString(directory.resolve("spring.properties"), "spring.context.exit=onRefresh");
    assertThat(isTraining(java)).isTrue();
  }

  private ProcessBuilder java(String... options) {
    List<String> arguments = new ArrayList<>(List.of(options));
    String classPath = directory + File.pathSeparator + System.getProperty("java.class.path");
    arguments.addAll(List.of("-cp", classPath, Asking.class.getName()));
    return JavaProcess.of(arguments).directory(directory.toFile()).redirectErrorStream(true);
  }

  /** Ends the JVM before it spends time on its cache. */
  private static boolean isTraining(ProcessBuilder java) throws IOException {
    Process process = java.start();
    try {
      String answer =
          process.inputReader().lines().filter(it -> it.startsWith(ANSWER)).findFirst().orElse("");
      assertThat(answer).isIn(ANSWER + true, ANSWER + false);
      return answer.equals(ANSWER + true);
    } finally {
      process.destroyForcibly().onExit().join();
    }
  }

  static final class Asking {

    private Asking() {}

    public static void main(String[] arguments) throws IOException {
      System.out.println(ANSWER + TrainingSigns.ofThisProcess().areBothPresent());
      System.in.readAllBytes();
    }
  }
}
