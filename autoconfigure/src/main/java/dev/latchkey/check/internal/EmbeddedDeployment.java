package dev.latchkey.check.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.store.internal.disk.Development;
import java.util.Optional;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.core.env.Environment;

/** Judges the embedded store of a server from its properties, without seeing the server's disk. */
final class EmbeddedDeployment {

  private static final String DIRECTORY = "latchkey.store.file.directory";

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
    CloudPlatform platform = Development.platform(environment);
    if (platform == CloudPlatform.HEROKU) {
      throw new LatchkeyException(
          "This platform (%s) discards its disk, so startup creates no embedded store there"
              .formatted(platform),
          "Use Vault, or set latchkey.store.type=jdbc and latchkey.kms.type=master-key. `latchkey init` sets up either.");
    }
    // the server may have another operating system than this machine
    if (!directory.matches("(file:|~|[A-Za-z]:)?[/\\\\].*")) {
      return Optional.of(
          "a packaged application with these profiles creates no embedded store at a relative path. For a server, set %s to an absolute path, or set up another store with `latchkey init`."
              .formatted(DIRECTORY));
    }
    return Optional.empty();
  }
}
