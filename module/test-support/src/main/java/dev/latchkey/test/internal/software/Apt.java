package dev.latchkey.test.internal.software;

import dev.latchkey.test.internal.process.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Downloads packages of Debian or Ubuntu into a directory, and unpacks them into its "root". */
record Apt(Path home) {

  /** A library that an installation would add. Its name differs between releases. */
  private static final Pattern LIBRARY = Pattern.compile("(?m)^Inst (lib(?!js-)\\S+) ");

  void unpack(List<String> packages) throws IOException {
    Path archives = Files.createDirectories(home.resolve("packages"));
    Files.createDirectories(home.resolve("cache/archives/partial"));
    try {
      download(archives, packages, List.of());
    } catch (IOException ex) {
      // the machine's own lists of packages are missing or old
      Files.createDirectories(home.resolve("lists/partial"));
      List<String> ownLists = List.of("-o", "Dir::State::Lists=" + home.resolve("lists"));
      aptGet(archives, ownLists, List.of("update"), List.of());
      download(archives, packages, ownLists);
    }
    String root = Files.createDirectories(home.resolve("root")).toString();
    try (Stream<Path> files = Files.list(archives)) {
      for (Path each : files.filter(file -> file.toString().endsWith(".deb")).toList()) {
        Programs.run(new ProcessBuilder("dpkg", "-x", each.toString(), root));
      }
    }
  }

  private void download(Path archives, List<String> packages, List<String> options)
      throws IOException {
    List<String> simulate = List.of("install", "--simulate", "--no-install-recommends");
    Stream<String> libraries =
        LIBRARY
            .matcher(aptGet(archives, options, simulate, packages))
            .results()
            .map(library -> library.group(1));
    List<String> all = Stream.concat(packages.stream(), libraries).distinct().toList();
    aptGet(archives, options, List.of("download"), all);
  }

  private String aptGet(
      Path directory, List<String> options, List<String> action, List<String> packages)
      throws IOException {
    ProcessBuilder apt =
        new ProcessBuilder("apt-get", "-q", "-y", "-o", "Dir::Cache=" + home.resolve("cache"));
    Stream.of(options, action, packages).forEach(apt.command()::addAll);
    return Programs.run(apt.directory(directory.toFile()));
  }
}
