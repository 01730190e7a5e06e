package dev.latchkey.internal;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.File;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Changes files that another program may have open. Windows refuses to rename, replace or delete
 * such a file, and virus scanners and indexers briefly open each file that was written.
 */
public final class BusyFiles {

  private static final int RETRIES = 40;
  private static final Duration PAUSE = Duration.ofMillis(50);

  private BusyFiles() {}

  /** Renames a file in one step, and replaces the target if it exists. */
  public static void replace(Path source, Path target) throws IOException {
    change(target, () -> Files.move(source, target, ATOMIC_MOVE, REPLACE_EXISTING));
  }

  public static void deleteIfExists(Path file) throws IOException {
    change(file, () -> Files.deleteIfExists(file));
  }

  private static void change(Path file, Change change) throws IOException {
    if (File.separatorChar == '\\') {
      retry(file, change, () -> LockSupport.parkNanos(PAUSE.toNanos()));
    } else {
      change.apply();
    }
  }

  static void retry(Path file, Change change, Runnable pause) throws IOException {
    for (int retries = 0; ; retries++) {
      try {
        change.apply();
        return;
      } catch (FileSystemException ex) {
        // Java has no type for a sharing violation, and its text is in the user's language
        boolean mayBeOpen =
            ex instanceof AccessDeniedException || ex.getClass() == FileSystemException.class;
        if (!mayBeOpen || (Files.exists(file) && !file.toFile().canWrite())) {
          throw ex;
        }
        if (retries == RETRIES) {
          throw new StillOpenException(file, ex);
        }
        pause.run();
      }
    }
  }

  @FunctionalInterface
  interface Change {
    void apply() throws IOException;
  }

  /** Windows has refused a change for about two seconds. */
  public static final class StillOpenException extends FileSystemException {

    public static final String ACTION =
        "Close that program, or exclude the directory from its scans, and try again. If no program"
            + " has the file open, check that this user may replace the file.";

    private StillOpenException(Path file, FileSystemException cause) {
      super(file.toString(), null, "another program, such as a virus scanner, has it open");
      initCause(cause);
    }
  }
}
