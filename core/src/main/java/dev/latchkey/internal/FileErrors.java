package dev.latchkey.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.BusyFiles.StillOpenException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;

/** Says why the system has refused to read or write a file. */
public final class FileErrors {

  private FileErrors() {}

  /**
   * Returns the failure of a write, with the system's reason.
   *
   * @param file names the file at the beginning of a sentence
   */
  public static LatchkeyException notWritten(Object file, IOException cause) {
    return new LatchkeyException(
        "%s cannot be written: %s".formatted(file, reason(cause)), action(cause), cause);
  }

  /** Returns the system's reason. For some reasons, Java has a type and no text. */
  public static String reason(IOException ex) {
    if (ex instanceof NoSuchFileException) {
      return "no such file";
    }
    if (ex instanceof AccessDeniedException) {
      return "permission denied";
    }
    if (ex instanceof FileAlreadyExistsException existing) {
      return existing.getFile() + " exists";
    }
    return Objects.requireNonNullElse(
        ex instanceof FileSystemException file ? file.getReason() : ex.getMessage(),
        ex.getClass().getSimpleName());
  }

  private static String action(IOException ex) {
    if (ex instanceof StillOpenException) {
      return StillOpenException.ACTION;
    }
    if (ex instanceof AccessDeniedException) {
      return "Check that this user may write to the file and its directory.";
    }
    return ex instanceof NoSuchFileException || ex instanceof FileAlreadyExistsException
        ? "Correct the path, or create its directory."
        : "Check that the path is on a disk that is writable and has free space.";
  }
}
