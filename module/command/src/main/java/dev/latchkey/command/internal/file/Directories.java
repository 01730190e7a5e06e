package dev.latchkey.command.internal.file;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Recognizes the directories that tools write, and lists the others. */
public final class Directories {

  private static final Set<String> OF_TOOLS =
      Set.of(
          ".git .hg .svn .gradle .latchkey .terraform .angular .next .nuxt .yarn .venv venv"
              .concat(" node_modules bower_components __pycache__")
              .split(" "));

  private static final int MAX_DEPTH = 4;

  private Directories() {}

  /** The directories in which a build can have modules. */
  public static Stream<Path> forModules(Path root) {
    return below(root, MAX_DEPTH);
  }

  private static Stream<Path> below(Path directory, int depth) {
    return depth == 0
        ? Stream.empty()
        : children(directory)
            .filter(File::isDirectory)
            .filter(each -> !each.getName().matches("\\..*|src|target|build|node_modules"))
            .map(File::toPath)
            .flatMap(each -> Stream.concat(Stream.of(each), below(each, depth - 1)));
  }

  public static Stream<File> children(Path directory) {
    return Stream.of(Objects.requireNonNullElse(directory.toFile().listFiles(), new File[0]));
  }

  /**
   * Whether a directory holds dependencies or the output of a build. Its name alone does not say
   * so: {@code out} is also a Java package, and {@code bin} a place for scripts.
   *
   * @param path its path in the project
   */
  static boolean isGenerated(Path directory, String path) {
    String name = String.valueOf(directory.getFileName());
    boolean isInSources = ("/" + path).contains("/src/");
    return switch (name) {
      case "target" -> !isInSources || has(directory, "../pom.xml");
      case "build" ->
          has(directory, "../build.gradle", "../build.gradle.kts", "../package.json")
              || (!isInSources && has(directory, "classes", "resources/main"));
      case "dist" -> has(directory, "../package.json");
      case "out", "bin" -> !isInSources && has(directory, "production", "main", "default");
      default -> OF_TOOLS.contains(name);
    };
  }

  private static boolean has(Path directory, String... paths) {
    return Stream.of(paths).map(directory::resolve).anyMatch(Files::exists);
  }
}
