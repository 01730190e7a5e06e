package dev.latchkey.proof.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.command.LatchkeyCommand;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.ClassArchive;
import dev.latchkey.test.internal.process.JavaProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** The project of the reader of the tutorial, in a home directory of its own. */
final class Shop implements AutoCloseable {

  /** The class path of the tests has technologies that the project does not. */
  private static final String OTHER_LIBRARIES =
      ".*/(spring-boot-(starter-)?(security|data-redis|amqp|rabbitmq|kafka|r2dbc|mail|mongodb)"
          + "|spring-security|module/security|module/test)[^/]*/.*";

  private static final String APPLICATION =
      """
      import org.springframework.boot.SpringApplication;
      import org.springframework.boot.autoconfigure.SpringBootApplication;

      @SpringBootApplication
      public class Shop {

        public static void main(String[] args) {
          SpringApplication.run(Shop.class, args);
        }
      }
      """;

  final Path home;
  final Path project;
  final int port = BaoServer.freePort();

  private @Nullable Process application;

  Shop(Path home) throws IOException {
    this.home = home.toRealPath();
    this.project = Files.createDirectory(this.home.resolve("shop"));
    Sources.write(project, "Shop", APPLICATION);
  }

  static String pom(String dependencies) {
    return """
    <project>
      <parent>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-starter-parent</artifactId>
        <version>4.2.1</version>
      </parent>
      <artifactId>shop</artifactId>
      <dependencies>%s</dependencies>
    </project>
    """
        .formatted(dependencies);
  }

  void append(String file, String text) throws IOException {
    Files.createDirectories(project.resolve(file).getParent());
    Files.writeString(
        project.resolve(file), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  /** Runs a line with the command, for which the launcher only finds the libraries. */
  String latchkey(String line) throws Exception {
    String java =
        Machine.words(JavaProcess.of("-Duser.home=" + home, LatchkeyCommand.class.getName()));
    return outputOf(new ProcessBuilder("sh", "-c", line.replace(Machine.LAUNCHER, java)));
  }

  String outputOf(ProcessBuilder command) throws Exception {
    Process process = command.directory(project.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  /** Does what {@code spring-boot:run} does, and returns the log of the startup or the action. */
  String start(List<String> arguments) throws IOException {
    close();
    Path classes = Sources.compile(project);
    try (Stream<Path> resources = Files.list(project.resolve("src/main/resources"))) {
      for (Path each : resources.toList()) {
        Files.copy(each, classes.resolve(each.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      }
    }
    Path log = home.resolve("log");
    ProcessBuilder java =
        ClassArchive.java(
            "-cp",
            classes + File.pathSeparator + libraries(),
            "-Duser.home=" + home,
            "-Dlogging.pattern.console=%p %m%n",
            "shop.Shop",
            "--spring.flyway.enabled=false",
            "--server.port=" + port);
    java.command().addAll(arguments);
    java.environment().put("container", "podman");
    Process started =
        java.directory(project.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    application = started;
    Awaitility.await()
        .atMost(Duration.ofMinutes(3))
        .until(() -> !started.isAlive() || Files.readString(log).contains("Latchkey: keysets"));
    assertThat(started.isAlive() || started.exitValue() == 0).as(Files.readString(log)).isTrue();
    return Files.readString(log);
  }

  static String libraries() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .filter(entry -> !entry.replace(File.separatorChar, '/').matches(OTHER_LIBRARIES))
        .collect(Collectors.joining(File.pathSeparator));
  }

  @Override
  public void close() {
    if (application != null) {
      application.destroyForcibly().onExit().join();
    }
  }
}
