package dev.latchkey.test.internal.software;

import dev.latchkey.test.internal.process.Installation;
import dev.latchkey.test.internal.process.Programs;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Software of others: that of the machine, or packages in the build directory.
 *
 * @param prefix the directory that contains {@code bin}, {@code lib} and {@code share}
 * @param libraries search path of libraries that were unpacked with it
 */
public record Software(Path prefix, String libraries) {

  /**
   * The software of a program on the {@code PATH}, or else from the machine's apt sources.
   *
   * @param packages those that contain it. The libraries that the machine lacks are added
   */
  public static Software onPathOrFromApt(String program, String... packages) {
    return Programs.onPath(program).map(Software::of).orElseGet(() -> fromApt(program, packages));
  }

  /** Packages from the machine's apt sources, which contain a program or library of this name. */
  public static Software fromApt(String name, String... packages) {
    String need =
        "%s: put it on the PATH, or run them where apt-get and dpkg can fetch %s"
            .formatted(name, packages[0]);
    Path root =
        new Installation(name, List.of(packages), need)
            .once(home -> new Apt(home).unpack(List.of(packages)))
            .resolve("root");
    String libraries =
        Stream.of("usr/lib", "lib")
            .flatMap(directory -> list(root.resolve(directory)).stream())
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator));
    return new Software(root.resolve("usr"), libraries);
  }

  /** A package from conda-forge, with those that it depends on. */
  public static Software fromCondaForge(String name, String specification) {
    String need = "%s from conda-forge: put micromamba on the PATH".formatted(specification);
    Path home =
        new Installation(name, List.of(specification), need)
            .once(
                directory -> {
                  ProcessBuilder create = new ProcessBuilder("micromamba", "create", "-q", "-y");
                  create.command().addAll(List.of("--override-channels", "-c", "conda-forge"));
                  create.command().addAll(List.of("-p", directory + "/prefix", specification));
                  Programs.run(create);
                });
    return new Software(home.resolve("prefix"), "");
  }

  /** The software that contains a program in its {@code bin} or {@code sbin}. */
  public static Software of(Path program) {
    try {
      return new Software(program.toRealPath().resolve("../..").normalize(), "");
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  /** The first of these files that exists below the prefix. */
  public Path file(String... candidates) {
    return Stream.of(candidates)
        .map(prefix::resolve)
        .filter(Files::exists)
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "%s has none of %s".formatted(prefix, List.of(candidates))));
  }

  public Path program(String name) {
    return file("bin/" + name, "sbin/" + name, "bin/" + name + ".exe");
  }

  /** A command that runs one of its programs. */
  public ProcessBuilder command(String program, String... arguments) {
    ProcessBuilder command = new ProcessBuilder(program(program).toString());
    command.command().addAll(List.of(arguments));
    if (!libraries.isEmpty()) {
      command.environment().put("LD_LIBRARY_PATH", libraries);
    }
    return command;
  }

  private static List<Path> list(Path directory) {
    File[] directories = directory.toFile().listFiles(File::isDirectory);
    return directories == null ? List.of() : Stream.of(directories).map(File::toPath).toList();
  }
}
