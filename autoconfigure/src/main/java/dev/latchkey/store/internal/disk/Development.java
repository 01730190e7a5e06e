package dev.latchkey.store.internal.disk;

import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.InMemory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/**
 * Judges whether a process is <em>development</em>: the embedded store on a developer's machine.
 * The name of a profile alone proves nothing, because servers are called {@code dev} too, and teams
 * deploy with {@code local,prod}.
 */
public final class Development {

  /** The profiles of developers. In a project that has both, {@code dev} is often a server. */
  public static final List<String> PROFILES = List.of("local", "dev", "development");

  private Development() {}

  /** Returns whether this process uses the embedded store on a developer's machine. */
  public static boolean isActive(Environment environment) {
    return isActive(environment, System.getenv(), Development::runsInProject);
  }

  /** The same for a process with these variables, and with {@link #runsInProject}. */
  public static boolean isActive(
      Environment environment, Map<String, String> variables, BooleanSupplier runsInProject) {
    return usesEmbeddedStore(environment)
        && isPossible(environment)
        && !Containers.isHosted(variables)
        && (runsInProject.getAsBoolean() || isTrial(environment));
  }

  /** A developer who works in a container tries the project's jar with a developer's profile. */
  private static boolean isTrial(Environment environment) {
    return isSelected(environment)
        && BuildDirectory.isThisProcessPackaged()
        && BuildDirectory.hasPackageOfThisProcess(Path.of(""));
  }

  /** Returns whether this process is development, or a Spring test with any store. */
  public static boolean isActiveOrTest(ConfigurableEnvironment environment) {
    return InMemory.isTestWithAnyStore(environment) || isActive(environment);
  }

  /**
   * Returns whether this process runs from what a build has left in its project. An image that
   * builds the application starts its jar in the project too, but is a server.
   */
  public static boolean runsInProject() {
    return !BuildDirectory.isThisProcessPackaged()
        || (!Containers.surround(System.getenv(), Files::exists)
            && BuildDirectory.hasPackageOfThisProcess(Path.of("")));
  }

  /** Returns whether the properties select the embedded store, or leave it as the default. */
  public static boolean usesEmbeddedStore(Environment environment) {
    String type = EffectiveProperty.text("latchkey.store.type", environment);
    return type.isEmpty()
        ? EffectiveProperty.find("latchkey.vault.uri", environment).isEmpty()
        : type.equalsIgnoreCase("file");
  }

  /**
   * Returns whether neither a profile nor a platform indicates a deployment. This is what the
   * command can know about an application that runs in another process.
   */
  public static boolean isPossible(Environment environment) {
    return profiles(environment).allMatch(PROFILES::contains) && platform(environment) == null;
  }

  /** The same, but a developer's profile may have others next to it, as in {@code dev,debug}. */
  public static boolean isPossibleWithFurtherProfiles(Environment environment) {
    return isPossible(environment)
        || (profiles(environment).anyMatch(PROFILES::contains) && platform(environment) == null);
  }

  /** Returns the active profiles, or else the configured default profiles. */
  public static Stream<String> profiles(Environment environment) {
    String[] active = environment.getActiveProfiles();
    return active.length > 0
        ? Stream.of(active)
        : Stream.of(environment.getDefaultProfiles()).filter(each -> !each.equals("default"));
  }

  /** Whether a developer's profile is active, and no other. */
  public static boolean isSelected(Environment environment) {
    List<String> active = List.of(environment.getActiveProfiles());
    return !active.isEmpty() && PROFILES.containsAll(active);
  }

  public static @Nullable CloudPlatform platform(Environment environment) {
    CloudPlatform platform = CloudPlatform.getActive(environment);
    return platform == CloudPlatform.NONE ? null : platform;
  }
}
