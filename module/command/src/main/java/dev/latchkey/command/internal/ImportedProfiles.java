package dev.latchkey.command.internal;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.core.env.Environment;

/**
 * Recognizes imported files that are named like the file of a profile, such as {@code
 * application-common.yml} and its variant {@code application-common-prod.yml}.
 */
public record ImportedProfiles(Project project) {

  /**
   * Returns the profiles to activate for the file of a supposed profile: none if the file is always
   * imported, a part of its name if that profile imports it, and otherwise the profile itself.
   */
  public List<String> toActivate(String profile) {
    if (imports(profile + "-unused", profile)) {
      return List.of();
    }
    return List.of(
        IntStream.range(0, profile.length())
            .filter(i -> profile.charAt(i) == '-')
            .boxed()
            .flatMap(i -> Stream.of(profile.substring(i + 1), profile.substring(0, i)))
            .filter(each -> imports(each, profile))
            .findFirst()
            .orElse(profile));
  }

  private boolean imports(String active, String profile) {
    try {
      Environment environment = project.environment(new Selection(List.of(active), null));
      return !environment.matchesProfiles(profile)
          && project.configurationNames().stream()
              .anyMatch(it -> Environments.hasFile(it + "-" + profile, environment));
    } catch (RuntimeException ex) {
      return false; // the application does not start with that profile on this machine
    }
  }
}
