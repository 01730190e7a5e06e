package dev.latchkey.command.release;

import dev.latchkey.command.release.SeededProject.Extra;
import dev.latchkey.command.release.SeededProject.Tool;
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
              "A new profile gets its own Kubernetes role, so that no command rebinds the shared role",
              it -> it.shares("kubernetes.role=shop"),
              List.of(
                  "- init \\w+ prints: vault write auth/kubernetes/role/shop .*",
                  "\\+ init (\\w+) prints: vault write auth/kubernetes/role/shop-\\1 .*",
                  "- property of (prod|staging|worker): latchkey.vault.kubernetes.role=shop",
                  "\\+ property of (prod|staging|worker): latchkey.vault.kubernetes.role=shop-(prod|staging)")),
          new IntendedDifference(
              "A new profile that inherits only the method AppRole gets a role",
              it -> it.shares("authentication=approle"),
              List.of(
                  "\\+ init \\w+ prints: vault (auth list|.*approle.*)",
                  "\\+ property of (prod|staging|worker): latchkey.vault.app-role.*")),
          new IntendedDifference(
              "A group with further secrets gets a policy",
              it -> it.extra() == Extra.GROUP,
              List.of("\\+ migrate prod prints: .* vault policy write shop-worker -")),
          new IntendedDifference(
              "An imported file is not a profile, and its secrets move",
              it -> it.extra() == Extra.IMPORT,
              List.of(
                  "- .* prints: latchkey .*--profiles common.*",
                  ". property of prod: app.common.password=.*",
                  "\\+ .*shop/common-prod[#\"].*")),
          new IntendedDifference(
              "A comment is not a dependency",
              it -> it.extra() == Extra.COMMENTED_DEPENDENCY,
              List.of(
                  "- build: .*latchkey-spring-boot-starter.*",
                  "\\+ build: .*starter-vault-config.*",
                  "- property .*latchkey.lookups.follow=true",
                  "- .* prints: path \"secret/metadata/shop.*")),
          new IntendedDifference(
              "Files that Maven leaves out are named",
              it -> it.extra() == Extra.SELECTED_RESOURCES && it.tool() == Tool.MAVEN,
              List.of("\\+ (init|check) \\w+ prints: <include>.*")),
          new IntendedDifference(
              "Secrets stay in the files that Gradle expands",
              it -> it.extra() == Extra.SELECTED_RESOURCES && it.tool() != Tool.MAVEN,
              List.of(
                  "- secret in .*",
                  "- property .*password=\\$\\{vault@.*",
                  "\\+ property .*password=Zk48.*",
                  "- migrate prod prints: .*",
                  "- policy prod prints: path \"secret/data/shop.*")));

  boolean explains(SeededProject project, String difference) {
    return projects.test(project) && lines.stream().anyMatch(difference::matches);
  }
}
