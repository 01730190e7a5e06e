package dev.latchkey.command.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Predicate;

/**
 * A result that has changed on purpose since the last release. Empty the list after a release.
 *
 * @param lines matches a result of only the release ({@code -}), or of only this build ({@code +})
 */
record IntendedDifference(String reason, Predicate<SeededProject> projects, List<String> lines) {

  static final List<IntendedDifference> ALL =
      List.of(
          new IntendedDifference(
              "init writes the store's type into a new profile",
              project -> project.store() != SeededProject.Store.SEALED,
              List.of("\\+ property of (prod|staging|worker): latchkey.store.type=vault")),
          new IntendedDifference(
              "migrate advises the one step that stores missing secrets",
              project -> true,
              List.of(
                  "- migrate prod prints: latchkey check --profiles prod",
                  "\\+ migrate prod prints: latchkey secret put --missing --profiles prod")));

  /** The differences of the Maven goals, whose lines name one of the {@link MavenBuilds}. */
  static final List<IntendedDifference> OF_GOALS =
      List.of(
          ofBuilds(
              "init and migrate leave a library alone, also one with a main class, and name it",
              "- LIBRARY_WITH_MAIN_CLASS: (creates core/.latchkey|migrate prints: Wrote secret/core|file core/.*vault@.*)",
              "\\+ LIBRARY_WITH_MAIN_CLASS: file core/.*: db.password=Zk48qLp2-db",
              "\\+ LIBRARY_WITH_MAIN_CLASS: migrate prints: Skipped core",
              "\\+ LIBRARY_WITH_MAIN_CLASS: migrate prints: -Dargs=put secret/shared/shop/core db.password.*",
              "\\+ LIBRARY_AFTER_INIT: init prints: Skipped core"),
          ofBuilds(
              "A translated import is never optional",
              "- SPRING_CLOUD_VAULT: file .*: spring.config.import=optional:latchkey:secret/web",
              "\\+ SPRING_CLOUD_VAULT: file .*: spring.config.import=latchkey:secret/web\\?if-exists"));

  /** The differences of {@code add-to}, whose lines name a build of {@link AddToComparison}. */
  static final List<IntendedDifference> OF_ADD_TO = List.of();

  /** Asserts that a list has each of the differences, and no line that explains none. */
  static void assertOnly(List<IntendedDifference> list, List<String> differences) {
    List<String> intended = list.stream().flatMap(it -> it.lines().stream()).toList();
    assertThat(differences)
        .as("differences that IntendedDifference does not list")
        .allMatch(it -> intended.stream().anyMatch(it::matches));
    assertThat(intended)
        .as("listed, but not found")
        .allMatch(line -> differences.stream().anyMatch(it -> it.matches(line)));
  }

  private static IntendedDifference ofBuilds(String reason, String... lines) {
    return new IntendedDifference(reason, project -> false, List.of(lines));
  }

  boolean explains(SeededProject project, String difference) {
    return projects.test(project) && lines.stream().anyMatch(difference::matches);
  }
}
