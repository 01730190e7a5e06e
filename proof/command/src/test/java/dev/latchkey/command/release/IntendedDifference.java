package dev.latchkey.command.release;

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
              "A library's name names no new owner, role or policy",
              it -> SeededModules.of(it) == SeededModules.APPLICATION_NAME,
              List.of(
                  "- .*(core-(prod|staging|dev|worker)|policy write core -).*",
                  "\\+ .*(shop-(prod|staging|dev|worker)|policy write shop -).*")),
          new IntendedDifference(
              "The command reads no file of a module that another Maven profile replaces",
              it -> SeededModules.of(it) == SeededModules.DEFAULT_AND_OTHER_PROFILE,
              List.of(
                  "- (policy|migrate) prod prints: path \"secret/(meta)?data/db\" .*",
                  "- init \\w+ prints: latchkey init --profiles db")),
          new IntendedDifference(
              "A library's secret is stored by hand, and its file is not copied",
              it -> SeededModules.of(it) == SeededModules.PLAINTEXT,
              List.of(
                  "\\+ migrate prod prints: latchkey secret put secret/shared/[^/]+/db/db app.library.password --profiles (prod|db)")));

  boolean explains(SeededProject project, String difference) {
    return projects.test(project) && lines.stream().anyMatch(difference::matches);
  }
}
