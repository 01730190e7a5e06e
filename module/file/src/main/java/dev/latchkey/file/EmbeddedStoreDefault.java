package dev.latchkey.file;

import dev.latchkey.LatchkeyException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Whether the embedded store is the default. This applies only to a developer's machine: an
 * application that reaches production without a configured store must not create keys there.
 */
final class EmbeddedStoreDefault {

  private static final Set<String> DEVELOPMENT = Set.of("dev", "development", "local");

  private final ConfigurableEnvironment environment;
  private final boolean inContainer;
  private final boolean fromBuildDirectory;

  EmbeddedStoreDefault(
      ConfigurableEnvironment environment, boolean inContainer, boolean fromBuildDirectory) {
    this.environment = environment;
    this.inContainer = inContainer;
    this.fromBuildDirectory = fromBuildDirectory;
  }

  /** Whether a developer runs the application, also in a container. */
  boolean isDevelopment() {
    String[] active = environment.getActiveProfiles();
    Stream<String> profiles =
        active.length > 0
            ? Stream.of(active)
            : Stream.of(environment.getDefaultProfiles()).filter(each -> !each.equals("default"));
    return fromBuildDirectory && profiles.allMatch(DEVELOPMENT::contains) && platform() == null;
  }

  @Nullable CloudPlatform platform() {
    CloudPlatform platform = CloudPlatform.getActive(environment);
    return platform == CloudPlatform.NONE ? null : platform;
  }

  void check() {
    if (isDevelopment()) {
      return;
    }
    String[] profiles = environment.getActiveProfiles();
    if (profiles.length > 0) {
      boolean isPackaging = !fromBuildDirectory && DEVELOPMENT.containsAll(List.of(profiles));
      String active =
          profiles.length == 1
              ? "the profile '%s' is active".formatted(profiles[0])
              : "the profiles '%s' are active".formatted(String.join("', '", profiles));
      throw notByDefault(isPackaging ? "a jar, and " + active : active, "latchkey.store.type=file");
    }
    CloudPlatform platform = platform();
    if (platform != null) {
      throw notByDefault(
          "this is a cloud platform (%s)".formatted(platform), "latchkey.store.type=file");
    }
    if (inContainer && !environment.containsProperty("latchkey.store.file.directory")) {
      throw notByDefault("in a container", "latchkey.store.file.directory=/path/on/a/volume");
    }
  }

  private static LatchkeyException notByDefault(String reason, String line) {
    return new LatchkeyException(
        "No store is configured: add latchkey.vault.uri, or %s (%s)".formatted(line, reason),
        """
        To use a Vault or OpenBao server, add:

            latchkey.vault.uri=https://vault.example.org:8200

        To use the embedded store, for this process only, add:

            %s

        In a container, mount its key too, or the keysets are lost with the container:
            latchkey.store.file.key=/run/secrets/latchkey
        On your own machine, latchkey.store.type=file uses the directory .latchkey.
        In tests, add:

            latchkey.store.type=memory

        The embedded store is the default if the application runs from its build directory and
        not from a jar, with no profile or only dev, development or local.\
        """
            .formatted(line));
  }
}
