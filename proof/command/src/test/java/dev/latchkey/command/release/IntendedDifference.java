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
              "With nothing to move, migrate says that check lists the missing secrets",
              it -> true,
              List.of("\\+ migrate prod prints: latchkey check --profiles prod")));

  /** The differences of the Maven goals, whose lines name one of the {@link MavenBuilds}. */
  static final List<IntendedDifference> OF_GOALS =
      List.of(
          ofBuilds(
              "migrate leaves a library alone, and the applications print its recipe",
              "- LIBRARY: (creates core/.latchkey|migrate prints: Wrote secret/core|file core/.*vault@.*)",
              "\\+ LIBRARY: file core/.*: db.password=Zk48qLp2-db",
              "\\+ LIBRARY(_AFTER_INIT)?: migrate prints: Skipped core",
              "\\+ LIBRARY(_AFTER_INIT)?: migrate prints: -Dargs=put secret/shared/shop/core db.password.*",
              "- LIBRARY_AFTER_INIT: (migrate exits with 1|file apps/web/.*: mail.password=Zk48qLp2-mail)",
              "\\+ LIBRARY_AFTER_INIT: migrate (exits with 0|prints: Wrote secret/web)",
              "\\+ LIBRARY_AFTER_INIT: file apps/web/.*: mail.password=..vault@secret/web#mail.password."),
          ofBuilds(
              "The goals skip an application without Latchkey",
              "- (GATEWAY|GATEWAY_AND_POLICY|CONFIGURED_ROOT): (check|policy) exits with 1",
              "\\+ (GATEWAY|GATEWAY_AND_POLICY|CONFIGURED_ROOT): (check|policy) exits with 0",
              "\\+ GATEWAY(_AND_POLICY)?: (check|policy) prints: Skipped apps/api",
              "\\+ GATEWAY_AND_POLICY: policy prints: path .*",
              "\\+ CONFIGURED_ROOT: check prints: Skipped apps/web",
              "\\+ CONFIGURED_ROOT_AND_REFERENCE: check prints: add -N"),
          ofBuilds(
              "check covers or names an application that another module uses",
              "\\+ \\w+: check prints: Checked: .*",
              "\\+ USED_APPLICATION: check prints: Skipped apps/api",
              "- USED_APPLICATION_WITH_\\w+: check exits with 0",
              "\\+ USED_APPLICATION_WITH_\\w+: check (exits with 1|prints: PROBLEM dir@#api:)"),
          ofBuilds(
              "migrate needs no store if no secret moves",
              "- SPRING_CLOUD_VAULT: (migrate exits with 1|file .*: spring.c.*vault.*)",
              "\\+ SPRING_CLOUD_VAULT: (migrate exits with 0|migrate prints: path .*|file .*latchkey.*)"));

  /** The differences of {@code add-to}, whose lines name a build of {@link AddToComparison}. */
  static final List<IntendedDifference> OF_ADD_TO =
      List.of(
          ofBuilds(
              "The BOM goes where the starter goes",
              "- PUBLISHED_NEIGHBOR: shop has <artifactId>latchkey-bom</artifactId>",
              "\\+ PUBLISHED_NEIGHBOR: web has <(artifactId>latchkey-bom|version>..latchkey.version.)</.*"),
          ofBuilds(
              "A module is edited although its parent is not listed, or not the top POM",
              "- (UNLISTED_PARENT|MERE_LIST): exits with 1",
              "\\+ UNLISTED_PARENT: (exits with 0|web has .*|shop has (?!.*latchkey-bom).*)",
              "\\+ MERE_LIST: (exits with 0|web has .*)"));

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
