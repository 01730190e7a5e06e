package dev.latchkey.command.internal;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Decides the name of an environment's policy in Vault. A role binds the policy by that name, so a
 * profile that is set up keeps its name, whatever the application or its directory is called later.
 *
 * @param application the name of the application
 */
public record PolicyName(String application) {

  /** The properties in which {@code init} records the name. */
  private static final List<String> RECORDED =
      List.of("latchkey.owner", "latchkey.vault.app-role.role-id");

  /**
   * Takes the name of the application, or else of its directory.
   *
   * @param files the configuration without the variables of this shell
   */
  public static PolicyName in(ConfigurableEnvironment files, Path directory) {
    return new PolicyName(
        Stream.of(
                Environments.text("spring.application.name", files),
                String.valueOf(directory.getFileName()))
            .filter(each -> !each.contains("${"))
            .map(StoreName::of)
            .filter(each -> !each.isEmpty())
            .findFirst()
            .orElse("application"));
  }

  /**
   * Returns the name that one of the active profiles already has, or else a new name.
   *
   * @param properties gives the value of a property in the files, or an empty text
   */
  public String of(Selection selection, List<String> active, UnaryOperator<String> properties) {
    return recorded(active, properties).orElseGet(() -> forNew(selection));
  }

  /** Returns the name that one of the active profiles already has. */
  public static Optional<String> recordedIn(ConfigurableEnvironment environment) {
    ConfigurableEnvironment files = Environments.onlyFiles(environment);
    return recorded(List.of(files.getActiveProfiles()), each -> Environments.text(each, files));
  }

  /** Returns the name for profiles that are not set up. */
  public String forNew(Selection selection) {
    return StoreName.of(application + "-" + String.join("-", selection.names()));
  }

  /**
   * An owner without the profile's name may be shared, and an ID of Vault's choice is not a name.
   */
  private static Optional<String> recorded(List<String> active, UnaryOperator<String> properties) {
    return RECORDED.stream()
        .map(properties)
        .filter(name -> name.matches("[\\w-]+"))
        .filter(name -> active.stream().anyMatch(it -> name.endsWith("-" + it.replace('.', '-'))))
        .findFirst();
  }
}
