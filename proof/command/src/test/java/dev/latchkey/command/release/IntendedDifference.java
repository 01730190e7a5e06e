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
              "An ignored, optional import stays unless its profile is selected",
              it -> it.ignored() == Ignored.NAMED_LIKE_A_PROFILE,
              List.of(
                  // a profile that has no other secret needs no policy
                  "- migrate prod prints: latchkey policy .*vault policy write shop(-\\w+)? -",
                  "- .*shop/local[#\" ].*",
                  "\\+ property of \\w+: app.ignored.password=Zk48qLp2-ignored")));

  boolean explains(SeededProject project, String difference) {
    return projects.test(project) && lines.stream().anyMatch(difference::matches);
  }
}
