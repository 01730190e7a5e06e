package dev.latchkey.starter;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.internal.process.JavaProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/**
 * Runs {@link BadInputApplication} as a user would: in a directory that holds its properties. One
 * process starts it many times, since most of a startup is the JVM's.
 */
final class BadInputProcess implements AutoCloseable {

  private static final Pattern REPORT =
      Pattern.compile(
          "(?s)Description:\\R\\R(.*?)\\R\\RAction:\\R\\R(.*?)\\R\\R" + BadInputApplication.TOOK);
  private static final Pattern TOOK = Pattern.compile(BadInputApplication.TOOK + "(\\d+)");

  private final Path work;
  private final Path home;
  private final Process process;

  BadInputProcess(Path directory) throws IOException {
    work = Files.createDirectories(directory.resolve("work"));
    home = Files.createDirectories(directory.resolve("home"));
    process = prepare("repeat").redirectErrorStream(true).start();
  }

  /** Where it runs. */
  Path work() {
    return work;
  }

  Path home() {
    return home;
  }

  /** Deletes what the applications before left. */
  void clean() throws IOException {
    for (Path root : List.of(work, home)) {
      FileSystemUtils.deleteRecursively(root.resolve(".latchkey"));
      FileSystemUtils.deleteRecursively(root.resolve(".config"));
    }
    assertThat(files()).isEmpty();
  }

  Result run(List<String> properties) throws IOException {
    Files.write(work.resolve("application.properties"), properties);
    process.outputWriter().append('\n').flush();
    StringBuilder output = new StringBuilder();
    String line = process.inputReader().readLine();
    while (line != null && !line.startsWith(BadInputApplication.EXIT_CODE)) {
      output.append(line).append('\n');
      line = process.inputReader().readLine();
    }
    assertThat(line).as("the process ended: %s", output).isNotNull();
    int exitCode = Integer.parseInt(line.substring(BadInputApplication.EXIT_CODE.length()));
    return new Result(exitCode, output.toString());
  }

  /** Runs it in a process of its own. */
  Result runAlone(List<String> properties) throws Exception {
    Files.write(work.resolve("application.properties"), properties);
    Process alone = prepare().redirectErrorStream(true).start();
    String output = new String(alone.getInputStream().readAllBytes());
    return new Result(alone.waitFor(), output);
  }

  /** The same, but standard output goes to another command, which hides it. */
  Result runAndPipe(List<String> properties) throws Exception {
    Files.write(work.resolve("application.properties"), properties);
    Process alone = prepare().redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    String errors = new String(alone.getErrorStream().readAllBytes());
    return new Result(alone.waitFor(), errors);
  }

  private ProcessBuilder prepare(String... arguments) {
    List<String> command = new ArrayList<>();
    command.add("-Duser.home=" + home);
    command.add(BadInputApplication.class.getName());
    command.addAll(List.of(arguments));
    ProcessBuilder builder = JavaProcess.of(command).directory(work.toFile());
    builder.environment().keySet().retainAll(List.of("PATH", "LANG"));
    return builder;
  }

  @Override
  public void close() {
    process.destroy();
    process.onExit().join();
  }

  /** Every file that it may have created, with its content, except for the process ID. */
  Map<String, String> files() throws IOException {
    Map<String, String> files = new TreeMap<>();
    for (Path root : List.of(work, home)) {
      try (Stream<Path> all = Files.walk(root)) {
        all.filter(Files::isRegularFile)
            .filter(file -> !file.endsWith("lock") && !file.endsWith("application.properties"))
            .forEach(file -> files.put(root.relativize(file).toString(), content(file)));
      }
    }
    return files;
  }

  private static String content(Path file) {
    try {
      return new String(Files.readAllBytes(file), ISO_8859_1);
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  record Result(int exitCode, String output) {

    String description() {
      return report(1);
    }

    String action() {
      return report(2);
    }

    long milliseconds() {
      Matcher took = TOOK.matcher(output);
      return took.find() ? Long.parseLong(took.group(1)) : Long.MAX_VALUE;
    }

    private String report(int group) {
      Matcher report = REPORT.matcher(output);
      return report.find() ? report.group(group) : "no failure report in:\n" + output;
    }
  }
}
