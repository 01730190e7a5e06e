package dev.latchkey.test.internal.software;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Puts packages into the build directory of the outermost module, once. Nothing is installed on the
 * machine, and it takes no root.
 *
 * @since 0.1
 */
public final class Software {

  private Software() {}

  /** Packages from PyPI, for {@code PYTHONPATH}. */
  public static Path fromPyPi(String name, String... packages) {
    List<String> install =
        List.of("install", "-q", "--disable-pip-version-check", "--no-compile", "--upgrade");
    return once(
        name,
        List.of(packages),
        home -> {
          List<String> arguments = new ArrayList<>(install);
          arguments.addAll(List.of("--target", home.toString()));
          arguments.addAll(List.of(packages));
          if (run(home, List.of("python3", "-m", "pip"), arguments).isPresent()) {
            require(run(home, List.of("pip3"), arguments), packages);
          }
        });
  }

  /** The prefix of packages from conda-forge, with those that they depend on. Needs micromamba. */
  public static Path fromCondaForge(String name, String... packages) {
    return once(
            name,
            List.of(packages),
            home -> {
              List<String> create =
                  List.of(
                      "micromamba",
                      "create",
                      "-q",
                      "-y",
                      "--override-channels",
                      "-c",
                      "conda-forge",
                      "-p",
                      home.resolve("prefix").toString());
              require(run(home, create, List.of(packages)), packages);
            })
        .resolve("prefix");
  }

  /** The root directory of Debian's packages, without those that they depend on. */
  public static Path fromDebian(String name, String... packages) {
    return once(
            name,
            List.of(packages),
            home -> {
              Path archives = Files.createDirectories(home.resolve("packages"));
              require(download(home, archives, List.of(packages)), packages);
              Path root = Files.createDirectories(home.resolve("root"));
              try (Stream<Path> files = Files.list(archives)) {
                for (Path each : files.filter(it -> it.toString().endsWith(".deb")).toList()) {
                  List<String> unpack = List.of("-x", each.toString(), root.toString());
                  require(run(archives, List.of("dpkg"), unpack), packages);
                }
              }
            })
        .resolve("root");
  }

  /** By the machine's own lists of packages, or by fresh ones where those are missing or old. */
  private static Optional<String> download(Path home, Path archives, List<String> packages)
      throws IOException {
    Files.createDirectories(home.resolve("cache/archives/partial"));
    Files.createDirectories(home.resolve("lists/partial"));
    List<String> apt =
        new ArrayList<>(
            List.of("apt-get", "-q", "-y", "-o", "Dir::Cache=" + home.resolve("cache")));
    List<String> download = Stream.concat(Stream.of("download"), packages.stream()).toList();
    if (run(archives, apt, download).isEmpty()) {
      return Optional.empty();
    }
    apt.addAll(List.of("-o", "Dir::State::Lists=" + home.resolve("lists")));
    run(archives, apt, List.of("update"));
    return run(archives, apt, download);
  }

  /**
   * Two builds or forks may come here at the same time: the first fills the directory, the others
   * wait.
   */
  private static synchronized Path once(String name, List<String> packages, Filler filler) {
    Path target = buildDirectory();
    Path home = target.resolve(name);
    Path stamp = home.resolve("complete");
    String wanted = String.join(" ", packages);
    try {
      Files.createDirectories(home);
      try (FileChannel channel =
              FileChannel.open(
                  target.resolve(name + ".lock"),
                  StandardOpenOption.CREATE,
                  StandardOpenOption.WRITE);
          var lock = channel.lock()) {
        if (!Files.exists(stamp) || !Files.readString(stamp).equals(wanted)) {
          filler.fill(home);
          Files.writeString(stamp, wanted);
        }
        return home;
      }
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  private static Path buildDirectory() {
    Path outermost = Path.of("").toAbsolutePath();
    for (Path each = outermost; each != null; each = each.getParent()) {
      if (Files.exists(each.resolve("pom.xml"))) {
        outermost = each;
      }
    }
    return outermost.resolve("target");
  }

  private static void require(Optional<String> failure, String... packages) {
    if (failure.isPresent()) {
      throw new IllegalStateException(
          "These tests need %s, which could not be downloaded (%s)"
              .formatted(String.join(" ", packages), failure.get()));
    }
  }

  /** Runs a command. Returns the last line that it printed if it failed. */
  private static Optional<String> run(
      Path directory, List<String> command, List<String> arguments) {
    try {
      Process process =
          new ProcessBuilder(Stream.concat(command.stream(), arguments.stream()).toList())
              .directory(directory.toFile())
              .redirectErrorStream(true)
              .start();
      process.getOutputStream().close();
      String output = new String(process.getInputStream().readAllBytes()).strip();
      return process.waitFor() == 0
          ? Optional.empty()
          : Optional.of(output.lines().reduce("", (first, second) -> second));
    } catch (IOException ex) {
      return Optional.of(String.valueOf(ex.getMessage()));
    } catch (InterruptedException ex) {
      Thread.currentThread().interrupt();
      return Optional.of("interrupted");
    }
  }

  private interface Filler {
    void fill(Path home) throws IOException;
  }
}
