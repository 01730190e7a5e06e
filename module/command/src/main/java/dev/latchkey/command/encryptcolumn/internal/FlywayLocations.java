package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.LatchkeyException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the directories in which each database finds only its own migration. Flyway also scans
 * the subdirectories of a location, so these must be outside of the locations that databases share.
 *
 * @param file the absolute path that the user has named
 * @param own the locations of the selected profiles
 * @param all those of all profiles, and of the tests
 */
record FlywayLocations(Path project, Path file, List<String> own, List<String> all) {

  static final String DEFAULT = "classpath:db/migration";

  /** Spring Boot replaces it with the name of the database. */
  private static final String VENDOR = "{vendor}";

  private static final String FILESYSTEM = "filesystem:";

  private static final String RESOURCES = "src/main/resources";

  /**
   * Where the two files go.
   *
   * @param location what each list of locations needs; null if the project has a list for H2
   */
  record Layout(Path file, Path ofH2, @Nullable String location) {}

  /**
   * Prefers the directories that the project already has for its databases.
   *
   * @param vendor such as {@code postgresql}
   */
  Layout layout(String vendor) {
    Path beside = directory().resolveSibling("h2");
    if (all.stream().anyMatch(it -> !it.contains(VENDOR) && path(it).equals(beside))
        && own.stream().noneMatch(it -> beside.startsWith(path(it)))
        && own.stream().anyMatch(it -> directory().equals(path(it)))) {
      return new Layout(file, beside.resolve(file.getFileName()), null);
    }
    Stream<String> existing =
        own.stream()
            .filter(it -> it.contains(VENDOR) && !it.contains("*"))
            .sorted(Comparator.comparing(it -> !file.startsWith(path(it, vendor))));
    String location =
        Stream.concat(existing, fresh())
            .filter(it -> !isShared(path(it, "h2")) && !isShared(path(it, vendor)))
            .findFirst()
            .orElseThrow(
                () ->
                    new LatchkeyException(
                        "spring.flyway.locations covers every directory for H2's migration",
                        "Nothing was saved. Narrow it to the directory of your migrations."));
    Path root = path(location, vendor);
    Path name = file.startsWith(root) ? root.relativize(file) : file.getFileName();
    return new Layout(root.resolve(name), path(location, "h2").resolve(name), location);
  }

  /** Whether a list of locations has one, however it is spelled. */
  boolean contains(List<String> locations, String location) {
    return locations.stream().anyMatch(each -> path(each).equals(path(location)));
  }

  /** The directories that Flyway scans for a database. */
  Stream<Path> scanned(String vendor) {
    return own.stream().map(each -> path(each, vendor));
  }

  /** A Flyway outside of Spring Boot probably scans the directory that the user has named. */
  private Stream<String> fresh() {
    String prefix = resources().isPresent() ? "classpath:" : FILESYSTEM;
    return Stream.of("db/vendor/", "db-vendor/")
        .map(each -> prefix + each + VENDOR)
        .sorted(Comparator.comparing(it -> path(it).startsWith(directory()) && hasMigrations()));
  }

  private boolean hasMigrations() {
    String[] names = directory().toFile().list();
    return names != null && Stream.of(names).anyMatch(it -> it.matches("V\\d.*__.*"));
  }

  private boolean isShared(Path directory) {
    return all.stream()
        .filter(each -> !each.contains(VENDOR) && !each.matches("\\$\\{[^:]*}"))
        .anyMatch(each -> directory.startsWith(path(each)));
  }

  private Path path(String location) {
    return path(location, VENDOR);
  }

  /** A wildcard ends the path. A placeholder counts as its default, if it has one. */
  Path path(String location, String vendor) {
    String text =
        location
            .strip()
            .replace(VENDOR, vendor)
            .replaceAll("\\$\\{[\\w.-]+:?|(?<!\\{vendor)}", "")
            .replaceFirst("[^/:]*[*?].*", "");
    return (text.startsWith(FILESYSTEM)
            ? project.resolve(text.substring(FILESYSTEM.length()))
            : resources()
                .orElse(project.resolve(RESOURCES))
                .resolve(text.replaceFirst("^(?:\\w+:)?/*", "")))
        .normalize();
  }

  /** The migrations can be in another module than the configuration. */
  private Optional<Path> resources() {
    return Stream.iterate(file, Objects::nonNull, Path::getParent)
        .filter(each -> each.endsWith(RESOURCES))
        .findFirst();
  }

  private Path directory() {
    return Objects.requireNonNull(file.getParent());
  }
}
