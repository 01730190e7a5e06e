package dev.latchkey.file;

import static dev.latchkey.property.internal.StoreChoice.STORE;

import dev.latchkey.LatchkeyException;
import dev.latchkey.file.internal.FileStore;
import dev.latchkey.file.internal.Host;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.store.internal.disk.Disks;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/**
 * An embedded store that a deployment is about to create. It is refused where the platform would
 * discard it, or its key.
 *
 * @param directory absolute, or relative to the working directory
 * @param key the configured key file, if any
 * @see EmbeddedStoreGuard
 */
record NewStore(Path directory, @Nullable Path key, Host host, Environment environment) {

  void requireLasting(Disks disks) {
    if (disks.platformName() == null) {
      return;
    }
    if (disks.certainlyDiscard(absolute())) {
      throw new LatchkeyException(
          "The embedded store would be created on a disk that this platform (%s) discards:%n%s"
              .formatted(disks.platformName(), absolute()),
          """
          After a restart, no encrypted data could be read, so no store was created.%s

          To use Vault, or your database and a master key, run `latchkey init` for this environment's profile.
          It sets latchkey.store.type=vault, or latchkey.store.type=jdbc and latchkey.kms.type=master-key.%s

          For a preview, whose data may be lost at each restart, name a temporary directory:

              latchkey.store.file.directory=%s\
          """
              .formatted(
                  origin(),
                  disks.canHaveVolumes()
                      ? """


                        To keep the embedded store, put it on a volume, and mount its key:

                            latchkey.store.file.directory=/path/on/a/volume
                            latchkey.store.file.key=/run/secrets/latchkey/key\
                        """
                      : "",
                  Path.of(System.getProperty("java.io.tmpdir"), "preview", "store")));
    }
    FileStore.keyToCreate(key, host)
        .filter(disks::certainlyDiscard)
        .ifPresent(
            file -> {
              throw new LatchkeyException(
                  "The key of the embedded store would be created on a disk that this platform (%s) discards:%n%s"
                      .formatted(disks.platformName(), file.getParent()),
                  """
                  After a restart, the store could not be opened, so no store was created. Name a key file that you mount as a secret, or a file on a volume:

                      latchkey.store.file.key=/run/secrets/latchkey/key

                  `openssl rand -base64 32` creates the content of a key file.\
                  """);
            });
  }

  private Path absolute() {
    return host.workingDirectory().resolve(directory).normalize();
  }

  /** Empty, or begins with a space. The type may come from a profile that is for developers. */
  private String origin() {
    return EffectiveProperty.find(STORE, environment).isEmpty()
        ? ""
        : " %s selects the embedded store."
            .formatted(EffectiveProperty.withOrigin(STORE, STORE, environment));
  }
}
