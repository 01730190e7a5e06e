package dev.latchkey.command.internal;

import dev.latchkey.check.internal.ConfiguredPolicies;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Decides the name of an environment's policy in Vault. A role binds the policy by that name, so a
 * profile that is set up keeps its name, whatever the application or its directory is called later.
 *
 * @param application the name of the application
 */
public record PolicyName(String application) {

  private static final String OWNER = "latchkey.owner";
  private static final String ROLE_ID = "latchkey.vault.app-role.role-id";

  /**
   * Takes the application's own name, or else the name of its directory.
   *
   * @param files the configuration without the variables of this shell
   */
  public static PolicyName own(ConfigurableEnvironment files, ApplicationResources resources) {
    return of(
        resources.ownName(files).map(files::resolvePlaceholders).orElse(""),
        resources.application());
  }

  /** Takes the name with which the application runs, even if a library sets it. */
  public static PolicyName running(ConfigurableEnvironment files, Path directory) {
    return of(Environments.text("spring.application.name", files), directory);
  }

  private static PolicyName of(String name, Path directory) {
    return new PolicyName(
        Stream.of(name, String.valueOf(directory.getFileName()))
            .filter(each -> !each.contains("${"))
            .map(StoreName::of)
            .filter(each -> !each.isEmpty())
            .findFirst()
            .orElse("application"));
  }

  /**
   * Returns the command that writes the policy of the selected profiles to Vault. Only the user
   * knows the name of a policy that was set up by hand.
   */
  public static String commandToWrite(Project project, String namespace) {
    ConfigurableEnvironment environment = project.environment();
    String policies;
    try {
      policies = ConfiguredPolicies.in(environment).getOrDefault("application", "");
    } catch (RuntimeException ex) {
      policies = ""; // the printed command reports the cause
    }
    return project
        .advice()
        .forVaultAmong(policies)
        .writePolicy(recordedIn(environment, project).orElse("NAME"), namespace);
  }

  /** Returns the name that one of the active profiles already has. */
  public static Optional<String> recordedIn(ConfigurableEnvironment environment, Project project) {
    return recordedFor(List.of(environment.getActiveProfiles()), environment, project);
  }

  /**
   * Returns the name that one of some profiles already has. An application that has taken another
   * one's owner must not replace that application's policy.
   */
  public static Optional<String> recordedFor(
      List<String> profiles, ConfigurableEnvironment environment, Project project) {
    ConfigurableEnvironment files = Environments.onlyFiles(environment);
    String owner = Environments.text(OWNER, files);
    Selection selection = new Selection(profiles, project.selection().platform());
    List<Sibling> sharing =
        Sibling.of(project).stream()
            .filter(it -> it.ask(selection, Sibling::ownerIn).equals(Optional.of(owner)))
            .toList();
    if (owner.isEmpty() || sharing.isEmpty()) {
      return recorded(profiles, Stream.of(owner, Environments.text(ROLE_ID, files)));
    }
    boolean isTaken =
        !gives(owner, profiles, files, project.resources())
            && sharing.stream()
                .anyMatch(
                    it ->
                        it.ask(selection, other -> gives(owner, profiles, other, it.resources()))
                            .orElse(false));
    return recorded(
        profiles,
        Stream.of(
            Environments.text(ROLE_ID, files),
            Environments.text("latchkey.vault.kubernetes.role", files),
            isTaken ? "" : owner));
  }

  /** A configured owner may be named after a library's {@code spring.application.name}. */
  private static boolean gives(
      String owner,
      List<String> profiles,
      ConfigurableEnvironment files,
      ApplicationResources resources) {
    return Stream.of(own(files, resources), running(files, resources.application()))
        .flatMap(name -> profiles.stream().map(it -> name.application + "-" + it))
        .anyMatch(it -> owner.equals(it.replace('.', '-')));
  }

  /** Returns the name for profiles that are not set up. */
  public String forNew(Selection selection) {
    return StoreName.of(application + "-" + String.join("-", selection.names()));
  }

  /**
   * An owner without the profile's name may be shared, and an ID of Vault's choice is not a name.
   */
  private static Optional<String> recorded(List<String> active, Stream<String> names) {
    return names
        .filter(name -> name.matches("[\\w-]+"))
        .filter(name -> active.stream().anyMatch(it -> name.endsWith("-" + it.replace('.', '-'))))
        .findFirst();
  }
}
