package dev.latchkey.command.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A user with an empty home directory, and a project that has this build's jars and launcher. */
record Colleague(Path home, List<Path> tools) {

  static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();

  static final String VERSION = requireNonNull(System.getProperty("command.version"));

  /** Runs a command at a pseudo-terminal, and returns its exit code. */
  private static final String TERMINAL =
      "import os, pty, sys; sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:])))";

  Path project() {
    return home.resolve("my shop");
  }

  /** Fills the folder as {@code add-to} does, but with the POMs of the checkout. */
  void addTo(String folder) throws IOException {
    List<Path> modules = new ArrayList<>();
    Stream.of("", "bom", "core", "autoconfigure").map(CHECKOUT::resolve).forEach(modules::add);
    try (Stream<Path> listed = Files.list(CHECKOUT.resolve("module"))) {
      listed.filter(it -> Files.exists(it.resolve("pom.xml"))).forEach(modules::add);
    }
    for (Path module : modules) {
      String pom = Files.readString(module.resolve("pom.xml"));
      String artifact =
          pom.replaceFirst("(?s)<parent>.*?</parent>", "").split("</?artifactId>", 3)[1];
      String name = artifact + "-" + VERSION;
      Path place = home.resolve("deployed/dev/latchkey").resolve(artifact).resolve(VERSION);
      Files.writeString(Files.createDirectories(place).resolve(name + ".pom"), pom);
      Path jar = module.resolve("target").resolve(name + ".jar");
      if (Files.exists(jar)) {
        Files.copy(jar, place.resolve(name + ".jar"));
      }
    }
    run("""
        bash -c '. "$0/distribution/scripts/folder.sh" && fill_folder "$HOME/deployed" %s %s' '%s' &&
        mv %2$s/latchkeyw .
        """
            .formatted(VERSION, folder, CHECKOUT))
        .ofSuccess();
  }

  void write(String file, String text) throws IOException {
    Path path = project().resolve(file).normalize();
    Files.createDirectories(path.getParent());
    Files.writeString(path, text);
  }

  /** Runs a line of the shell in the project. */
  Result run(String line) throws IOException {
    Path errors = home.resolve("errors");
    Process process = process("sh", "-c", line).redirectError(errors.toFile()).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Result(process.onExit().join().exitValue(), output, Files.readString(errors));
  }

  /** Runs a line at a terminal, and types each answer after its prompt. */
  Result type(String line, String... promptsAndAnswers) throws IOException {
    Process process = process("python3", "-c", TERMINAL, "sh", "-c", line).start();
    InputStream terminal = process.getInputStream();
    StringBuilder screen = new StringBuilder();
    for (int i = 0; i < promptsAndAnswers.length; i += 2) {
      while (!screen.toString().endsWith(promptsAndAnswers[i])) {
        int next = terminal.read();
        assertThat(next).as("%s is missing in %s", promptsAndAnswers[i], screen).isNotNegative();
        screen.append((char) next);
      }
      process.getOutputStream().write((promptsAndAnswers[i + 1] + "\n").getBytes(UTF_8));
      process.getOutputStream().flush();
    }
    screen.append(new String(terminal.readAllBytes(), UTF_8));
    return new Result(process.onExit().join().exitValue(), screen.toString(), "");
  }

  private ProcessBuilder process(String... command) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(Files.createDirectories(project()).toFile());
    Map<String, String> variables = builder.environment();
    variables.keySet().removeIf(it -> it.matches("(MAVEN|GRADLE|VAULT|BAO|LATCHKEY|SPRING)_.*"));
    tools.forEach(each -> variables.put("PATH", each + File.pathSeparator + variables.get("PATH")));
    variables.put("HOME", home.toString());
    variables.put("JAVA_HOME", System.getProperty("java.home"));
    variables.put("JAVA_OPTS", "-Duser.home=" + home);
    variables.put("MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -Duser.home=" + home);
    variables.put("GRADLE_USER_HOME", home.resolve(".gradle").toString());
    return builder;
  }

  /** The end of a command. */
  record Result(int exitCode, String output, String errors) {

    Result ofSuccess() {
      return withExitCode(0);
    }

    Result withExitCode(int expected) {
      assertThat(exitCode).as("%s%n%s", output, errors).isEqualTo(expected);
      return this;
    }
  }
}
