package dev.latchkey.file;

import dev.latchkey.LatchkeyException;
import dev.latchkey.file.internal.KeyFileListener;
import dev.latchkey.internal.Shell;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.ProblemSource;
import dev.latchkey.store.Connection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.cloud.CloudPlatform;

/**
 * Keeps a deployed application from silently creating a key file that vanishes before its keysets.
 * An existing file is never judged: an image or a script may supply it at each startup.
 */
final class KeyFileGuard implements KeyFileListener, Connection, ProblemSource {

  private static final Logger logger = LoggerFactory.getLogger(KeyFileGuard.class);

  private final @Nullable CloudPlatform platform;
  private final boolean inContainer;
  private final Mounts mounts;
  private final BooleanSupplier onDatabaseServer;
  private final Set<Path> unsaved = new CopyOnWriteArraySet<>();

  KeyFileGuard(
      @Nullable CloudPlatform platform,
      boolean inContainer,
      Mounts mounts,
      BooleanSupplier onDatabaseServer) {
    this.platform = platform;
    this.inContainer = inContainer;
    this.mounts = mounts;
    this.onDatabaseServer = onDatabaseServer;
  }

  @Override
  public void beforeCreation(Path file) {
    if (platform != null && vanishes(file) && onDatabaseServer.getAsBoolean()) {
      throw new LatchkeyException(
          "latchkey.kms.type=file would create its key on a disk that this platform (%s) discards:%n%s"
              .formatted(platform, file),
          """
          After a restart, no encrypted data could be read. No key and no keyset was created.

          Use a master key instead. Set latchkey.kms.type=master-key, and run this in your project:

              latchkey secret keygen --profiles PROFILE --key-file ~/master.key

          Give that key to the platform, as a secret file that latchkey.master-key-file names, or
          as the variable LATCHKEY_MASTER_KEY. If the platform has volumes, you can instead set
          latchkey.store.file.key to a file on a volume.

          For a throwaway stack, whose data may be lost at each restart, set:

              latchkey.store.type=memory
              latchkey.kms.type=memory\
          """);
    }
  }

  @Override
  public void created(Path file) {
    if (!vanishes(file)) {
      logger.warn(
          "Created the key file {}. It needs a backup: no other key opens the keysets", file);
    } else if (onDatabaseServer.getAsBoolean()) {
      unsaved.add(file);
      mark(file);
    } else {
      logger.warn(
          "Created the key file {}, which is not on a volume. If the keysets outlast this container, save the file now: no other key opens them",
          file);
    }
  }

  @Override
  public void found(Path file) {
    if (Files.exists(markOf(file)) && vanishes(file)) {
      unsaved.add(file);
    }
  }

  /** Heroku has no volumes, whatever it mounts. */
  private boolean vanishes(Path file) {
    return platform == CloudPlatform.HEROKU
        || ((platform != null || inContainer) && !mounts.isOnVolume(file));
  }

  /** Notifies later processes in the same container, such as the action {@code status}. */
  private static void mark(Path file) {
    try {
      Files.writeString(
          markOf(file),
          "This key was created inside a container. Delete this note once the key is safe.\n");
    } catch (IOException ex) {
      logger.warn("Cannot write {}, so only this process warns about the key", markOf(file), ex);
    }
  }

  private static Path markOf(Path file) {
    return file.resolveSibling(file.getFileName() + ".unsaved");
  }

  @Override
  public List<Problem> problems() {
    return unsaved.stream().map(KeyFileGuard::doNotRestart).toList();
  }

  private static Problem doNotRestart(Path file) {
    return ProblemKind.DO_NOT_RESTART
        .of("The key file %s was created inside this container, and is lost with it", file)
        .act(
            "DO NOT RESTART or replace the container until you have copied the file out: no other key opens the keysets. Back up the copy. Then mount it at the same path in each new container, owned by the application's user and with mode 0400.")
        .run(List.of("docker cp CONTAINER:%s .".formatted(Shell.quote(file))));
  }

  @Override
  public void close() {}
}
