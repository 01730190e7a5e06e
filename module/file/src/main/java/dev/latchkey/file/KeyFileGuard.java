package dev.latchkey.file;

import dev.latchkey.LatchkeyException;
import dev.latchkey.file.internal.Host;
import dev.latchkey.file.internal.KeyFileListener;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemSource;
import dev.latchkey.store.Connection;
import dev.latchkey.store.internal.disk.Disks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a deployed application from silently creating a key file that vanishes before its keysets.
 * An existing file is never judged: an image or a script may supply it at each startup.
 */
final class KeyFileGuard implements KeyFileListener, Connection, ProblemSource {

  private static final Logger logger = LoggerFactory.getLogger(KeyFileGuard.class);

  private final Disks disks;
  private final Rescue rescue;
  private final BooleanSupplier onDatabaseServer;
  private final Set<Path> unsaved = new CopyOnWriteArraySet<>();

  KeyFileGuard(Disks disks, Host host, BooleanSupplier onDatabaseServer) {
    this.disks = disks;
    this.rescue = new Rescue(disks, host);
    this.onDatabaseServer = onDatabaseServer;
  }

  @Override
  public void beforeCreation(Path file) {
    if (disks.platformName() != null
        && disks.certainlyDiscard(file)
        && onDatabaseServer.getAsBoolean()) {
      throw new LatchkeyException(
          "latchkey.kms.type=file would create its key on a disk that this platform (%s) discards:%n%s"
              .formatted(disks.platformName(), file),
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
    if (!disks.discard(file)) {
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
    if (isMarked(file) && disks.discard(file)) {
      unsaved.add(file);
    }
  }

  /** Notifies later processes in the same container, such as the action {@code status}. */
  static void mark(Path file) {
    try {
      Files.writeString(
          markOf(file),
          "This key was created inside a container. Delete this note once the key is safe.\n");
    } catch (IOException ex) {
      logger.warn("Cannot write {}, so only this process warns about the key", markOf(file), ex);
    }
  }

  static boolean isMarked(Path file) {
    return Files.exists(markOf(file));
  }

  private static Path markOf(Path file) {
    return file.resolveSibling(file.getFileName() + ".unsaved");
  }

  @Override
  public List<Problem> problems() {
    return unsaved.stream().map(rescue::ofKey).toList();
  }

  @Override
  public void close() {}
}
