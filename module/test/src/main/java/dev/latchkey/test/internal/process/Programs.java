package dev.latchkey.test.internal.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds programs, and runs those that are not servers. */
public final class Programs {

  private Programs() {}

  /** The first of these programs that is on the {@code PATH}. */
  public static Optional<Path> onPath(String... names) {
    return in(System.getenv().getOrDefault("PATH", ""), names);
  }

  /** The first of these programs that is in one of the directories of a search path. */
  public static Optional<Path> in(String searchPath, String... names) {
    List<File> directories =
        Stream.of(searchPath.split(File.pathSeparator))
            .filter(directory -> !directory.isEmpty())
            .map(File::new)
            .toList();
    return Stream.of(names)
        .flatMap(name -> Stream.of(name, name + ".exe"))
        .flatMap(name -> directories.stream().map(directory -> new File(directory, name)))
        .filter(File::isFile)
        .map(File::toPath)
        .filter(Files::isExecutable)
        .findFirst();
  }

  /**
   * Runs a program, without input unless the builder names a file.
   *
   * @return what it printed
   * @throws IOException if it cannot be started, or fails
   */
  public static String run(ProcessBuilder program) throws IOException {
    Process process = program.redirectErrorStream(true).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException("%s failed: %s".formatted(program.command().get(0), output.strip()));
    }
    return output;
  }
}
