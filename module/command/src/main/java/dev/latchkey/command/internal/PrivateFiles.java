package dev.latchkey.command.internal;

import dev.latchkey.LatchkeyException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps the files of private keys out of a project. */
public final class PrivateFiles {

  private PrivateFiles() {}

  /**
   * Checks the place of a new file. A home directory can be a repository too, but is the usual
   * place for a key. A working directory that is not a project, as on an offline machine, is
   * allowed.
   *
   * @param option the option that names the place
   * @param kind what the option names: a file or a directory
   */
  public static Path outside(Project project, Path file, String option, String kind)
      throws IOException {
    Path target = file.toAbsolutePath();
    Path directory = target.getParent();
    if (directory == null || !Files.isDirectory(directory)) {
      throw new LatchkeyException(
          "The directory of %s does not exist".formatted(target), "Correct %s.".formatted(option));
    }
    Path application = project.directory().toRealPath();
    Path home = project.usersPath("~/");
    Path realHome = Files.exists(home) ? home.toRealPath() : home;
    Optional<Path> repository =
        Stream.iterate(application, Objects::nonNull, Path::getParent)
            .filter(each -> Files.exists(each.resolve(".git")))
            .findFirst()
            .filter(each -> !realHome.startsWith(each));
    Path root = repository.orElse(application);
    if (directory.toRealPath().startsWith(root) && (repository.isPresent() || exists(project))) {
      throw new LatchkeyException(
          "%s is inside the project, where the key could be committed or packaged"
              .formatted(target),
          "Nothing was written. Set %s to a %s outside %s.".formatted(option, kind, root));
    }
    return target;
  }

  private static boolean exists(Project project) throws IOException {
    return Files.isDirectory(project.directory().resolve("src"))
        || project.build().file().isPresent()
        || new ProjectLayout(project.configurationNames()).hasConfiguration(project.directory());
  }
}
