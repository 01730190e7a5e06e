package dev.latchkey.store.internal.disk;

import static java.util.Objects.requireNonNull;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;

/**
 * Detects whether an application runs from the classes that Maven, Gradle or an IDE has compiled in
 * its project. An image that contains unpacked classes has no build file next to them.
 */
public final class BuildDirectory {

  /** Below the project: of Maven, Gradle, Eclipse with Gradle, and IntelliJ with Gradle. */
  private static final Pattern CLASSES =
      Pattern.compile("target/classes|build/classes/\\w+/main|bin/main|out/production/[^/]+");

  private static final Pattern TESTS =
      Pattern.compile(
          "target/test-classes|(build/classes/\\w+|bin)/(test|\\w+Test)|out/test/[^/]+");

  /** Where Maven and Gradle put a jar, a distribution or a native image. */
  private static final Pattern PACKAGES = Pattern.compile("(target|build)/.+");

  /** A subproject of Gradle needs no build file of its own, so sources count too. */
  private static final List<String> PROJECT =
      List.of("pom.xml", "build.gradle", "build.gradle.kts", "src/main");

  /** The root of a Gradle build may have nothing else. */
  private static final List<String> SETTINGS = List.of("settings.gradle", "settings.gradle.kts");

  private BuildDirectory() {}

  public static boolean isUsedBy(ClassLoader application) {
    return has(CLASSES, application);
  }

  /** Returns whether the project's compiled tests are on the class path. */
  static boolean hasTestsOfThisProcess() {
    return has(TESTS, classLoader());
  }

  /** Returns whether the project's compiled classes are on the class path. */
  static boolean hasClassesOfThisProcess() {
    return isUsedBy(classLoader());
  }

  private static ClassLoader classLoader() {
    return requireNonNull(ClassUtils.getDefaultClassLoader());
  }

  /**
   * Returns whether this process was started in a project, from what the build has packaged there,
   * as with {@code java -jar target/shop.jar}. A native image has no class path.
   */
  static boolean hasPackageOfThisProcess(Path workingDirectory) {
    String classPath = System.getProperty("java.class.path", "");
    Stream<String> files =
        NativeDetector.inNativeImage()
            ? ProcessHandle.current().info().command().stream()
            : Stream.of(classPath.split(File.pathSeparator));
    return files.anyMatch(file -> hasPackage(file, workingDirectory));
  }

  static boolean hasPackage(String file, Path workingDirectory) {
    Path here = Disks.realPath(workingDirectory);
    try {
      return (isProject(here) || SETTINGS.stream().map(here::resolve).anyMatch(Files::exists))
          && projectOf(PACKAGES, Disks.realPath(here.resolve(file)))
              .filter(module -> module.startsWith(here))
              .isPresent();
    } catch (InvalidPathException ex) {
      return false; // a class path may contain any text
    }
  }

  /**
   * The module that has compiled a main class; empty if the class is packaged. A test counts only
   * if it runs in its module or above it, since a build can isolate tests in another directory.
   */
  public static Optional<Path> moduleOf(ApplicationClass main, Path workingDirectory) {
    return main.location()
        .flatMap(
            classes ->
                projectOf(CLASSES, classes)
                    .or(
                        () ->
                            projectOf(TESTS, classes)
                                .filter(
                                    it ->
                                        Disks.realPath(it)
                                            .startsWith(Disks.realPath(workingDirectory)))));
  }

  /** Asks the class loader, since an IDE may hide a long class path in the manifest of a jar. */
  private static boolean has(Pattern classes, ClassLoader application) {
    try {
      for (URL root : Collections.list(application.getResources(""))) {
        if (root.getProtocol().equals("file")
            && projectOf(classes, Path.of(root.toURI())).isPresent()) {
          return true;
        }
      }
      return false;
    } catch (IOException | URISyntaxException | IllegalArgumentException ex) {
      return false; // without evidence, the application counts as packaged
    }
  }

  private static Optional<Path> projectOf(Pattern classes, Path directory) {
    for (Path project = directory.getParent(); project != null; project = project.getParent()) {
      if (classes.matcher(project.relativize(directory).toString().replace('\\', '/')).matches()) {
        return Optional.of(project).filter(BuildDirectory::isProject);
      }
    }
    return Optional.empty();
  }

  private static boolean isProject(Path directory) {
    return PROJECT.stream().map(directory::resolve).anyMatch(Files::exists);
  }
}
