package dev.latchkey.check.internal;

import static dev.latchkey.property.internal.StoreChoice.DIRECTORY;

import dev.latchkey.LatchkeyException;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.store.internal.disk.ProcessKind;
import java.util.Optional;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.core.env.Environment;

/** Judges the embedded store of a server from its properties, without seeing the server's disk. */
final class EmbeddedDeployment {

  private EmbeddedDeployment() {}

  /**
   * Returns a warning, since the server may have a store already, or a volume.
   *
   * @throws LatchkeyException if the platform keeps no store
   */
  static Optional<String> check(Environment environment) {
    String directory = EffectiveProperty.text(DIRECTORY, environment);
    if (directory.contains("${") || directory.startsWith("/tmp/")) {
      return Optional.empty();
    }
    CloudPlatform platform = ProcessKind.platform(environment);
    if (platform == CloudPlatform.HEROKU) {
      throw new LatchkeyException(
          "This platform (%s) discards its disk, so startup creates no embedded store there"
              .formatted(platform),
          "Use Vault, or set latchkey.store.type=jdbc and latchkey.kms.type=master-key. `latchkey init` sets up either.");
    }
    // the server may have another operating system than this machine
    if (!directory.matches("(file:|~|[A-Za-z]:)?[/\\\\].*")) {
      return Optional.of(
          "a packaged application with these profiles looks for its embedded store in its working directory. For a server, set %s to an absolute path, or set up another store with `latchkey init`."
              .formatted(DIRECTORY));
    }
    return Optional.empty();
  }
}
