package dev.latchkey.command.release;

import dev.latchkey.command.release.SeededProject.Ignored;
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
              "A library's profile needs no store if it is in the group of prod, or not packaged",
              it -> SeededModules.of(it) != SeededModules.NONE,
              List.of("- init \\w+ prints: latchkey init --profiles db")),
          new IntendedDifference(
              "The policy has the path of a library's reference",
              it -> SeededModules.of(it) == SeededModules.REFERENCE,
              List.of("\\+ (policy|migrate) prod prints: path \"secret/(meta)?data/db\" .*")),
          new IntendedDifference(
              "An ignored, optional import stays unless its profile is selected",
              it -> it.ignored() == Ignored.NAMED_LIKE_A_PROFILE,
              List.of(
                  // a profile that has no other secret needs no policy
                  "- migrate prod prints: latchkey policy .*vault policy write shop(-\\w+)? -",
                  "\\+ migrate prod prints: latchkey secret copy secret/shop --from .*",
                  "- .*shop/local[#\" ].*",
                  "\\+ property of \\w+: app.ignored.password=Zk48qLp2-ignored")));

  boolean explains(SeededProject project, String difference) {
    return projects.test(project) && lines.stream().anyMatch(difference::matches);
  }
}
