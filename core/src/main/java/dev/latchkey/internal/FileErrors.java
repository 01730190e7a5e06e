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
    String reason =
        switch (ex) {
          case NoSuchFileException _ -> "no such file";
          case AccessDeniedException _ -> "permission denied";
          case FileAlreadyExistsException existing -> existing.getFile() + " exists";
          case FileSystemException file -> file.getReason();
          default -> ex.getMessage();
        };
    return Objects.requireNonNullElse(reason, ex.getClass().getSimpleName());
  }

  private static String action(IOException ex) {
    return switch (ex) {
      case StillOpenException _ -> StillOpenException.ACTION;
      case AccessDeniedException _ ->
          "Check that this user may write to the file and its directory.";
      case NoSuchFileException _, FileAlreadyExistsException _ ->
          "Correct the path, or create its directory.";
      default -> "Check that the path is on a disk that is writable and has free space.";
    };
  }
}
