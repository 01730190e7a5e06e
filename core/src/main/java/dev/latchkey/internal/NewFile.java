package dev.latchkey.internal;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.latchkey.LatchkeyException;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Writes a file that must not exist yet, and syncs it to disk. A failed write leaves no file. */
public final class NewFile {

  private NewFile() {}

  /** Writes a file that only its owner can read, if the file system has modes. */
  public static void writeForOwner(Path file, byte[] content) {
    if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      write(
          file,
          content,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    } else {
      write(file, content);
    }
  }

  public static void write(Path file, byte[] content, FileAttribute<?>... attributes) {
    try {
      FileChannel channel = FileChannel.open(file, Set.of(CREATE_NEW, WRITE), attributes);
      try (channel) {
        Channels.newOutputStream(channel).write(content);
        channel.force(true);
      } catch (IOException ex) {
        Files.deleteIfExists(file);
        throw ex;
      }
    } catch (FileAlreadyExistsException ex) {
      throw new LatchkeyException(
          file + " exists, and Latchkey does not overwrite it", "Choose another name.", ex);
    } catch (IOException ex) {
      throw FileErrors.notWritten(file, ex);
    }
    try (FileChannel directory = FileChannel.open(file.toAbsolutePath().resolveSibling("."))) {
      directory.force(true);
    } catch (IOException ex) {
      // Windows and some network file systems cannot sync a directory
    }
  }
}
