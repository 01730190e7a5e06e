package dev.latchkey.command.migrate.internal;

import dev.latchkey.check.internal.LibraryVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the version of Spring Boot that a project uses, without running its build. */
public final class BootVersions {

  private static final Pattern JAR = Pattern.compile("[/\\\\]spring-boot-(\\d[\\w.-]*)\\.jar");

  private BootVersions() {}

  /**
   * Returns the project's version of Spring Boot; empty if the project does not name it, for
   * example because a parent from a repository does.
   *
   * @param classPath what the build resolved, which takes precedence
   */
  public static Optional<LibraryVersion> of(Path directory, String classPath) {
    return JAR.matcher(classPath)
        .results()
        .map(each -> each.group(1))
        .findFirst()
        .or(() -> MavenBuild.in(directory).bootVersion())
        .or(() -> GradleBuild.in(directory).bootVersion())
        .filter(each -> each.matches("\\d+\\.[\\w.+-]+"))
        .map(LibraryVersion::new);
  }

  public static boolean hasBuild(Path directory) throws IOException {
    return BuildFile.in(directory).isPresent();
  }
}
