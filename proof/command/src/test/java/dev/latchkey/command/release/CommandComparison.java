package dev.latchkey.command.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.BaoServer;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the command of the release in {@code -Dcheckout} and of this build on the same projects. The
 * build does not run it: {@code .ci/rolling-upgrade} does.
 */
class CommandComparison {

  private static final int PROJECTS = Integer.getInteger("projects", 72);

  private final List<String> report = new ArrayList<>();

  private final List<String> unintended = new ArrayList<>();

  private final List<IntendedDifference> unused = new ArrayList<>(IntendedDifference.ALL);

  @Test
  void differsFromTheReleaseOnlyAsIntended(@TempDir Path directory) throws Exception {
    BaoServer server = BaoServer.shared();
    FirstDay day =
        new FirstDay(directory.resolve("home"), server, server.mountKv(2), server.mountTransit());
    Set<String> seen = new TreeSet<>();
    try (URLClassLoader release =
            LoadedCommand.unpack(Path.of(System.getProperty("checkout")), directory);
        URLClassLoader newer = newer(directory)) {
      for (int seed = Integer.getInteger("projects.first", 0); seed < PROJECTS; seed++) {
        SeededProject project = SeededProject.of(seed);
        Set<String> before = day.results(project, new LoadedCommand(release));
        Set<String> after = day.results(project, new LoadedCommand(newer));
        report.add(project + ", modules=" + SeededModules.of(project));
        before.stream().filter(after::contains).forEach(it -> report.add("  " + it));
        before.stream().filter(it -> !after.contains(it)).forEach(it -> judge(project, "- " + it));
        after.stream().filter(it -> !before.contains(it)).forEach(it -> judge(project, "+ " + it));
        seen.addAll(after);
      }
    } finally {
      Files.write(Path.of("target/command-comparison.txt"), report);
    }

    assertThat(unintended).as("differences that IntendedDifference does not list").isEmpty();
    assertThat(unused).map(IntendedDifference::reason).as("listed, but not found").isEmpty();
    // two commands that fail alike would prove nothing
    assertThat(seen)
        .filteredOn(it -> it.contains(" exits with "))
        .allMatch(it -> it.endsWith(" 0"));
    assertThat(seen)
        .anyMatch(it -> it.startsWith("secret in Vault"))
        .anyMatch(it -> it.startsWith("secret in prod.sealed"));
  }

  @Test
  void goalsDifferFromTheReleaseOnlyAsIntended(@TempDir Path directory) throws Exception {
    GoalResults results = new GoalResults(directory.resolve("home"), BaoServer.shared());
    InstalledPlugin release = plugin(System.getProperty("checkout"), directory.resolve("release"));
    InstalledPlugin newer =
        plugin(System.getProperty("checkout.newer"), directory.resolve("newer"));
    List<String> differences = new ArrayList<>();
    for (MavenBuilds build : MavenBuilds.values()) {
      Set<String> before = results.of(build, release);
      Set<String> after = results.of(build, newer);
      for (String each : new TreeSet<>(Stream.concat(before.stream(), after.stream()).toList())) {
        String sign = !after.contains(each) ? "-" : before.contains(each) ? " " : "+";
        String line = "%s %s: %s".formatted(sign, build, each);
        report.add(line);
        if (!sign.isBlank()) {
          differences.add(line);
        }
      }
    }
    Files.write(Path.of("target/goal-comparison.txt"), report);

    IntendedDifference.assertOnly(IntendedDifference.OF_GOALS, differences);
    // two plugins that fail alike would prove nothing
    assertThat(report)
        .contains(
            "  LIBRARY_WITH_VAULT: migrate prints: Wrote secret/core",
            "  LIBRARY_ALONE: creates core/.latchkey",
            "  LIBRARY_WITH_MAIN_CLASS: creates apps/web/.latchkey",
            "  GATEWAY_WITH_VAULT: check exits with 0",
            "  GATEWAY_WITH_DEPENDENCY: policy exits with 1");
  }

  /** Installs the plugin of a checkout, or of this build. */
  private static InstalledPlugin plugin(@Nullable String checkout, Path directory)
      throws Exception {
    Path repository = Files.createDirectories(directory.resolve("repository"));
    Path root = Path.of(checkout == null ? "../.." : checkout);
    String classPath =
        checkout == null
            ? System.getProperty("java.class.path")
            : Files.readString(root.resolve("module/maven-plugin/target/classpath.txt"));
    List<Path> libraries =
        Stream.of(classPath.split(File.pathSeparator, -1)).map(Path::of).toList();
    return InstalledPlugin.of(root, libraries, repository);
  }

  /** This build, or the release in {@code -Dcheckout.newer}. */
  private URLClassLoader newer(Path directory) throws IOException {
    String checkout = System.getProperty("checkout.newer");
    return checkout == null
        ? new URLClassLoader(new URL[0], getClass().getClassLoader())
        : LoadedCommand.unpack(
            Path.of(checkout), Files.createDirectory(directory.resolve("newer")));
  }

  private void judge(SeededProject project, String difference) {
    List<IntendedDifference> reasons =
        IntendedDifference.ALL.stream().filter(it -> it.explains(project, difference)).toList();
    unused.removeAll(reasons);
    report.add(
        "%s (%s)"
            .formatted(difference, reasons.isEmpty() ? "NOT INTENDED" : reasons.get(0).reason()));
    if (reasons.isEmpty()) {
      unintended.add("seed %s: %s".formatted(project.seed(), difference));
    }
  }
}
