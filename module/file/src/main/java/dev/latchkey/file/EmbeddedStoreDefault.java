package dev.latchkey.file;

import dev.latchkey.LatchkeyException;
import dev.latchkey.store.internal.disk.Development;
import dev.latchkey.store.internal.disk.Disks;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Whether the embedded store is the default. This applies only to a developer's machine: an
 * application that reaches production without a configured store must not create keys there.
 */
final class EmbeddedStoreDefault {

  private static final String EMBEDDED = "latchkey.store.type=file";

  private static final String DATABASE = "latchkey.store.type=jdbc";

  private static final String VOLUME = "latchkey.store.file.directory=/path/on/a/volume";

  private final ConfigurableEnvironment environment;
  private final boolean inContainer;
  private final boolean runsInProject;

  EmbeddedStoreDefault(
      ConfigurableEnvironment environment, boolean inContainer, boolean runsInProject) {
    this.environment = environment;
    this.inContainer = inContainer;
    this.runsInProject = runsInProject;
  }

  /**
   * @param discarding the disks of this process if they would lose the store, for the advice
   */
  void check(Supplier<Optional<Disks>> discarding) {
    if (runsInProject && Development.isPossible(environment)) {
      return;
    }
    String[] profiles = environment.getActiveProfiles();
    if (profiles.length > 0) {
      boolean isPackaging = !runsInProject && Development.isSelected(environment);
      String active =
          profiles.length == 1
              ? "the profile '%s' is active".formatted(profiles[0])
              : "the profiles '%s' are active".formatted(String.join("', '", profiles));
      throw notByDefault(isPackaging ? "a jar, and " + active : active, discarding.get());
    }
    CloudPlatform platform = Development.platform(environment);
    if (platform != null) {
      throw notByDefault("this is a cloud platform (%s)".formatted(platform), discarding.get());
    }
    if (inContainer && !environment.containsProperty("latchkey.store.file.directory")) {
      throw notByDefault("in a container", VOLUME, embedded(VOLUME));
    }
  }

  private static LatchkeyException notByDefault(String reason, Optional<Disks> discarding) {
    if (discarding.isEmpty()) {
      return notByDefault(reason, EMBEDDED, embedded(EMBEDDED));
    }
    return notByDefault(
        reason,
        DATABASE,
        discarding.get().canHaveVolumes()
            ? embedded(EMBEDDED + "\n    " + VOLUME)
            : "Do not use the embedded store here: this platform discards its disk at each restart.");
  }

  private static String embedded(String lines) {
    return """
        To use the embedded store, for this process only, add:

            %s

        In a container, mount its key too, or the keysets are lost with the container:
            latchkey.store.file.key=/run/secrets/latchkey/key
        On a server, a new store also needs an absolute latchkey.store.file.directory.
        On your own machine, latchkey.store.type=file uses the directory .latchkey.\
        """
        .formatted(lines);
  }

  private static LatchkeyException notByDefault(String reason, String line, String embedded) {
    return new LatchkeyException(
        "No store is configured: add latchkey.vault.uri, or %s (%s)".formatted(line, reason),
        """
        To use a Vault or OpenBao server, add:

            latchkey.vault.uri=https://vault.example.org:8200

        To use your database and a master key, add dev.latchkey:latchkey-store-jdbc and:

            latchkey.store.type=jdbc
            latchkey.kms.type=master-key

        `latchkey secret keygen` creates that key. For vault@ references, set latchkey.sealed-file.
        %s
        In tests, add:

            latchkey.store.type=memory

        The embedded store is the default if the application runs in its project, with no profile
        or only dev, development or local.\
        """
            .formatted(embedded));
  }
}
