package dev.latchkey.sealed.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.BusyFiles;
import dev.latchkey.internal.FileErrors;
import dev.latchkey.internal.NewFile;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;

/**
 * Changes a sealed file as Git changes its index: the next version is written to a lock file, which
 * only one writer can create, and is then renamed. So no further file stays among the resources.
 */
public final class SealedFileWriter {

  /** How long another writer may hold the lock. */
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private static final long POLL_MILLIS = 20;

  private SealedFileWriter() {}

  /** Writes a file without secrets, and never overwrites one. */
  public static void create(Path file, MasterKey key) {
    NewFile.write(file, SealedFile.empty(key, file.toString()).text().getBytes(UTF_8));
  }

  /** Applies a change to the newest version. If anything fails, the file stays as it was. */
  public static SealedFile update(Path file, UnaryOperator<SealedFile> change) {
    return update(file, change, TIMEOUT);
  }

  static SealedFile update(Path file, UnaryOperator<SealedFile> change, Duration timeout) {
    try {
      Path target = file.toRealPath();
      Path lock = lock(target, timeout);
      boolean isReplaced = false;
      try {
        SealedFile next = change.apply(SealedFile.read(file));
        Files.writeString(lock, next.text(), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        if (target.getFileSystem().supportedFileAttributeViews().contains("posix")) {
          Files.setPosixFilePermissions(lock, Files.getPosixFilePermissions(target));
        }
        BusyFiles.replace(lock, target);
        isReplaced = true;
        return next;
      } finally {
        if (!isReplaced) { // otherwise, a file of this name is the lock of the next writer
          BusyFiles.deleteIfExists(lock);
        }
      }
    } catch (IOException ex) {
      if (Files.notExists(file)) {
        throw SealedLocation.unreadable(file.toString(), ex);
      }
      throw FileErrors.notWritten("The sealed file " + file, ex);
    }
  }

  /** Waits as long as other writers make progress. */
  private static Path lock(Path file, Duration timeout) throws IOException {
    Path lock = file.resolveSibling(file.getFileName() + ".lock");
    FileTime version = Files.getLastModifiedTime(file);
    long since = System.nanoTime();
    while (true) {
      try {
        return Files.createFile(lock);
      } catch (FileAlreadyExistsException ex) {
        FileTime now = Files.getLastModifiedTime(file);
        if (!now.equals(version)) {
          version = now;
          since = System.nanoTime();
        }
        if (System.nanoTime() - since >= timeout.toNanos()
            || Thread.currentThread().isInterrupted()) {
          throw new LatchkeyException(
              "The sealed file %s is locked by another command".formatted(file),
              "Nothing was changed. If no other command runs, delete %s.".formatted(lock));
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
      }
    }
  }
}
